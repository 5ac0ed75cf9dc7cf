import { pick } from '../../../src/sim/random.ts'
import type { TraceEvent } from '../../../src/sim/trace.ts'
import { type CrossCheck, clientCalls, eventsOf, faultPeriods, verdictOver } from '../naiveCheck.ts'

const MEMBERS = [1, 8, 14, 21, 32, 38, 42, 48, 51, 56].map((identifier) => `n${identifier}`)
const REPAIR_US = 5_000_000

/** The faults that can lose, repeat or delay a message. */
const DISRUPTIVE = ['pause', 'slow', 'partition', 'cut', 'drop', 'duplicate', 'delay', 'reorder', 'drift']

function membershipChanges(trace: readonly TraceEvent[]) {
  const arrivals = [...eventsOf(trace, 'node.joined'), ...eventsOf(trace, 'node.restarted')]
  const departures = [...eventsOf(trace, 'node.crashed'), ...eventsOf(trace, 'node.away').filter(({ t }) => t > 0)]
  return [...arrivals, ...departures]
    .sort((a, b) => trace.indexOf(a) - trace.indexOf(b))
    .map(({ t, node, type }) => ({ t, node, isUp: type === 'node.joined' || type === 'node.restarted' }))
}

function liveAt(changes: ReturnType<typeof membershipChanges>, at: number): string[] {
  return [...MEMBERS, 'n26', 'n28'].filter(
    (node) => changes.findLast((change) => change.node === node && change.t <= at)?.isUp ?? MEMBERS.includes(node),
  )
}

/** Walks clockwise from the key, one identifier at a time. */
function firstLiveFrom(key: number, live: readonly string[]): string | undefined {
  return Array.from({ length: 64 }, (_, step) => `n${(key + step) % 64}`).find((node) => live.includes(node))
}

/** Every change of a node's successor. A node that crashes or leaves forgets its successor. */
function successorChanges(trace: readonly TraceEvent[]) {
  return trace.flatMap((event): { t: number; from: string; to: unknown }[] => {
    if (event.type === 'node.crashed' || event.type === 'node.away') return [{ t: event.t, from: event.node, to: null }]
    const hasChanged = event.type === 'node.context' && 'successor' in event.changes
    return hasChanged ? [{ t: event.t, from: event.node, to: event.changes.successor }] : []
  })
}

export const crossCheck: CrossCheck = {
  derived: {
    'lookup-correct': ({ trace, cited, event }) =>
      cited('operation.invoked').map(
        ({ operation }) => firstLiveFrom(Number(operation.key), liveAt(membershipChanges(trace), event.t)) ?? '',
      ),
    'ring-converges': ({ trace, evidence: [change], event }) => {
      const node = change && 'node' in change ? String(change.node) : ''
      const next = firstLiveFrom(Number(node.slice(1)) + 1, liveAt(membershipChanges(trace), event.t))
      return [REPAIR_US / 1000, next ?? '']
    },
  },
  typedRequest: (random) => `ask ${pick(random, MEMBERS)} lookup key=${pick(random, [0, 1, 8, 24, 26, 54, 63])}`,
  claims: {
    'lookup-correct': ({ trace }) => {
      const changes = membershipChanges(trace)
      const settled = clientCalls(trace).filter(
        ({ outcome, start, end }) => outcome === 'ok' && changes.every(({ t }) => t <= start - REPAIR_US || t > end),
      )
      return verdictOver(
        settled,
        ({ operation, value, end }) =>
          (value as { owner: string }).owner !== firstLiveFrom(Number(operation.key), liveAt(changes, end)),
      )
    },
    'ring-converges': (finished) => {
      const { run, trace } = finished
      const changes = membershipChanges(trace)
      const disruptions = faultPeriods(finished).filter(({ fault }) => DISRUPTIVE.includes(fault.kind))
      const instants = [
        ...changes.map(({ t }) => t),
        ...run.interventions.flatMap((one) => (one.kind === 'heal' ? [one.at] : [])),
      ]
      const faults = [{ from: 0, to: 0 }, ...disruptions, ...instants.map((t) => ({ from: t, to: t }))]
      const pointers = successorChanges(trace)
      const isBrokenAfter = (waitUs: number) =>
        faults.some((fault) => {
          const calmFrom = fault.to
          const live = liveAt(changes, calmFrom)
          const calmUntil = Math.min(run.until + 1, ...faults.filter(({ to }) => to > calmFrom).map(({ from }) => from))
          const isRingAt = (at: number) =>
            live.every((node) => {
              const latest = pointers.findLast(({ from, t }) => from === node && t <= at)
              return latest?.to === firstLiveFrom(Number(node.slice(1)) + 1, live)
            })
          const deadline = calmFrom + waitUs
          return [deadline, ...pointers.map(({ t }) => t)].some(
            (at) => at >= deadline && at < calmUntil && !isRingAt(at),
          )
        })
      // Messages that a fault has delayed can still be in flight for a few seconds after it ends.
      const lingers = disruptions.some(({ fault }) => ['delay', 'reorder', 'slow'].includes(fault.kind))
      if (isBrokenAfter(REPAIR_US + (lingers ? 4_000_000 : 1000))) return 'violated'
      return isBrokenAfter(REPAIR_US) ? 'borderline' : 'held'
    },
  },
}
