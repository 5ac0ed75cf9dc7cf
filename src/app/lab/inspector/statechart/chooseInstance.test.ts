import { expect, test } from 'vitest'
import { createMachine } from 'xstate'
import { statechartOf } from '../../../../sim/machine/statechart.ts'
import { createTraceBuffer } from '../../../../sim/replay/traceBuffer.ts'
import type { InstanceStep, TraceEvent } from '../../../../sim/trace.ts'
import { indexInstances } from '../indexes/instances.ts'
import { type Candidates, type Choice, chooseInstance, type Moment } from './chooseInstance.ts'

/** Each instance starts and leaves its first state at these times. */
const TIMES = { a: [10, 50], b: [20, 30], c: [40, 70], d: [100, 110] } as const

function candidatesWith(
  type: 'final' | 'atomic',
  later: readonly (readonly [number, InstanceStep])[] = [],
): Candidates {
  const machine = createMachine({ initial: 'open', states: { open: { on: { close: 'closed' } }, closed: { type } } })
  const note = (t: number, step: InstanceStep): TraceEvent => {
    return { t, type: 'note', node: 'n1', text: '', instances: [{ t, node: 'n1', cause: undefined, step }] }
  }
  const events = Object.entries(TIMES).flatMap(([instance, [start, end]]) => [
    note(start, { instance, kind: 'started', previous: null, state: 'open', transitions: [] }),
    note(end, { instance, kind: 'moved', previous: 'open', state: 'closed', transitions: [0] }),
  ])
  events.push(...later.map(([t, step]) => note(t, step)))
  const index = indexInstances('n1', statechartOf(machine))(createTraceBuffer(events.sort((a, b) => a.t - b.t)))
  return { index, isEndless: type !== 'final' }
}

const ending = candidatesWith('final')
const paused = (t: number, own?: string): Moment => ({ t, playing: false, own })
const playing = (t: number, own?: string): Moment => ({ t, playing: true, own })

/** Returns what is shown after each step. A step that is not a moment changes the choice, as the page does. */
function follow(candidates: Candidates, ...steps: readonly (Moment | Partial<Choice>)[]): string {
  let choice: Choice | undefined
  const shown = steps.map((step) => {
    choice = 't' in step ? chooseInstance(candidates, step as Moment, choice) : { ...(choice as Choice), ...step }
    return choice.shown
  })
  return shown.join('')
}

test('opens on the user’s request, or the oldest unfinished instance, or the last to finish, or the first to come', () => {
  const moments = [paused(45, 'b'), paused(45), paused(55), paused(80), paused(0)]
  expect(moments.map((moment) => follow(ending, moment))).toEqual(['b', 'a', 'c', 'c', 'a'])
})

test('during playback, moves on only once an end has been seen', () => {
  const seen = { isSpent: true }
  expect(follow(ending, playing(15), playing(35), playing(60), seen, playing(61), playing(105))).toBe('aaaacc')
  // There is nothing else to show until the next one starts.
  expect(follow(ending, playing(80), seen, playing(90), playing(105), playing(120))).toBe('cccdd')
  expect(follow(ending, playing(35, 'b'), seen, playing(36, 'b'), playing(37, 'b'))).toBe('bbaa')
})

test('stays at a pause and at its last transition, and chooses again after seeking outside its life', () => {
  expect(follow(ending, playing(15), playing(60), paused(61), paused(61), paused(62))).toBe('aaaac')
  expect(follow(ending, paused(15), paused(50), paused(105), paused(25))).toBe('aada')
})

test('follows a new request of the user’s', () => {
  expect(follow(ending, playing(15), playing(41, 'c'))).toBe('ac')
})

test('instances that never end open on the last to change state, and stay', () => {
  expect(follow(candidatesWith('atomic'), playing(45), playing(60), paused(120), paused(80))).toBe('bbbb')
})

test('a finished instance that goes through its last steps again is not the one to follow', () => {
  const again: readonly (readonly [number, InstanceStep])[] = [
    [200, { instance: 'b', kind: 'recovered', previous: null, state: 'open', transitions: [] }],
    [210, { instance: 'b', kind: 'moved', previous: 'open', state: 'closed', transitions: [0] }],
  ]
  const candidates = candidatesWith('final', again)
  expect([205, 220].map((t) => follow(candidates, paused(t)))).toEqual(['d', 'd'])
})
