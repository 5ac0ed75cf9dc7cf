// Cross-checks the CQRS claims against the store's replies and the event ranges that each projection reports. The
// monitors do not read those ranges.
import { pick } from '../../../src/sim/random.ts'
import { US_PER_S } from '../../../src/sim/time.ts'
import { type CrossCheck, eventsOf, type FinishedRun, faultPeriods, isFaultFree, verdictOver } from '../naiveCheck.ts'

type Totals = Readonly<Record<'at' | 'orders' | 'pieces', number>>
type Stored = Totals & { readonly seen?: number; readonly call: number }

/** The store's writes that were followed by a sync, and not by a crash. */
function durableWrites({ trace }: FinishedRun) {
  const onStore = trace.filter((event) => 'node' in event && event.node === 'store')
  return onStore.flatMap((event, index) => {
    if (event.type !== 'disk.written') return []
    const end = onStore.slice(index).find(({ type }) => type === 'disk.synced' || type === 'node.crashed')
    return end?.type === 'disk.synced' ? [{ t: end.t, key: event.key, value: event.value as Stored }] : []
  })
}

function appendsOf(finished: FinishedRun) {
  const changes = durableWrites(finished).filter(({ value }) => value.seen !== undefined)
  // A correction that overwrites the first event keeps its call and adds ten items. A corrupt event has call 0.
  return changes.filter(({ key, value }, index) => {
    const old = changes.slice(0, index).findLast((earlier) => earlier.key === '1')?.value
    return (
      key !== '1' ||
      !old ||
      !((value.call === old.call && value.pieces === old.pieces + 10) || (value.call === 0 && value.orders === 0))
    )
  })
}

/** For each change to a projection, the versions that it has applied so far, including duplicates. */
function countsOf({ trace }: FinishedRun) {
  return eventsOf(trace, 'node.context').flatMap(({ t, node, changes }) => {
    const ranges = changes.counted as [number, number][] | undefined
    const versions = ranges?.flatMap(([from, to]) => Array.from({ length: to - from + 1 }, (_, step) => from + step))
    return versions ? [{ t, node, versions }] : []
  })
}

const hasLostStore = ({ run }: FinishedRun) =>
  run.interventions.some(
    (fault) => (fault.kind === 'diskLose' || fault.kind === 'diskCorrupt') && fault.node === 'store',
  )

export const crossCheck: CrossCheck = {
  derived: {
    // Before its first write, the store is at version 0.
    'no-lost-update': ({ evidence }) => (evidence[0]?.type === 'disk.written' ? [] : [0]),
    'state-equals-replay': (violation) => {
      const end = violation.evidence[1]
      const stream =
        end?.type === 'message.sent' ? (end.message as unknown as { base: Totals; events: Totals[] }) : undefined
      const durable = eventsOf(violation.trace, 'disk.written').filter(({ node }) => node === 'store')
      const written = (key: string) => durable.findLast((write) => write.key === key)?.value as Totals | undefined
      const parts = stream ? [stream.base, ...stream.events] : [written('snapshot')]
      const version = (parts[0]?.at ?? 0) + parts.length - 1
      const events = Array.from({ length: version }, (_, index) => written(String(index + 1)))
      const sums = (of: typeof parts) =>
        (['orders', 'pieces'] as const).map((field) => of.reduce((sum, one) => sum + (one?.[field] ?? 0), 0))
      return [version, ...sums(parts), ...sums(events)]
    },
    // The first event of each batch that starts within an earlier one.
    'projection-counts-once': ({ all }) =>
      all('message.delivered')
        .filter(({ message }) => message.type === 'apply')
        .map(({ to, message }) => ({ to, first: Number(message.call) + 1, size: (message.events as unknown[]).length }))
        .filter(({ to, first }, index, batches) =>
          batches.slice(0, index).some((one) => one.to === to && one.first <= first && first < one.first + one.size),
        )
        .map(({ first }) => first),
    // Each projection, with the first event that is in none of its ranges.
    'projection-catches-up': ({ nodes }) =>
      Object.values(nodes()).flatMap(({ id, context }) => {
        const ranges = context.counted as [number, number][] | undefined
        if (!ranges) return []
        let next = 1
        while (ranges.some(([from, to]) => from <= next && next <= to)) next += 1
        return [id, next]
      }),
  },
  claims: {
    'no-lost-update': (finished) => {
      const appends = appendsOf(finished)
      if (appends.some(({ value }, index) => value.seen !== index)) return 'violated'
      return eventsOf(finished.trace, 'message.sent').some(({ message }) => message.type === 'conflict')
        ? 'held'
        : 'untested'
    },
    'state-equals-replay': (finished) => {
      const writes = durableWrites(finished)
      const isWrong = (t: number, state: Totals) => {
        const latest = new Map(writes.filter((write) => write.t <= t).map(({ key, value }) => [key, value]))
        const events = Array.from({ length: state.at }, (_, index) => latest.get(String(index + 1)))
        const sum = (field: keyof Totals) => events.reduce((total, event) => total + (event?.[field] ?? 0), 0)
        return sum('orders') !== state.orders || sum('pieces') !== state.pieces
      }
      const loads = eventsOf(finished.trace, 'message.sent').flatMap(({ t, message }) => {
        if (message.type !== 'stream') return []
        const { base, events } = message as unknown as { base: Totals; events: Totals[] }
        const sum = (field: keyof Totals) => events.reduce((total, event) => total + event[field], base[field])
        return [{ t, state: { at: base.at + events.length, orders: sum('orders'), pieces: sum('pieces') } }]
      })
      if (loads.some(({ t, state }) => isWrong(t, state))) return 'violated'
      const snapshots = writes.flatMap(({ t }) => {
        const snapshot = writes.findLast((write) => write.key === 'snapshot' && write.t <= t)
        return snapshot ? [{ t, state: snapshot.value }] : []
      })
      const verdict = verdictOver(snapshots, ({ t, state }) => isWrong(t, state))
      return verdict === 'violated' && hasLostStore(finished) ? 'borderline' : verdict
    },
    'projection-counts-once': (finished) => {
      const counts = countsOf(finished).filter(({ versions }) => versions.length > 0)
      const verdict = verdictOver(counts, ({ versions }) => new Set(versions).size < versions.length)
      // After the store has lost events, one version can stand for two different events.
      if (verdict === 'violated') return hasLostStore(finished) ? 'borderline' : verdict
      // A read model that is being rebuilt does not report its ranges.
      const isRebuilt = finished.run.interventions.some(
        (command) => command.kind === 'do' && command.action === 'rebuild',
      )
      return isRebuilt && finished.settings.placeWithCount !== true ? 'borderline' : verdict
    },
    'projection-catches-up': (finished) => {
      const appends = appendsOf(finished)
      const counts = countsOf(finished)
      const { until } = finished.run
      if (appends.length === 0) return 'untested'
      if (hasLostStore(finished)) return 'borderline'
      const faults = faultPeriods(finished).filter(({ fault }) => fault.kind !== 'do')
      // Each period during which a projection lacked the same next event, although the store had it.
      const waits = counts.flatMap(({ t, node, versions }, index) => {
        const missingIn = (counted: readonly number[]) => {
          const all = new Set(counted)
          return appends.findIndex((_, position) => !all.has(position + 1))
        }
        const missing = missingIn(versions)
        const progress = counts
          .slice(index)
          .find((later) => later.node === node && missingIn(later.versions) !== missing)
        return missing < 0 ? [] : [{ from: Math.max(t, appends[missing]?.t ?? 0), to: progress?.t ?? until }]
      })
      const { latency, jitter, serviceTime, countTime } = finished.settings
      const slowMs = 12 * Number(latency) + 48 * Number(jitter) + 90 * (Number(serviceTime) + Number(countTime))
      const limitUs = 4 * US_PER_S + 1000 * slowMs
      const isStuck = ({ from, to }: (typeof waits)[number]) =>
        to - from > limitUs && isFaultFree(faults, to - limitUs - 3 * US_PER_S, to)
      if (waits.some(isStuck)) return 'violated'
      return waits.some(({ from, to }) => to - from > 3 * US_PER_S) ? 'borderline' : 'held'
    },
  },
  typedRequest: (random, _, variant) => {
    const pieces = pick(random, [1, 2, 10, 600])
    const request = pick(random, [
      `order pieces=${pieces}`,
      'order',
      `return pieces=${pieces}`,
      'get',
      `get upTo=${pieces}`,
    ])
    const action = pick(random, [
      'do store correct',
      `do ${variant === 'eventSourcing' ? 'broker' : 'projector'} rebuild`,
    ])
    return random.chance(20) ? action : `ask client ${request}`
  },
}
