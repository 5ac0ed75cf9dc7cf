// Naive checks of the claims of the blank page's `distributed-lock` workload.
import {
  clientCalls,
  eventsOf,
  type FinishedRun,
  faultPeriods,
  isFaultFree,
  type NaiveCheck,
  verdictOver,
} from './naiveCheck.ts'

const WAIT_US = 5_000_000
const STEP_US = 5000
const MARGIN_US = 200_000

/** The faults whose effects can outlast them, and by how much at most. */
const LINGERING = ['delay', 'reorder', 'slow', 'diskSlow']
const LINGERING_US = 4_000_000

const firstFrom = (from: number, events: readonly { t: number }[]) =>
  Math.min(...events.map(({ t }) => t).filter((t) => t >= from))

const crashesOf = ({ trace }: FinishedRun, client: string) =>
  eventsOf(trace, 'node.crashed').filter(({ node }) => node === client)

function listHolds(finished: FinishedRun) {
  const grants = clientCalls(finished.trace).filter(({ outcome }) => outcome === 'ok')
  return grants.map(({ client, end: from }) => {
    const sent = eventsOf(finished.trace, 'message.sent').filter((event) => event.from === client)
    const request = sent.findLast(({ t }) => t <= from)?.message.id
    const releases = sent.filter(({ message }) => message.type === 'release')
    return {
      askedAt: Number(sent.find(({ message }) => message.id === request)?.t),
      from,
      to: firstFrom(from, [...releases, ...crashesOf(finished, client)]),
    }
  })
}

function checkOverlaps(since: 'from' | 'askedAt'): NaiveCheck {
  return (finished) => {
    const holds = listHolds(finished)
    return verdictOver(holds, (second) =>
      holds.some((first) => first !== second && first.from <= second[since] && second.from < first.to),
    )
  }
}

/** Steps through the wait of every request with a stopwatch, which a hold stops and a fault resets. */
function longestWaitUs(finished: FinishedRun, lingeringUs: number): number {
  const { trace, run } = finished
  const holds = listHolds(finished)
  const faults = faultPeriods(finished)
    .filter(({ fault }) => fault.kind !== 'traffic' && fault.kind !== 'skew')
    .map((period) => (LINGERING.includes(period.fault.kind) ? { ...period, to: period.to + lingeringUs } : period))
  let longest = 0
  for (const { from, message, t: sentAt } of eventsOf(trace, 'message.sent').filter((e) => e.from.startsWith('c'))) {
    const replies = eventsOf(trace, 'message.delivered').filter((e) => e.to === from && e.message.id === message.id)
    const end = Math.min(run.until, firstFrom(sentAt, [...replies, ...crashesOf(finished, from)]))
    for (let t = sentAt, waited = 0; t < end; t += STEP_US) {
      if (!isFaultFree(faults, t, t + STEP_US)) waited = 0
      else if (!holds.some((hold) => hold.from <= t && t < hold.to)) waited += STEP_US
      longest = Math.max(longest, waited)
    }
  }
  return longest
}

export const lockChecks: Readonly<Record<string, NaiveCheck>> = {
  'lock-exclusive': checkOverlaps('from'),
  'lock-respected': checkOverlaps('askedAt'),
  'lock-answered': (finished) => {
    if (longestWaitUs(finished, 0) < WAIT_US - MARGIN_US) return 'held'
    return longestWaitUs(finished, LINGERING_US) > WAIT_US + MARGIN_US ? 'violated' : 'borderline'
  },
}
