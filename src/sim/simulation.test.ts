// Tests the kernel on the toy model: every intervention takes effect, limits stop runs that would hang, and an edited
// run has the same trace as a fresh one.
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { type Claim, DISTURBED, exercisedBy, HELD, type Monitor, TOO_EARLY } from './claim.ts'
import { claimStatusOf } from './replay/claimStatus.ts'
import { advanceSnapshot, initialSnapshot } from './replay/runSnapshot.ts'
import type { Settings } from './run.ts'
import { createSimulation } from './simulation.ts'
import { type EventOfType, eventsOfType, simulateLines, toyRun } from './testing.ts'
import { toyModel, toySettings } from './toyModel.ts'
import type { TraceEvent } from './trace.ts'
import { traceHash } from './traceHash.ts'
import { traceLine } from './traceText.ts'

const greetings = (trace: readonly TraceEvent[], from: string) =>
  eventsOfType(trace, 'message.sent').filter((event) => event.from === from && event.message.type === 'GREETING')

describe('timing', () => {
  it('delivers a message after exactly the link latency when there is no jitter', () => {
    const trace = simulateLines([])
    const [sent] = greetings(trace, 'n1')
    const delivered = eventsOfType(trace, 'message.delivered').find((event) => event.id === sent?.id)
    // The first greeting leaves after the 100 ms interval and a 1 ms disk sync.
    expect(sent?.t).toBe(101_000)
    expect(delivered?.t).toBe(111_000)
  })

  it('orders the trace by time', () => {
    const trace = simulateLines(['duplicate 50% on * from 0s', 'reorder on * from 0s'], { jitter: 8, requestRate: 50 })
    expect(trace.every((event, index) => index === 0 || event.t >= (trace[index - 1] as TraceEvent).t)).toBe(true)
  })

  it('draws latencies around the configured median, with a long right tail', () => {
    const trace = simulateLines([], { jitter: 5, intervalMs: 40 }, 9000)
    const latencies = eventsOfType(trace, 'message.delivered').map((event) => {
      const sent = eventsOfType(trace, 'message.sent').find((candidate) => candidate.id === event.id)
      return event.t - (sent?.t ?? 0)
    })
    const sorted = latencies.sort((a, b) => a - b)
    const median = sorted[Math.floor(sorted.length / 2)] as number
    expect(median).toBeGreaterThan(9_500)
    expect(median).toBeLessThan(11_500)
    expect(Math.max(...latencies)).toBeGreaterThan(18_000)
  })
})

describe('the network', () => {
  it('drops messages that cross a partition, including those in flight, until it heals', () => {
    const trace = simulateLines(['partition n1 | n2 at 105ms', 'heal at 350ms'])
    const dropped = eventsOfType(trace, 'message.dropped')
    expect(dropped.map((event) => event.reason)).toEqual([
      'partition',
      'partition',
      'partition',
      'partition',
      'partition',
      'partition',
    ])
    expect(dropped[0]?.t).toBe(105_000)
    expect(eventsOfType(trace, 'message.delivered').length).toBeGreaterThan(0)
    expect(eventsOfType(trace, 'message.delivered')[0]?.t).toBeGreaterThan(350_000)
  })

  it('lets a node that is in no partition group reach every other node', () => {
    const trace = simulateLines(['partition n1 | n2 at 0s', 'ask client echo at 50ms'])
    expect(eventsOfType(trace, 'operation.completed').map((event) => event.outcome)).toEqual(['ok'])
  })

  it('cuts a link in one direction only', () => {
    const trace = simulateLines(['cut n1->n2 from 0s'])
    const deliveredTo = (node: string) =>
      eventsOfType(trace, 'message.delivered').filter((event) => event.to === node).length
    expect(deliveredTo('n2')).toBe(0)
    expect(deliveredTo('n1')).toBeGreaterThan(5)
  })

  it('drops the given percentage of messages', () => {
    const trace = simulateLines(['drop 20% on n1--n2 from 0s'], { intervalMs: 2 }, 5000)
    const sent = eventsOfType(trace, 'message.sent').length
    const dropped = eventsOfType(trace, 'message.dropped').length
    expect(dropped / sent).toBeGreaterThan(0.15)
    expect(dropped / sent).toBeLessThan(0.25)
  })

  it('delays only the messages sent during the interval', () => {
    const trace = simulateLines(['delay +300ms on * from 150ms to 250ms'])
    const late = eventsOfType(trace, 'message.sent').filter((event) => event.due - event.t > 300_000)
    expect(late.length).toBe(2)
    expect(late.every((event) => event.t >= 150_000 && event.t < 250_000)).toBe(true)
  })

  it('delivers messages in order unless reordering is enabled', () => {
    const countOvertakes = (lines: string[]) => {
      const ids = eventsOfType(simulateLines(lines, { jitter: 10, intervalMs: 2 }), 'message.delivered')
        .filter((event) => event.to === 'n2')
        .map((event) => event.id)
      return ids.filter((id, index) => index > 0 && id < (ids[index - 1] as number)).length
    }
    expect(countOvertakes([])).toBe(0)
    expect(countOvertakes(['reorder on n1--n2 from 0s'])).toBeGreaterThan(0)
  })

  it('gives a duplicate its own id', () => {
    const trace = simulateLines(['duplicate 100% on n1->n2 from 0s'])
    const [copy] = eventsOfType(trace, 'message.duplicated')
    expect(eventsOfType(trace, 'message.delivered').map((event) => event.id)).toEqual(
      expect.arrayContaining([copy?.id, copy?.of]),
    )
    expect(eventsOfType(trace, 'message.duplicated').length).toBe(greetings(trace, 'n1').length)
  })

  it('applies a cut and a heal at the same instant in the order of their lines', () => {
    const dropped = (lines: string[]) => eventsOfType(simulateLines(lines), 'message.dropped').length
    expect(dropped(['heal at 50ms', 'cut n1->n2 from 50ms'])).toBeGreaterThan(3)
    const healedTrace = simulateLines(['cut n1->n2 from 50ms', 'heal at 50ms'])
    expect(eventsOfType(healedTrace, 'message.dropped')).toEqual([])
    expect(eventsOfType(healedTrace, 'intervention.ended')).toEqual([])
  })

  it('does not queue messages behind ones that were lost', () => {
    const trace = simulateLines([
      'delay +800ms on n1->n2 from 50ms to 150ms',
      'partition n1 | n2 at 160ms',
      'heal at 170ms',
    ])
    const next = eventsOfType(trace, 'message.delivered').find(({ from }) => from === 'n1')
    expect(next?.t).toBeLessThan(250_000)
  })

  it('drops one message by its id', () => {
    const id = greetings(simulateLines([]), 'n1')[1]?.id as number
    const dropped = eventsOfType(simulateLines([`drop message ${id}`]), 'message.dropped')
    expect(dropped.map((event) => [event.id, event.reason])).toEqual([[id, 'intervention']])
  })

  describe('delaying one message', () => {
    const settings = { intervalMs: 4, latency: 20 }
    const arrivals = (trace: readonly TraceEvent[]) =>
      eventsOfType(trace, 'message.delivered').filter(({ from }) => from === 'n1')
    const third = greetings(simulateLines([], settings), 'n1')[2] as EventOfType<'message.sent'>
    const delayedAtUs = third.t + 10_000
    const line = `delay message ${third.id} +50ms at ${delayedAtUs / 1000}ms`

    it('also delays the messages sent after it on the same link', () => {
      const trace = simulateLines([line], settings)
      const delayed = eventsOfType(trace, 'message.delayed')
      expect(delayed[0]).toMatchObject({ id: third.id, from: 'n1', to: 'n2', t: delayedAtUs, due: third.due + 50_000 })
      expect(trace[delayed[0]?.cause ?? -1]).toMatchObject({ type: 'intervention', text: line })
      const sentAfter = greetings(trace, 'n1').filter(({ t }) => t > third.t && t < delayedAtUs)
      expect(sentAfter.length).toBeGreaterThan(0)
      expect(delayed.slice(1).map(({ id }) => id)).toEqual(sentAfter.map(({ id }) => id))
      const ids = arrivals(trace).map(({ id }) => id)
      expect(ids).toEqual([...ids].sort((a, b) => a - b))
      const late = arrivals(trace).filter(({ t }) => t === third.due + 50_000)
      expect(late[0]?.id).toBe(third.id)
      expect(late.length).toBeGreaterThan(10)
    })

    it('delays no other message if the link can reorder', () => {
      const trace = simulateLines([line, 'reorder on * from 0s'], settings)
      const before = eventsOfType(simulateLines(['reorder on * from 0s'], settings), 'message.sent').find(
        ({ id }) => id === third.id,
      )
      expect(eventsOfType(trace, 'message.delayed').map(({ id }) => id)).toEqual([third.id])
      expect(arrivals(trace).find(({ id }) => id === third.id)?.t).toBe((before?.due ?? 0) + 50_000)
    })

    it('also postpones the loss of that message, which happens at the same point along the link', () => {
      const lossy = 'drop 100% on n1->n2 from 0s'
      const trace = simulateLines([lossy, `delay message ${third.id} +50ms at ${third.t + 5000}us`], settings)
      const lost = eventsOfType(trace, 'message.dropped').find(({ id }) => id === third.id)
      // Without the delay, the message would be lost halfway along the link, 5 ms into its remaining 15 ms. The delay
      // stretches those 15 ms to 65 ms.
      expect(lost?.t).toBe(third.t + 5000 + Math.round((5000 * 65) / 15))
      expect(eventsOfType(trace, 'message.delayed').map(({ id }) => id)).toEqual([third.id])
    })

    it('adds up repeated delays, and has no effect once the message is delivered', () => {
      const delayedTwice = simulateLines([line, `delay message ${third.id} +10ms at ${delayedAtUs + 1}us`], settings)
      expect(arrivals(delayedTwice).find(({ id }) => id === third.id)?.t).toBe(third.due + 60_000)
      expect(
        eventsOfType(simulateLines([`delay message ${third.id} +50ms at 1s`], settings), 'message.delayed'),
      ).toEqual([])
    })
  })

  it('queues messages on a link with limited bandwidth, and drops them when the queue is full', () => {
    const trace = simulateLines([], { intervalMs: 2, bandwidth: 20, queue: 2 })
    expect(eventsOfType(trace, 'message.dropped').every((event) => event.reason === 'queue')).toBe(true)
    const arrivals = eventsOfType(trace, 'message.delivered').filter((event) => event.to === 'n2')
    expect(arrivals.length).toBeLessThanOrEqual(20)
    expect(arrivals.length).toBeGreaterThan(15)
  })
})

describe('the causes of trace events', () => {
  const causeOf = (trace: readonly TraceEvent[], event: TraceEvent | undefined) => trace[event?.cause ?? -1]

  it('point to the event being handled, even after a disk sync, a pause or a slowdown', () => {
    const oneSlowCall = ['slow n1 +50ms for 1 call at 0s']
    for (const lines of [
      [],
      oneSlowCall,
      ['slow n1 x4 from 0s'],
      ['pause n1 from 20ms to 300ms'],
      ['disk slow n1 x20 from 0s'],
    ]) {
      const trace = simulateLines(['ask client echo at 20ms', ...lines])
      const echo = eventsOfType(trace, 'message.sent').find(
        ({ from, message }) => from === 'n1' && message.type === 'ECHO',
      )
      expect(causeOf(trace, echo)).toMatchObject({ type: 'message.delivered', to: 'n1', message: { type: 'ECHO' } })
      const [request] = eventsOfType(trace, 'message.sent').filter(({ from }) => from === 'client')
      expect(causeOf(trace, request)).toMatchObject({ type: 'operation.invoked' })
      const [greeting] = greetings(trace, 'n1')
      expect(causeOf(trace, greeting)).toMatchObject({ type: 'timer.fired', node: 'n1', timer: 'interval' })
      expect(causeOf(trace, eventsOfType(trace, 'disk.synced')[0])).toMatchObject({ type: 'timer.fired' })
    }
  })

  it('point to the responsible intervention, are absent when a timer fires, and are not written to trace files', () => {
    const trace = simulateLines(['crash n2 at 50ms', 'do n1 greetNow at 60ms'])
    expect(causeOf(trace, eventsOfType(trace, 'node.crashed')[0])).toMatchObject({ text: 'crash n2 at 50ms' })
    expect(causeOf(trace, greetings(trace, 'n1')[0])).toMatchObject({ text: 'do n1 greetNow at 60ms' })
    expect(eventsOfType(trace, 'timer.fired').every(({ cause }) => cause === undefined)).toBe(true)
    expect(trace.map(traceLine).join()).not.toContain('cause')
  })
})

describe('a node', () => {
  it('loses its memory and timers in a crash, and restarts from its disk', () => {
    const trace = simulateLines(['crash n1 at 250ms', 'restart n1 at 600ms'])
    expect(greetings(trace, 'n1').filter((event) => event.t > 250_000 && event.t < 600_000)).toEqual([])
    const [first] = greetings(trace, 'n1').filter((event) => event.t > 600_000)
    expect(first?.t).toBe(701_000)
    expect(first?.message.count).toBe(3)
    expect(eventsOfType(trace, 'message.dropped').some((event) => event.reason === 'crashed')).toBe(true)
  })

  it('loses an unsynced write in a crash', () => {
    const trace = simulateLines(['disk slow n1 x50 from 0s', 'crash n1 at 120ms', 'restart n1 at 200ms'])
    expect(eventsOfType(trace, 'disk.synced').filter((event) => event.node === 'n1')[0]?.t).toBeGreaterThan(200_000)
    expect(greetings(trace, 'n1')[0]?.message.count).toBe(1)
  })

  it('shows a context change in the trace only after it has been synced to disk', () => {
    // A sync takes 50 ms here: the first greeting is counted at 100 ms and is durable at 150 ms.
    const trace = simulateLines(['disk slow n1 x50 from 0s'])
    const first = eventsOfType(trace, 'node.context').find((event) => event.node === 'n1' && event.changes.count === 1)
    expect(first?.t).toBe(eventsOfType(trace, 'disk.synced').find((event) => event.node === 'n1')?.t)
  })

  it('keeps its memory during a pause, then handles the queued events in order', () => {
    const trace = simulateLines(['pause n1 from 150ms to 450ms'])
    const contextChanges = eventsOfType(trace, 'node.context').filter((event) => event.node === 'n1')
    expect(contextChanges.filter((event) => event.t > 150_000 && event.t < 450_000)).toEqual([])
    expect(contextChanges.filter((event) => event.t >= 450_000 && event.t <= 452_000).length).toBeGreaterThan(2)
    expect(eventsOfType(trace, 'node.restarted')).toEqual([])
  })

  it('takes longer to handle events when it is slow', () => {
    const trace = simulateLines(['slow n1 x4 from 0s', 'ask client echo at 20ms'])
    expect(eventsOfType(trace, 'operation.completed')[0]?.t).toBe(36_000)
  })

  it('runs its timers on its own clock, so drift changes their duration', () => {
    const countGreetings = (lines: string[]) => greetings(simulateLines(lines, { intervalMs: 97 }, 2000), 'n1').length
    expect(countGreetings([])).toBe(20)
    expect(countGreetings(['drift n1 2 from 0s'])).toBe(40)
  })

  it('does not move its timers when its clock is skewed', () => {
    const trace = simulateLines(['skew n1 +500ms at 10ms', 'skew n1 -200ms at 20ms'])
    expect(eventsOfType(trace, 'intervention').map((event) => event.text)).toEqual([
      'skew n1 +500ms at 10ms',
      'skew n1 -200ms at 20ms',
    ])
    expect(greetings(trace, 'n1')[0]?.t).toBe(101_000)
  })

  it('keeps a write whose sync was in progress when the disk was wiped', () => {
    const trace = simulateLines([
      'disk slow n1 x50 from 0s',
      'disk lose n1 at 110ms',
      'crash n1 at 160ms',
      'restart n1 at 170ms',
    ])
    expect(eventsOfType(trace, 'disk.synced')[0]?.keys).toEqual(['count'])
    expect(greetings(trace, 'n1').find(({ t }) => t > 170_000)?.message.count).toBe(2)
  })

  it('crashes on a full disk, restarts empty from a wiped one, and reads bad data from a corrupted one', () => {
    const diskFullTrace = simulateLines(['disk full n1 from 50ms to 150ms', 'restart n1 at 200ms'])
    expect(eventsOfType(diskFullTrace, 'node.crashed').map((event) => event.reason)).toEqual(['disk full'])
    const firstCountAfterRestart = (line: string) =>
      greetings(simulateLines([line, 'crash n1 at 350ms', 'restart n1 at 400ms']), 'n1').find(
        (event) => event.t > 400_000,
      )?.message.count
    expect(firstCountAfterRestart('disk lose n1 at 340ms')).toBe(1)
    expect(firstCountAfterRestart('disk corrupt n1 at 340ms')).not.toBe(4)
  })
})

describe('clients', () => {
  it('send requests at the request rate, multiplied by the traffic factor', () => {
    const countInvoked = (lines: string[]) =>
      eventsOfType(simulateLines(lines, { requestRate: 50 }, 4000), 'operation.invoked').length
    expect(countInvoked([])).toBeGreaterThan(180)
    expect(countInvoked([])).toBeLessThan(220)
    expect(countInvoked(['traffic x3 from 0s']) / countInvoked([])).toBeGreaterThan(2.7)
    // Overlapping traffic factors do not multiply: the last one wins.
    expect(countInvoked(['traffic x5 from 0s', 'traffic x3 from 0s'])).toBe(countInvoked(['traffic x3 from 0s']))
    const invocationsWithLull = eventsOfType(
      simulateLines(['traffic x0.01 from 1s to 2s'], { requestRate: 50 }, 4000),
      'operation.invoked',
    )
    const countInvokedBetween = (from: number, to: number) =>
      invocationsWithLull.filter(({ t }) => t >= from * 1e6 && t < to * 1e6).length
    expect(countInvokedBetween(1, 2)).toBeLessThan(3)
    expect(countInvokedBetween(2, 3)).toBeGreaterThan(40)
  })

  it('receive errors at the rate set by a fail intervention', () => {
    const completions = eventsOfType(
      simulateLines(['fail 40% at n1 from 0s'], { requestRate: 100 }, 5000),
      'operation.completed',
    )
    const share = completions.filter((event) => event.value === true).length / completions.length
    expect(share).toBeGreaterThan(0.33)
    expect(share).toBeLessThan(0.47)
  })

  it('receive the argument `x=7` as a key and a value', () => {
    expect(eventsOfType(simulateLines(['ask client put x=7 at 10ms']), 'operation.invoked')[0]?.operation).toEqual({
      type: 'put',
      key: 'x',
      value: 7,
    })
  })

  it('complete their open operations with an unknown outcome when they crash', () => {
    const trace = simulateLines(['ask client echo at 20ms', 'crash client at 22ms'])
    expect(eventsOfType(trace, 'operation.completed').map((event) => event.outcome)).toEqual(['unknown'])
  })
})

describe('claims', () => {
  it('report a violation once, with the events that prove it', () => {
    const trace = simulateLines([], { greetingsMax: 2 })
    const [violation, ...laterViolations] = eventsOfType(trace, 'claim.violated')
    expect(laterViolations).toEqual([])
    const [evidence] = (violation?.evidence ?? []).map((id) => trace[id] as TraceEvent)
    expect(evidence).toMatchObject({ type: 'message.sent', message: { type: 'GREETING', count: 3 } })
  })

  it('stay pending until they are met or their deadline passes', () => {
    const metTrace = simulateLines(['ask client echo at 20ms'])
    expect(eventsOfType(metTrace, 'claim.settled').map((event) => event.t)).toEqual([30_000])
    const overdueTrace = simulateLines(['cut client--n1 from 0s', 'ask client echo at 20ms'])
    expect(eventsOfType(overdueTrace, 'claim.violated').map((event) => event.t)).toEqual([120_000])
  })

  it('stay held when the checker gives up, and are reported as undecided once', () => {
    const [claim] = toyModel.claims
    const undecidedMonitor: Monitor<number> = {
      start: 0,
      next: (_, __, id) => id,
      judge: (id) => (id < 5 ? HELD : { verdict: 'held', undecided: [5] }),
    }
    const model = { ...toyModel, claims: [{ ...(claim as Claim), monitor: () => undecidedMonitor }] }
    const simulation = createSimulation(toyRun([]), model, toySettings)
    simulation.advance(1_000_000)
    expect(eventsOfType(simulation.trace, 'claim.undecided')).toMatchObject([{ claim: claim?.id, evidence: [5] }])
    const snapshot = advanceSnapshot(initialSnapshot([]), simulation.trace, simulation.trace.length)
    expect(snapshot.claims[claim?.id ?? '']).toMatchObject({ verdict: 'held', undecided: simulation.trace[5]?.t })
    expect(simulation.verdicts()).toMatchObject([{ verdict: 'held', undecided: true }])
  })

  function simulateMonitor(monitor: Monitor<unknown>) {
    const model = { ...toyModel, claims: [{ ...(toyModel.claims[0] as Claim), monitor: () => monitor }] }
    const simulation = createSimulation(toyRun([]), model, toySettings)
    simulation.advance(1_000_000)
    return simulation
  }

  it('are violated when a deadline passes, even if no event occurs then, and are not pending before it', () => {
    const deadline = { due: 123_457, evidence: [0] }
    const { trace } = simulateMonitor({
      start: 0,
      next: (state) => state,
      judge: () => ({ verdict: 'held', deadline }),
    })
    expect(trace.filter(({ type }) => type.startsWith('claim.'))).toMatchObject([
      { type: 'claim.violated', t: 123_457 },
    ])
  })

  it('are violated at the current time, not retroactively, if they become pending with a deadline in the past', () => {
    const { trace } = simulateMonitor({
      start: false,
      next: (_, { t }) => t > 500_000,
      judge: (isLate) => (isLate ? { verdict: 'pending', due: 1, evidence: [0] } : HELD),
    })
    expect(eventsOfType(trace, 'claim.violated')[0]?.t).toBe(eventsOfType(trace, 'claim.pending')[0]?.t)
    expect(eventsOfType(trace, 'claim.violated')[0]?.t).toBeGreaterThan(500_000)
  })

  it('count as untested until an event exercises them', () => {
    const alwaysHeld: Monitor<null> = { start: null, next: () => null, judge: () => HELD }
    const neverExercised = simulateMonitor(exercisedBy(() => false, alwaysHeld))
    expect(neverExercised.verdicts()).toMatchObject([{ verdict: 'held', untested: 'notExercised' }])
    const { trace } = simulateMonitor(exercisedBy(({ type }) => type === 'message.delivered', alwaysHeld))
    const first = trace.findIndex(({ type }) => type === 'message.delivered')
    const statusAfter = (count: number) =>
      claimStatusOf(advanceSnapshot(initialSnapshot([]), trace, count), toyModel.claims[0]?.id ?? '').kind
    expect([1, first, first + 1, trace.length].map(statusAfter)).toEqual([
      'notExercised',
      'notExercised',
      'held',
      'held',
    ])
  })

  it('record why they are untested, without writing the reason to trace files', () => {
    const [claim] = toyModel.claims
    const livenessMonitor: Monitor<number> = {
      start: 0,
      next: (_, __, id) => id,
      judge: (id) => (id < 5 ? HELD : id < 10 ? DISTURBED : id < 15 ? TOO_EARLY : HELD),
    }
    const model = { ...toyModel, claims: [{ ...(claim as Claim), monitor: () => livenessMonitor }] }
    const simulation = createSimulation(toyRun([]), model, toySettings)
    simulation.advance(1_000_000)
    const { trace } = simulation
    const statusAfter = (count: number) =>
      claimStatusOf(advanceSnapshot(initialSnapshot([]), trace, count), claim?.id ?? '').kind
    expect([5, 6, 10, 11, 15, 16].map(statusAfter)).toEqual([
      'held',
      'stillBroken',
      'stillBroken',
      'tooEarly',
      'tooEarly',
      'held',
    ])
    expect(trace.map(traceLine).join()).not.toContain('untested')
  })
})

describe('limits', () => {
  const lastEvent = (lines: string[], settings: Settings = {}) => simulateLines(lines, settings).at(-1)

  it('stop a machine that loops or throws, and report the node and the reason', () => {
    expect(lastEvent(['do n1 loop at 50ms'])).toMatchObject({ type: 'limit', limit: 'machine', node: 'n1' })
    const limitEvent = lastEvent(['do n1 fail at 50ms']) as EventOfType<'limit'>
    expect(limitEvent).toMatchObject({ type: 'limit', limit: 'machine', node: 'n1' })
    expect(limitEvent.detail).toContain('out of luck')
  })

  it('stop a run with too many events in one instant or too many messages in flight', () => {
    expect(lastEvent(['do n1 storm at 50ms'])).toMatchObject({ type: 'limit', limit: 'instant', t: 50_000 })
    expect(simulateLines([], { intervalMs: 1, latency: 60_000 }, 9000).at(-1)).toMatchObject({ limit: 'inFlight' })
  })

  it('report the node whose inbox overflowed', () => {
    const last = simulateLines(['pause n2 from 10ms', 'duplicate 100% on * from 0s'], { intervalMs: 1 }, 9000).at(-1)
    expect(last).toMatchObject({ type: 'limit', limit: 'inFlight', node: 'n2' })
  })
})

describe('a run', () => {
  const settings = { ...toySettings, requestRate: 40, jitter: 6, intervalMs: 20 }
  const lines = [
    'crash n1 at 300ms',
    'restart n1 at 450ms',
    'partition n1 | n2 at 200ms',
    'heal at 700ms',
    'pause n2 from 500ms to 620ms',
    'drop 30% on * from 100ms to 800ms',
    'duplicate 30% on n1--n2 from 250ms to 900ms',
    'slow n2 x3 from 650ms to 850ms',
    'drift n1 1.3 from 480ms to 760ms',
    'traffic x4 from 320ms to 400ms',
    'drop message 7',
    'delay message 30 +40ms at 410ms',
    'do n2 greetNow at 555ms',
  ]

  it('gives the same trace for the same seed, and a different trace for another seed', () => {
    const hash = (seed: number) => traceHash(simulateLines(lines, settings, 1000, seed))
    expect(hash(1)).toBe(hash(1))
    expect(hash(1)).not.toBe(hash(2))
  })

  it('gives the same trace however the work is split into calls to advance', () => {
    const simulation = createSimulation(toyRun(lines), toyModel, settings)
    for (let t = 0; t <= 1_000_000; t += 7_001) while (simulation.now < t && !simulation.advance(t, 13).done);
    simulation.advance(1_000_000)
    expect(simulation.trace.map(traceLine)).toEqual(simulateLines(lines, settings).map(traceLine))
  })

  it('matches a fresh run after an edit, and keeps the events before the edit', async () => {
    const subset = fc.subarray(lines)
    await fc.assert(
      fc.property(subset, subset, fc.integer({ min: 1, max: 1_000_000 }), (before, after, editAtUs) => {
        const simulation = createSimulation(toyRun(before, 1000), toyModel, settings)
        simulation.advance(editAtUs)
        const traceBeforeEdit = simulation.trace.slice()
        const count = simulation.edit(toyRun(after).interventions, 1_000_000)
        expect(simulation.trace.slice(0, count)).toEqual(traceBeforeEdit.slice(0, count))
        simulation.advance(1_000_000)
        expect(simulation.trace.map(traceLine)).toEqual(simulateLines(after, settings).map(traceLine))
      }),
      { numRuns: 40 },
    )
  })

  it('matches a fresh run after an edit at the very instant of a checkpoint', () => {
    const busy = { requestRate: 200 }
    const hashOf = (script: readonly string[]) => traceHash(simulateLines(script, busy))
    // The second checkpoint is taken about a thousand events into the run.
    const aroundCheckpoint = simulateLines([], busy).slice(1000, 1060)
    expect(aroundCheckpoint).toHaveLength(60)
    for (const t of new Set(aroundCheckpoint.map((event) => event.t))) {
      const script = [`crash n1 at ${t}us`]
      const simulation = createSimulation(toyRun([]), toyModel, { ...toySettings, ...busy })
      simulation.advance(1_000_000)
      simulation.edit(toyRun(script).interventions, 1_000_000)
      simulation.advance(1_000_000)
      expect(traceHash(simulation.trace), script[0]).toBe(hashOf(script))
    }
  })

  it('applies every intervention of an instant, even if advance stopped there just before an edit', () => {
    const simultaneousCrashes = ['crash n1 at 300ms', 'crash n2 at 300ms', 'crash client at 300ms']
    for (let slice = 1; slice < 8; slice++) {
      const simulation = createSimulation(toyRun(simultaneousCrashes), toyModel, settings)
      simulation.advance(299_999)
      simulation.advance(1_000_000, slice)
      simulation.edit(toyRun([...simultaneousCrashes, 'heal at 900ms']).interventions, 1_000_000)
      simulation.advance(1_000_000)
      expect(eventsOfType(simulation.trace, 'node.crashed').map(({ node }) => node)).toEqual(['n1', 'n2', 'client'])
    }
  })

  it('keeps interventions at time 0 when it is edited before the first advance', () => {
    const simulation = createSimulation(toyRun(['crash n1 at 0s']), toyModel, settings)
    simulation.edit(toyRun(['crash n1 at 0s', 'crash n2 at 5ms']).interventions, 1_000_000)
    simulation.advance(1_000_000)
    expect(eventsOfType(simulation.trace, 'node.crashed').map(({ node }) => node)).toEqual(['n1', 'n2'])
  })

  it('does not depend on the order of lines that start at different times', () => {
    const wide = 'drop 30% on * from 100ms to 900ms'
    const narrow = 'drop 80% on n2--* from 200ms to 800ms'
    const expectedLines = simulateLines([wide, narrow], settings).map(traceLine)
    expect(simulateLines([narrow, wide], settings).map(traceLine)).toEqual(expectedLines)
    const simulation = createSimulation(toyRun([wide, narrow]), toyModel, settings)
    simulation.advance(1_000_000)
    simulation.edit(toyRun([narrow, wide]).interventions, 1_000_000)
    simulation.advance(1_000_000)
    expect(simulation.trace.map(traceLine)).toEqual(expectedLines)
  })

  it('drops a duplicate by id, even if the edit comes after it was sent', () => {
    const before = ['duplicate 100% on n1--n2 from 0s']
    const copy = eventsOfType(simulateLines(before, settings), 'message.duplicated')[3]?.id
    const after = [...before, `drop message ${copy}`]
    const simulation = createSimulation(toyRun(before), toyModel, settings)
    simulation.advance(1_000_000)
    simulation.edit(toyRun(after).interventions, 1_000_000)
    simulation.advance(1_000_000)
    expect(simulation.trace.map(traceLine)).toEqual(simulateLines(after, settings).map(traceLine))
    expect(eventsOfType(simulation.trace, 'message.dropped').map(({ id }) => id)).toEqual([copy])
  })

  it('produces a trace that is a prefix of the trace of the same run with a later end time', () => {
    const short = simulateLines(lines, settings, 400).map(traceLine)
    expect(simulateLines(lines, settings, 1000).map(traceLine).slice(0, short.length)).toEqual(short)
  })
})

it('a simulation that skips checkpoints has the same trace, and can still rewind', () => {
  const run = toyRun(['crash n2 at 220ms', 'restart n2 at 300ms'], 5000)
  const settings = { ...toySettings, intervalMs: 7 }
  const usual = createSimulation(run, toyModel, settings)
  const skipping = createSimulation(run, toyModel, settings, { skipsCheckpoints: true })
  usual.advance(run.until)
  skipping.advance(run.until)
  skipping.rewind(usual.trace.length - 10)
  skipping.advance(run.until)
  expect(skipping.trace).toEqual(usual.trace)
})
