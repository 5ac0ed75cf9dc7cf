// A situation that opens with its twin, and the captions that answer what the user does to it.
import { expect, test } from 'vitest'
import type { Pattern } from '../pattern-api/definePattern.ts'
import { loadPattern } from '../patterns/loadPattern.ts'
import { type Comparison, twinOf } from '../runs/comparison.ts'
import { readLink, writeLink } from '../runs/links/link.ts'
import type { Run } from '../sim/run.ts'
import { createFakeWorkers } from '../worker/fakeWorkers.ts'
import { openPresentation } from './playback/presentation.ts'
import { createTestSession } from './testing/testSession.ts'

async function openPair() {
  const session = createTestSession(createFakeWorkers(loadPattern), loadPattern)
  const state = session.useSession.getState
  await state().openPattern('backend-for-frontend')
  const pattern = state().pattern as Pattern
  return { ...session, state, pattern, comparison: state().comparison as Comparison }
}

test('its conclusion needs both runs', async () => {
  const { state } = await openPair()
  expect(openPresentation(state())?.conclusion?.en).toContain('6 fields instead of 40')
  state().compare(null)
  expect(openPresentation(state())).toBeUndefined()
})

test('a link keeps the pair, or its absence', async () => {
  const { state, pattern, comparison } = await openPair()
  const reopen = async (comparison: Comparison | null) =>
    readLink((await writeLink(state().run as Run, pattern, { comparison })).hash)
  expect(await reopen(comparison)).toMatchObject({ comparison })
  expect(await reopen(null)).not.toHaveProperty('comparison')
})

test('a fault on a node that only the twin has swaps the two runs, until it is undone', async () => {
  const { state, pattern, comparison, useSession, usePlayback, playhead, settle, frame } = await openPair()
  const { parameters } = state().run as Run
  await settle()
  // No twin is simulated here, so playback must not wait for one.
  useSession.setState({ twinFrontier: Number.POSITIVE_INFINITY })
  for (let count = 0; count < 200 && usePlayback.getState().playing; count++) frame(200)
  const variants = () => [state().run?.variant, twinOf(state().run as Run, comparison, pattern).variant]
  expect(state().addInterventions({ kind: 'crash', node: 'bffPhone', at: playhead() })).toEqual([])
  expect(variants()).toEqual(['bff', 'generic'])
  expect([usePlayback.getState().playing, playhead()]).toEqual([true, 1_450_000])
  expect(twinOf(state().run as Run, comparison, pattern).parameters).toEqual(parameters)
  state().undo()
  expect(variants()).toEqual(['generic', 'bff'])
})

test('a crash gets its reading time, and the end of another fault does not hide it', async () => {
  const { state, settle, frame, captions } = await openPair()
  state().addInterventions({ kind: 'slow', node: 'prices', factor: 2, from: 1000, to: 3000 })
  state().addInterventions({ kind: 'crash', node: 'backend', at: 2000 })
  await settle()
  frame()
  const [, crash, end] = captions()
  expect(crash).toMatchObject({ t: 2000, mustBeRead: true })
  expect(end?.says.en).toMatch(/back to normal .*, but the backend is still down\.$/)
})
