// Tests how the session treats a learner's program. The fake worker plays the built-in role, whatever the program is.
import { expect, test } from 'vitest'
import { loadPattern } from '../../patterns/loadPattern.ts'
import { BUILT_IN_COMPARISON } from '../../runs/comparison.ts'
import { readLink, writeLink } from '../../runs/links/link.ts'
import { createFakeWorkers } from '../../worker/fakeWorkers.ts'
import { parseSession, serializeSession } from '../persistence/savedSession.ts'
import { createTestSession } from '../testing/testSession.ts'
import { readDraft, saveDraft } from './drafts.ts'

const EXERCISE = 'token-bucket'
const LINK = `#/rate-limiter?exercise=${EXERCISE}`

function writeDraft(text: string): string {
  saveDraft(EXERCISE, text, readDraft(EXERCISE)?.text ?? null)
  return text
}

async function openExercise(program?: string) {
  // The fake worker only waits for microtasks, so its pattern is loaded beforehand.
  const pattern = await loadPattern('rate-limiter')
  const session = createTestSession(
    createFakeWorkers(async () => pattern),
    loadPattern,
  )
  const link = await readLink(LINK)
  if (!link.ok) throw new Error(link.why.en)
  const state = session.useSession.getState
  await state().open({ ...link.run, ...(program && { program }) })
  const programsSent = () =>
    session.workers.all.flatMap(({ inbox }) =>
      inbox.flatMap((sent) => (sent.type === 'setRun' ? [sent.run.program] : [])),
    )
  return { ...session, state, programsSent }
}

test('an exercise opens with the learner’s draft, which runs without approval', async () => {
  const draft = writeDraft('// mine')
  const { programsSent } = await openExercise()
  expect(programsSent()).toEqual([draft])
})

test('any other program reaches the worker only once approved, and leaves the draft alone', async () => {
  const draft = writeDraft('// mine')
  const { state, programsSent } = await openExercise('// theirs')
  state().setSeed(7)
  state().undo()
  expect([state().status, programsSent()]).toEqual(['unapproved', []])

  state().runProgram()
  expect(programsSent()).toEqual(['// theirs'])
  state().setProgram('// from a file')
  expect([state().status, programsSent()]).toEqual(['unapproved', ['// theirs']])
  expect(readDraft(EXERCISE)?.text).toBe(draft)
})

test('editing the program adds no branch or undo step, and undoing a fault keeps the new program', async () => {
  writeDraft('// first')
  const { state, settle, reportPlayhead } = await openExercise()
  await settle()
  reportPlayhead(3_000_000)
  state().addInterventions({ kind: 'crash', node: 'service', at: 1_000_000 })
  await settle()
  const { topology } = state()

  state().setProgram(writeDraft('// second'))
  expect(state().tree?.branches).toHaveLength(2)
  expect(state().past).toHaveLength(1)
  // The stage keeps its drawing until the new trace arrives.
  expect(state().status).toBe('ready')
  expect(state().topology).toBe(topology)
  state().undo()
  expect(state().run).toMatchObject({ program: '// second', interventions: [] })
})

test('a saved session keeps the comparison with the built-in role, and the exercise’s violated claims', async () => {
  const { state, getHistory } = await openExercise()
  const history = getHistory()
  const claim = state().pattern?.claims[0]?.id
  if (!history || !claim) throw new Error('The exercise did not open.')
  const branches = history.tree.branches.map((branch) => ({ ...branch, violatedClaims: [claim] }))
  const saved = { past: [], future: [], tree: { ...history.tree, branches } }
  const session = { playheadUs: 0, speed: 1, history: saved, comparison: BUILT_IN_COMPARISON }
  expect(await parseSession(serializeSession({ ...session, link: LINK }), loadPattern)).toEqual({
    ...session,
    ignored: [],
  })
})

test('a link can compare a program with the built-in role, but not with another variant', async () => {
  const { run, pattern } = (await openExercise()).state()
  if (!run || !pattern) throw new Error('The exercise did not open.')
  const { hash } = await writeLink(run, pattern, { comparison: BUILT_IN_COMPARISON })
  expect(await readLink(hash)).toMatchObject({ comparison: BUILT_IN_COMPARISON })
  expect(await readLink(`${LINK}&compare=variant+${run.variant}`)).toMatchObject({
    why: { en: expect.stringContaining('only one variant') },
  })
})
