// The session with a run of a design, whose pattern changes with the design.
import { expect, test, vi } from 'vitest'
import { compileDesign } from '../designer/compileDesign.ts'
import { requireDesign } from '../designer/document/readDesign.ts'
import type { Pattern } from '../pattern-api/definePattern.ts'
import { loadPattern } from '../patterns/loadPattern.ts'
import { readRunFile } from '../runs/files/readRunFile.ts'
import { loadPatternOf } from '../runs/patternOfRun.ts'
import { withDesign } from '../runs/subjects/designOfRun.ts'
import type { DesignDocument, Run } from '../sim/run.ts'
import { createSimulationClient } from '../worker/client.ts'
import { createFakeWorkers } from '../worker/fakeWorkers.ts'
import { parseSession, serializeSession } from './persistence/savedSession.ts'
import type { SessionState } from './state.ts'
import { createTestSession } from './testing/testSession.ts'
import { createTwin, resolveTwin } from './twin.ts'

const crash = { kind: 'crash', node: 'api-3', at: 500_000 } as const
const shop = (replicas: number) => ({
  faultlineDesign: 1,
  components: [
    { id: 'users', kind: 'client', rate: 10, routes: { read: 1 } },
    { id: 'api', kind: 'service', replicas },
  ],
  connections: [{ from: 'users', to: 'api', timeoutMs: 100 }],
})
const nodesOf = ({ topology }: SessionState) => topology?.nodes.map(({ id }) => id)

/** The fake workers cannot wait for a module to be fetched, so they are given the designer itself. */
const createWorkers = () => createFakeWorkers(async (_, { design }) => compileDesign(requireDesign(design)))

async function openShop() {
  const session = createTestSession(createWorkers(), loadPattern)
  const state = session.useSession.getState
  const result = await readRunFile(JSON.stringify({ faultline: 1, design: shop(3), until: '1s' }))
  if (!result.ok) throw new Error(result.why.en)
  await state().open({ ...result.run, interventions: [crash] }, { playing: false })
  await session.settle()
  const setDesign = (design: DesignDocument) => state().applyEdit((run) => ({ ...run, design }))
  return { ...session, state, setDesign }
}

test('moving a box keeps the trace and the pattern, and can be undone', async () => {
  const { state, setDesign, recording } = await openShop()
  const before = { state: state(), recording: recording() }
  expect(before.state).toMatchObject({ status: 'ready', done: true })
  setDesign({ ...shop(3), layout: { api: [10, 20] } })
  expect(state()).toMatchObject({
    status: 'ready',
    done: true,
    frontier: 1_000_000,
    run: { design: { layout: { api: [10, 20] } } },
  })
  expect(state().pattern).toBe(before.state.pattern)
  expect(recording()).toBe(before.recording)
  state().undo()
  expect(state().run).toBe(before.state.run)
})

test('another design is simulated without the faults that do not apply, and survives undo and a reload', async () => {
  const { state, setDesign, settle, recording, getHistory } = await openShop()
  expect(setDesign(shop(0))).toMatchObject([{ where: 'design' }])
  setDesign(shop(2))
  await settle()
  expect(state().run?.interventions).toEqual([])
  expect(Object.keys(recording().snapshotAt(1_000_000).nodes)).toEqual(['users', 'api-1', 'api-2'])
  const edited = state().run
  state().undo()
  expect(nodesOf(state())).toEqual(['users', 'api-1', 'api-2', 'api-3'])

  const history = getHistory()
  const comparison = { parameters: {}, design: shop(4) }
  const text = history && serializeSession({ link: '#/design', playheadUs: 0, speed: 1, history, comparison })
  expect(await parseSession(text ?? '', loadPattern)).toMatchObject({
    history: { tree: { branches: [{ run: state().run }] }, future: [{ run: edited }] },
    comparison,
    ignored: [],
  })
})

test('each edit is one undo step, however quickly the next follows', async () => {
  const { state, setDesign } = await openShop()
  setDesign(shop(4))
  setDesign(shop(5))
  state().undo()
  expect(state().run?.design).toEqual(shop(4))
})

test('a removed component takes its faults with it, even if another has a similar id', async () => {
  const { state } = await openShop()
  const withDatabases = (...ids: string[]) => {
    const design = { ...shop(3), components: [...shop(3).components, ...ids.map((id) => ({ id, kind: 'database' }))] }
    return state().applyEdit((run) => withDesign(run, design, state().pattern as Pattern))
  }
  withDatabases('db', 'db-1')
  expect(state().addInterventions({ ...crash, node: 'db-1' })).toEqual([])
  expect(withDatabases('db')).toEqual([])
  expect(state().run?.interventions).toEqual([crash])
  await vi.dynamicImportSettled()
  expect(state().notice?.en).toContain('db-1')
})

test('a suspended session simulates an edit only once it resumes, or for its hash', async () => {
  const { state, setDesign, settle } = await openShop()
  const resume = state().suspendSimulation()
  setDesign(shop(4))
  const hash = state().hash()
  await settle()
  expect(await hash).toMatch(/^\w+$/)
  setDesign(shop(5))
  await settle()
  expect(state()).toMatchObject({ done: false, frontier: 0 })
  resume()
  await settle()
  expect(state()).toMatchObject({ done: true, frontier: 1_000_000 })
})

test('the twin can have another design', async () => {
  const { state, useSession, frames, showBeside } = await openShop()
  const workers = createWorkers()
  const twin = createTwin({
    useSession,
    frames,
    showBeside,
    connect: (listeners) => createSimulationClient(listeners, workers),
    nextFrame: () => {},
  })
  state().compare({ parameters: {}, design: shop(4) })
  expect(nodesOf(twin.useStore.getState())).toContain('api-4')
  expect(twin.useStore.getState().run?.interventions).toEqual([crash])
  state().compare({ parameters: {}, design: shop(2) })
  await workers.settle()
  expect(twin.useStore.getState().run?.interventions).toEqual([])
  expect(Object.keys(twin.recording().snapshotAt(1_000_000).nodes)).toEqual(['users', 'api-1', 'api-2'])
})

test.each([
  { replicas: 1, node: 'api', twinReplicas: 2, twinNode: 'api-1' },
  { replicas: 2, node: 'api-1', twinReplicas: 1, twinNode: 'api' },
])('a crash of $node is a crash of $twinNode in the twin', async ({ replicas, node, twinReplicas, twinNode }) => {
  const result = await readRunFile(JSON.stringify({ faultline: 1, design: shop(replicas), until: '1s' }))
  if (!result.ok) throw new Error(result.why.en)
  const run = { ...result.run, interventions: [{ ...crash, node }] }
  const pattern = (await loadPatternOf(run)) as Pattern
  expect(resolveTwin(run, { parameters: {}, design: shop(twinReplicas) }, pattern)).toMatchObject({
    run: { interventions: [{ ...crash, node: twinNode }] },
    leftOut: [],
  })
})

test('the same run keeps its statuses and its requests when it is opened again', async () => {
  const { state, settle, statusHistory } = await openShop()
  const read = () => ({
    status: statusHistory()?.statusAt(900_000),
    marks: [...(statusHistory()?.requests.marks ?? [])],
  })
  const before = read()
  expect(before.status?.says.en).toContain('api-3')
  await state().open(structuredClone(state().run as Run), { playing: false, atUs: 900_000 })
  await settle()
  expect(read()).toEqual(before)
})
