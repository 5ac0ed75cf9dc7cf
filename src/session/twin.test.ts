// Tests that the twin, the second run of a comparison, follows every change to the open run and shares its playhead.
import { expect, test } from 'vitest'
import type { Pattern } from '../pattern-api/definePattern.ts'
import { defaultRun } from '../pattern-api/initialRuns.ts'
import { toyPattern } from '../pattern-parts/testing/toyPattern.ts'
import { createSimulationClient } from '../worker/client.ts'
import { createFakeWorkers } from '../worker/fakeWorkers.ts'
import { createTestSession } from './testing/testSession.ts'
import { createTwin } from './twin.ts'

const load = async (id: string): Promise<Pattern | null> => (id === 'toy' ? toyPattern : null)
const crash = { kind: 'crash', node: 'n2', at: 1_000_000 } as const
const shortIntervalComparison = { parameters: { intervalMs: 20 } }

function createSessionWithTwin() {
  const session = createTestSession(createFakeWorkers(load), load)
  const workers = createFakeWorkers(load)
  const pendingPaints: (() => void)[] = []
  const twin = createTwin({
    useSession: session.useSession,
    frames: session.frames,
    showBeside: session.showBeside,
    connect: (listeners) => createSimulationClient(listeners, workers),
    nextFrame: (paint) => pendingPaints.push(paint),
  })
  async function settleTwin() {
    await workers.settle()
    for (const paint of pendingPaints.splice(0)) paint()
    session.frame(0)
  }
  async function openWithTwin() {
    await session.useSession
      .getState()
      .open(defaultRun(toyPattern), { playing: false, speed: 1, comparison: shortIntervalComparison })
    await session.settle()
  }
  return {
    ...session,
    workers,
    twin,
    openWithTwin,
    settleTwin,
    state: session.useSession.getState,
    twinRun: () => twin.useStore.getState().run,
  }
}

test('the twin differs from the open run only by the comparison, across edits and undo', async () => {
  const { openWithTwin, state, twinRun, settleTwin } = createSessionWithTwin()
  await openWithTwin()
  expect(twinRun()).toEqual({ ...state().run, parameters: { intervalMs: 20 } })
  state().addInterventions(crash)
  state().setSeed(9)
  state().setParameter('latency', 30)
  await settleTwin()
  expect(twinRun()).toEqual({ ...state().run, parameters: { latency: 30, intervalMs: 20 } })
  expect(twinRun()?.interventions).toEqual([crash])
  state().undo()
  expect(twinRun()).toEqual({ ...state().run, parameters: { intervalMs: 20 } })
})

test('the open run and the twin show the same instant, each from its own trace', async () => {
  const { openWithTwin, settleTwin, usePlayback, frames, twin } = createSessionWithTwin()
  await openWithTwin()
  await settleTwin()
  usePlayback.getState().seek(1_500_000)
  expect(twin.frames.current().t).toBe(1_500_000)
  expect(twin.frames.current().snapshot.index).toBeGreaterThan(frames.current().snapshot.index)
})

test('playback waits for the twin to be simulated', async () => {
  const { openWithTwin, settleTwin, usePlayback, frame, state, playhead, workers } = createSessionWithTwin()
  await openWithTwin()
  usePlayback.getState().play()
  for (let i = 0; i < 10; i++) frame(200)
  expect(playhead()).toBe(0)

  await settleTwin()
  expect(state().twinFrontier).toBe(Number.POSITIVE_INFINITY)
  for (let i = 0; i < 10; i++) frame(200)
  expect(playhead()).toBe(2_000_000)

  state().compare(null)
  expect(workers.all.at(-1)?.terminated).toBe(true)
  state().compare(shortIntervalComparison)
  expect(state().twinFrontier).toBe(0)
})

test('interventions that are invalid in the twin are dropped from it but stay in the open run', async () => {
  const { state, openWithTwin, twinRun } = createSessionWithTwin()
  await openWithTwin()
  state().addInterventions(crash)
  state().compare({ variant: 'alone', parameters: {} })
  expect(state().run?.interventions).toEqual([crash])
  expect(twinRun()).toMatchObject({ variant: 'alone', interventions: [] })
})

test('opening another run ends the comparison', async () => {
  const { state, openWithTwin, twinRun } = createSessionWithTwin()
  await openWithTwin()
  await state().open({ ...defaultRun(toyPattern), seed: 4 })
  expect(state().comparison).toBeNull()
  expect(twinRun()).toBeNull()
})

test('a suspended twin simulates nothing, and then catches up with the edits', async () => {
  const { openWithTwin, state, twin, workers, settleTwin } = createSessionWithTwin()
  await openWithTwin()
  const resume = twin.suspendSimulation()
  state().setSeed(9)
  expect(workers.all.filter(({ terminated }) => !terminated)).toEqual([])
  resume()
  await settleTwin()
  expect(twin.useStore.getState()).toMatchObject({ done: true, run: { seed: 9 } })
})
