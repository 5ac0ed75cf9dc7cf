// Cross-checks the cache's claims against the periods during which the cache and the database disagreed.
import type { Json } from '../../../src/sim/json.ts'
import { pick } from '../../../src/sim/random.ts'
import type { Settings } from '../../../src/sim/run.ts'
import { US_PER_MS, US_PER_S } from '../../../src/sim/time.ts'
import type { Violation } from '../../../src/sim/violation.ts'
import { type CrossCheck, eventsOf, type FinishedRun, faultPeriods, isFaultFree } from '../naiveCheck.ts'
import { requestsSucceed } from '../requestsSucceed.ts'

interface StalePeriod {
  readonly key: string
  readonly value: Json
  readonly from: number
  to: number
}

/** The periods during which the cache held a value that the database did not have. */
function stalePeriods({ trace, run }: FinishedRun): StalePeriod[] {
  const periods: StalePeriod[] = []
  let rows = new Map<string, Json>()
  let items = new Map<string, Json>()
  for (const event of trace) {
    if (event.type === 'node.crashed' && event.node === 'cache') items = new Map()
    else if (event.type === 'node.context' && event.changes.rows) rows = new Map(Object.entries(event.changes.rows))
    else if (event.type === 'node.context' && event.changes.items) items = new Map(Object.entries(event.changes.items))
    else continue
    const stale = [...items].filter(([key, value]) => value !== (rows.get(key) ?? null))
    const open = periods.filter(({ to }) => to === run.until)
    for (const period of open)
      if (!stale.some(([key, value]) => key === period.key && value === period.value)) period.to = event.t
    for (const [key, value] of stale)
      if (!open.some((period) => key === period.key && value === period.value))
        periods.push({ key, value, from: event.t, to: run.until })
  }
  return periods
}

/** True if the cache was asked to store a value that the database no longer had. */
function receivesOldValue({ trace }: FinishedRun): boolean {
  return trace.some((event, at) => {
    if (event.type !== 'message.delivered' || event.message.type !== 'set') return false
    const shown = eventsOf(trace.slice(0, at), 'node.context').findLast(({ changes }) => changes.rows)
    const rows = new Map(Object.entries(shown?.changes.rows ?? {}))
    return event.message.value !== (rows.get(String(event.message.key)) ?? null)
  })
}

/** A generous bound on a request that waits behind a full queue at the database (ms). */
function slowestMs({ latency, jitter, serviceTime, queue, workers }: Settings): number {
  return (
    100 + 6 * Number(latency) + 24 * Number(jitter) + 3 * Number(serviceTime) * (1 + Number(queue) / Number(workers))
  )
}

const messagesOf = ({ trace }: FinishedRun, ...types: readonly string[]) =>
  eventsOf(trace, 'message.sent').filter(({ message }) => types.includes(message.type))

/** The last values that the cache and the database had shown when the entry became stale. */
function pricesWhenStale({ trace, event }: Violation): string[] {
  const changes = eventsOf(trace.slice(0, (event.evidence[0] ?? 0) + 1), 'node.context').map(({ changes }) => changes)
  const cached = changes.findLast(({ items }) => Object.keys(items ?? {}).length > 0)
  return ['cache', 'db', JSON.stringify([cached?.items, changes.findLast(({ rows }) => rows)?.rows])]
}

export const crossCheck: CrossCheck = {
  derived: {
    'never-stale-for-good': pricesWhenStale,
    'stale-at-most-ttl': pricesWhenStale,
  },
  claims: {
    'never-stale-for-good': (finished) => {
      const { settings, run, trace } = finished
      const periods = stalePeriods(finished)
      if (periods.length === 0) return receivesOldValue(finished) ? 'held' : 'untested'
      const isEventDriven = run.variant === 'eventFed'
      const limit = slowestMs(settings) * US_PER_MS + (isEventDriven ? Number(settings.pollInterval) * US_PER_S : 0)
      // An app never resends a lost delete, so a cut link does not excuse a stale entry.
      const excusingFaults = faultPeriods(finished).filter(
        ({ fault }) => isEventDriven || (fault.kind !== 'cut' && fault.kind !== 'drop'),
      )
      if (
        periods.some(({ from, to }) => to - from > limit && isFaultFree(excusingFaults, to - limit - 5 * US_PER_S, to))
      )
        return 'violated'
      const expiries = eventsOf(trace, 'timer.fired').filter(({ timer }) => timer.startsWith('expires'))
      const isQuick = ({ from, to }: StalePeriod) =>
        to - from <= 6 * Number(settings.latency) * US_PER_MS && !expiries.some(({ t }) => t === to)
      return periods.every(isQuick) ? 'held' : 'borderline'
    },
    'stale-at-most-ttl': (finished) => {
      const { settings, trace } = finished
      const ttl = Number(settings.ttl) * (1 + Number(settings.ttlSpread) / 100) * US_PER_S + US_PER_MS
      const periods = stalePeriods(finished)
      const stores = eventsOf(trace, 'message.delivered').filter(({ message }) => message.type === 'set')
      const lastStore = (key: Json | undefined, t: number) =>
        stores.findLast((store) => store.message.key === key && store.t <= t)?.t ?? 0
      const isCacheStalled = faultPeriods(finished).some(
        ({ fault }) => 'node' in fault && fault.node === 'cache' && fault.kind !== 'crash',
      )
      const served = messagesOf(finished, 'hit', 'wait').flatMap(({ t, message: { key, value } }) => {
        const period = periods.findLast((stale) => stale.key === key && stale.value === value && stale.from <= t)
        return period && settings.oldCopies === true && finished.run.variant === 'leases' ? [{ ...period, to: t }] : []
      })
      const tooLong = [...periods, ...served].filter(({ from, to }) => to - from > ttl)
      if (tooLong.length === 0) return periods.length > 0 ? 'held' : 'untested'
      return !isCacheStalled && tooLong.some(({ key, to }) => to - lastStore(key, to) > ttl) ? 'violated' : 'borderline'
    },
    'one-loader-per-key': (finished) => {
      const { trace } = finished
      const ends = [...eventsOf(trace, 'message.delivered'), ...eventsOf(trace, 'message.dropped')].filter(
        ({ type, message }) =>
          ['row', 'failed'].includes(message.type) || (type === 'message.dropped' && message.type === 'query'),
      )
      const crashes = eventsOf(trace, 'node.crashed')
      const loads = messagesOf(finished, 'query').map(({ t, from, message: { call, key } }) => {
        const own = [
          ...ends.filter(({ message }) => message.call === call),
          ...crashes.filter(({ node }) => node === from || node === 'db'),
        ]
        return { key, from: t, to: Math.min(...own.map((end) => end.t).filter((end) => end >= t)) }
      })
      const gaps = loads.flatMap((load, index) => {
        const previous = loads.slice(0, index).findLast(({ key }) => key === load.key)
        return previous ? [load.from - previous.to] : []
      })
      if (gaps.some((gap) => gap < 0)) return 'violated'
      if (gaps.includes(0)) return 'borderline'
      return loads.length > 0 ? 'held' : 'untested'
    },
    'requests-succeed': (finished) =>
      requestsSucceed(finished, {
        graceMs: slowestMs(finished.settings) + 5000,
        withinMs: 2 * slowestMs(finished.settings) + Number(finished.settings.leaseTime),
      }),
  },
  typedRequest: (random) => {
    const key = pick(random, ['price', 'price', 'price2', 'unknown', 'constructor'])
    const request = pick(random, [
      `get key=${key}`,
      'get key=__proto__',
      `put ${key}=${pick(random, [random.int(11, 99), 'free'])}`,
      `invalidate key=${pick(random, [key, 'price*'])}`,
    ])
    return `ask client ${request} by=${pick(random, ['app1', 'app2'])}`
  },
}
