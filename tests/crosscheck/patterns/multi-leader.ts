import type { MultiLeaderSettings } from '../../../src/patterns/multi-leader/parameters.ts'
import { CLIENTS, citiesOf } from '../../../src/patterns/multi-leader/protocol/cities.ts'
import {
  type ConflictResolution,
  EMPTY,
  type Product,
  visibleVersions,
} from '../../../src/patterns/multi-leader/protocol/product.ts'
import type { Json } from '../../../src/sim/json.ts'
import { pick } from '../../../src/sim/random.ts'
import { type CrossCheck, clientCalls, eventsOf, type FinishedRun, faultPeriods, isFaultFree } from '../naiveCheck.ts'

/** What a city displays at `t`, without its private fields. */
function displayed({ trace }: FinishedRun, city: string, t: number): Record<string, Json> {
  let fields: Record<string, Json> = {}
  for (const event of trace) {
    if (event.t > t) break
    if (event.type === 'node.restarted' && event.node === city) fields = {}
    if (event.type === 'node.context' && event.node === city) Object.assign(fields, event.changes)
  }
  const { forgotten: _f, choices: _c, writtenAt: _w, rows: _r, ...readable } = fields
  return Object.fromEntries(
    Object.entries(readable)
      .filter(([, value]) => JSON.stringify(value) !== '[null]')
      .sort(),
  )
}

/** Each state that a city synced to its disk, with the previous one and the update that it announced, if any. */
function syncs({ trace }: FinishedRun) {
  const buffered = new Map<string, Product>()
  const current = new Map<string, Product>()
  return trace.flatMap((event, index) => {
    if (event.type === 'disk.written') buffered.set(event.node, (event.value as { product: Product }).product)
    if (event.type !== 'disk.synced') return []
    const before = current.get(event.node) ?? EMPTY
    const after = buffered.get(event.node) as Product
    current.set(event.node, after)
    const next = trace
      .slice(index + 1, index + 12)
      .find(({ type }) => type === 'disk.written' || type === 'disk.synced')
    const sent = eventsOf(trace.slice(index + 1, next ? trace.indexOf(next, index + 1) : index + 12), 'message.sent')
    const change = sent.find(
      ({ from, t, message }) => from === event.node && t === event.t && message.type === 'change',
    )
    return [{ city: event.node, t: event.t, before, after, update: change?.message.product as Product | undefined }]
  })
}

export const crossCheck: CrossCheck = {
  claims: {
    converges: (finished) => {
      const { run, settings, trace } = finished
      const changes = eventsOf(trace, 'disk.synced').map(({ t }) => t)
      if (changes.length === 0) return 'untested'
      const boundUs =
        1000 * (Number(settings.compareInterval) + Number(settings.latency) + 4 * Number(settings.jitter) + 50)
      const faults = faultPeriods(finished)
      const differsAt = (t: number) =>
        new Set(citiesOf(settings as MultiLeaderSettings).map((city) => JSON.stringify(displayed(finished, city, t))))
          .size > 1
      const quietFrom = [...changes, ...faults.map(({ to }) => to)]
      const isQuiet = (from: number, to: number) => to <= run.until && !changes.some((t) => from < t && t <= to)
      const isLate = (from: number, margin: number) =>
        isQuiet(from, from + boundUs + margin) && differsAt(from + boundUs + margin)
      const marginUs = faults.some(({ fault }) => /delay|reorder|slow/i.test(fault.kind)) ? 3_000_000 : 1000
      if (quietFrom.some((from) => isFaultFree(faults, from + 1, from + boundUs + marginUs) && isLate(from, marginUs)))
        return 'violated'
      const certain = faults.filter(({ fault }) => !/client|traffic|skew|keep|fail/.test(JSON.stringify(fault)))
      return quietFrom.some((from) => isFaultFree(certain, from + 1, from + boundUs - 1) && isLate(from, -1))
        ? 'borderline'
        : 'held'
    },

    'no-update-silently-lost': (finished) => {
      const { run, settings, trace } = finished
      const all = syncs(finished)
      if (all.length === 0) return 'untested'
      const shows = (product: Product, key: string, op: number) =>
        visibleVersions(product.values[key] ?? [], settings.conflict as ConflictResolution).some(
          (version) => version.op === op,
        )
      const hasLostDisk = trace.some(({ type }) => type === 'disk.lost' || type === 'disk.corrupted')
      const deliveries = eventsOf(trace, 'message.delivered').filter(({ message }) => message.product)
      let isDoubtful = hasLostDisk
      for (const write of all)
        for (const [key, [version]] of Object.entries(write.update?.values ?? {})) {
          const op = version?.op as number
          const overwrite = all.find(({ before, update }) => update?.values[key] && shows(before, key, op))
          const hidden = all.filter(
            ({ t, after }) => t >= write.t && t < (overwrite?.t ?? run.until + 1) && !shows(after, key, op),
          )
          if (hidden.some((one) => one === write || (!hasLostDisk && shows(one.before, key, op)))) return 'violated'
          // A city that received the value and then stored a state without it may only have had it in its inbox.
          isDoubtful ||= hidden.some(({ city, t }) =>
            deliveries.some(
              ({ to, t: at, message }) =>
                to === city && at < t && (message.product as Product).values[key]?.some((one) => one.op === op),
            ),
          )
        }
      // Once everything has settled, the counter must equal the likes that clients were told are saved.
      const calls = clientCalls(trace).filter(({ operation }) => /like$/.test(operation.type))
      const lastFault = Math.max(0, ...faultPeriods(finished).map(({ to }) => to))
      const settledAt =
        run.until -
        3000 * (Number(settings.compareInterval) + Number(settings.latency) + 4 * Number(settings.jitter)) -
        100_000
      if (Number(settings.compareInterval) > 0 && lastFault < settledAt) {
        const certain = calls.filter(
          ({ operation, outcome, end }) => operation.type === 'like' && outcome === 'ok' && end < settledAt,
        )
        const least = certain.length - calls.filter(({ operation }) => operation.type === 'unlike').length
        if (Number(displayed(finished, 'lyon', run.until).likes) < least) return 'violated'
      }
      return isDoubtful ? 'borderline' : 'held'
    },
  },
  derived: {
    // Each site that shows something else than another, and its total of likes.
    converges: ({ nodes, settings }) => {
      const sites = citiesOf(settings as MultiLeaderSettings).map((city) => ({ city, shown: nodes()[city]?.context }))
      const differing = sites.filter(({ shown }) =>
        sites.some((other) => JSON.stringify(other.shown) !== JSON.stringify(shown)),
      )
      return differing.flatMap(({ city, shown }) => [city, Number(shown?.likes)])
    },
  },
  typedRequest: (random, settings) => {
    const writes = [`put name=${pick(random, ['Red', 'Blue', 7])}`, 'put size=42', 'delete key=name', 'get key=name']
    const request = pick(random, [...writes, 'like', 'unlike', 'tag value=constructor', 'untag value=constructor'])
    return `ask ${pick(random, CLIENTS.slice(0, Number(settings.cities)))} ${request}`
  },
}
