// The deadlines of the lag recovery monitor, on handwritten histories.
import { expect, it } from 'vitest'
import type { TraceEvent } from '../../../sim/trace.ts'
import { settingsWith, simulate } from '../testing.ts'
import { lagDrains } from './lagRecovery.ts'

const { start, next, judge } = lagDrains(settingsWith({ groups: 1 }))

/** The deadline (µs) for the lag to fall, or the verdict if none is pending. */
function due(...history: readonly TraceEvent[]) {
  const judgement = judge(history.reduce(next, start))
  return judgement.verdict === 'pending' ? judgement.due : judgement.verdict
}

const log = (hw: number) => ({ start: 0, end: hw, hw, tail: [] })
const lagging = (t: number): TraceEvent => ({ t, type: 'node.context', node: 'b1', changes: { log0: log(100_000) } })
const consumer = (t: number, state: string, previous: string, node = 'c1'): TraceEvent => ({
  t,
  type: 'node.state',
  node,
  state,
  previous,
})
const progressUs = due(lagging(0)) as number
const graceUs = Number(due(lagging(0), { t: 1, type: 'node.restarted', node: 'b2' })) - 1

it('measures the deadline from the start of the lag, or from the last fault', () => {
  expect(progressUs).toBeGreaterThan(0)
  expect(graceUs).toBeGreaterThan(progressUs)
  expect(due(lagging(7))).toBe(progressUs + 7)
  const crash: TraceEvent = { t: 10, type: 'node.crashed', node: 'b2' }
  expect(due(lagging(7), crash)).toBe('held')
  expect(due(lagging(7), crash, { t: 90, type: 'node.restarted', node: 'b2' })).toBe(graceUs + 90)
})

it('suspends the deadline while a member is away, and restarts it on its return', () => {
  expect(due(lagging(7), consumer(10, 'away', 'joined'))).toBe('held')
  expect(due(lagging(7), consumer(10, 'away', 'joined'), consumer(50, 'joining', 'away'))).toBe(graceUs + 50)
})

it('a consumer that crashes while away is back once it restarts', () => {
  const left = [lagging(7), consumer(10, 'away', 'joined'), { t: 20, type: 'node.crashed', node: 'c1' } as TraceEvent]
  expect(due(...left)).toBe('held')
  const back: TraceEvent = { t: 60, type: 'node.restarted', node: 'c1' }
  expect(due(...left, back, consumer(60, 'joining', 'crashed'))).toBe(graceUs + 60)
})

const leader = (t: number, node: string, epoch: number, hw: number): TraceEvent => {
  const role0 = { role: 'leader', leader: node, epoch, from: 0, isr: [node], epochs: [] }
  return { t, type: 'node.context', node, changes: { role0, log0: log(hw) } }
}
const committed = (t: number, offset: number): TraceEvent => ({
  t,
  type: 'node.context',
  node: 'controller',
  changes: { 'g1.0': offset },
})

it('sets a deadline for an offset beyond the high watermark', () => {
  expect(due(leader(0, 'b1', 0, 20), committed(3, 20))).toBe('held')
  expect(due(leader(0, 'b1', 0, 20), committed(3, 21))).toBe(progressUs + 3)
  // The new leader has a shorter log, so the group would skip the records that it appends.
  const shorter = [leader(0, 'b1', 0, 86), committed(3, 86), leader(9, 'b2', 1, 20)]
  expect(due(...shorter, leader(50, 'b2', 1, 67))).toBe(progressUs + 9)
  expect(due(...shorter, committed(60, 18))).toBe('held')
})

it('ignores the high watermark of a replaced leader', () => {
  const replaced = [leader(0, 'b1', 0, 20), leader(5, 'b2', 1, 30), committed(7, 30)]
  expect(due(...replaced, leader(9, 'b1', 0, 20))).toBe('held')
  expect(due(...replaced, leader(9, 'b2', 1, 20))).toBe(progressUs + 9)
})

it('one member is enough to correct an offset, so only an empty group is excused', () => {
  const ahead = [leader(0, 'b1', 0, 20), committed(3, 86)]
  const left = (node: string) => consumer(10, 'away', 'joined', node)
  expect(due(...ahead, left('c1'))).toBe(graceUs + 10)
  expect(due(...ahead, left('c1'), left('c2'))).toBe('held')
})

it('large polls do not excuse a lag that only grows', () => {
  const parameters = { processingTime: 1000, maxPollRecords: 200, groups: 1 }
  expect(simulate({ parameters, untilMs: 60_000 }).verdicts['lag-drains']).toBe('violated')
})

it('a member that has left does not excuse another group', () => {
  const parameters = { requestRate: 20, processingTime: 250, maxPollRecords: 4 }
  const { verdicts } = simulate({ parameters, interventions: ['do c1 leave at 0s'], untilMs: 25_000 })
  expect(verdicts['lag-drains']).toBe('violated')
})

it('even a small lag has a deadline', () => {
  expect(judge([leader(5, 'b1', 0, 1)].reduce(next, start))).toMatchObject({ deadline: { due: progressUs + 5 } })
})

it('a group that keeps up tests the claim, until a fault requires it to recover', () => {
  const judgementOf = (...history: readonly TraceEvent[]) => judge(history.reduce(next, start))
  const written = leader(0, 'b1', 0, 5)
  const restart: TraceEvent = { t: 9, type: 'node.restarted', node: 'b2' }
  expect(judgementOf(written)).toMatchObject({ untested: 'notExercised' })
  expect(judgementOf(written, committed(3, 5))).toEqual({ verdict: 'held' })
  expect(judgementOf(written, committed(3, 5), restart)).toMatchObject({ untested: 'notExercised' })
})
