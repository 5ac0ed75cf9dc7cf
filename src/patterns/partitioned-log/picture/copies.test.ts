import { expect, test } from 'vitest'
import { simulateSpec, situationSpec } from '../../../pattern-parts/testing/simulate.ts'
import { acksAndFailover } from '../content/walkthroughs/acksAndFailover.ts'
import pattern from '../pattern.ts'
import type { LogTrace } from '../protocol/trace.ts'
import { copiesFold, lostFrom, recordAt } from './copies.ts'

const at = (situation: string, untilMs: number) => {
  const { trace } = simulateSpec<LogTrace>(pattern, { ...situationSpec(pattern, situation), untilMs })
  return trace.reduce(copiesFold.next, copiesFold.start)
}

test('acks=1: record 2 was acknowledged, and record 3 takes its offset', () => {
  const { copies, acknowledgements } = at('acks-one', 5050)
  const recordsOn = (broker: string) => [0, 1].map((offset) => recordAt(copies[`${broker} 0`], offset))
  expect([recordsOn('b1'), recordsOn('b2'), recordsOn('b3')]).toEqual([
    [1, 2],
    [1, 3],
    [1, 3],
  ])
  expect(lostFrom(acknowledgements[0] ?? [], copies['b2 0'])).toEqual([{ record: 2, offset: 1 }])
  expect(lostFrom(acknowledgements[0] ?? [], copies['b1 0'])).toEqual([{ record: 3, offset: 1 }])
})

test('a producer turns to the new leader only when it has something to send', () => {
  const { run, steps } = acksAndFailover
  const { trace } = simulateSpec<LogTrace>(pattern, { ...run, ...steps.at(-1)?.run })
  expect(trace.reduce(copiesFold.next, copiesFold.start).targets).toEqual({ 'p1 0': 'b2' })
  expect(at('acks-one', 3900).targets).toEqual({ 'p1 0': 'b1' })
})

test('without faults, each acknowledgement gives the offset of its record', () => {
  const { trace, settings } = simulateSpec<LogTrace>(pattern, { untilMs: 4000 })
  const { copies, acknowledgements } = trace.reduce(copiesFold.next, copiesFold.start)
  for (let partition = 0; partition < Number(settings.partitions); partition++) {
    expect(acknowledgements[partition]?.length).toBeGreaterThan(0)
    expect(lostFrom(acknowledgements[partition] ?? [], copies[`b${partition + 1} ${partition}`])).toEqual([])
  }
})

test('the high watermark does not fall during a failover', () => {
  const { trace } = simulateSpec<LogTrace>(pattern, { ...situationSpec(pattern, 'leader-dies') })
  let state = copiesFold.start
  const falls = trace.filter((event) => {
    const before = state.committed[0] ?? 0
    state = copiesFold.next(state, event, 0)
    return (state.committed[0] ?? 0) < before
  })
  expect(falls).toEqual([])
  expect(state.committed[0]).toBeGreaterThan(10)
})
