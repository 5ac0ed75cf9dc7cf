import { pick } from '../../../src/sim/random.ts'
import { US_PER_MS } from '../../../src/sim/time.ts'
import type { TraceEvent } from '../../../src/sim/trace.ts'
import { orderedCalls } from '../linearizability.ts'
import { type CrossCheck, faultPeriods, isFaultFree, type NaiveCheck, type NaiveVerdict } from '../naiveCheck.ts'

type Versions = Record<string, { clock: number; op: number }>

/** Versions are ranks: a greater one is newer. `start` and `end` are positions in the trace. */
interface Transaction {
  readonly id: number
  readonly client: string
  readonly start: number
  readonly end: number
  readonly reads: Record<string, number>
  readonly writes: Record<string, number>
}

const INITIAL = -1
const CLOCK = 1_000_000

const ranked = (versions: Versions) =>
  Object.fromEntries(Object.entries(versions).map(([key, { clock, op }]) => [key, clock * CLOCK + op]))

/** The successful operations, and the unanswered ones whose write has been read. */
function transactionsOf(trace: readonly TraceEvent[]): Transaction[] {
  const calls = orderedCalls(trace)
  const answered = calls.flatMap(({ outcome, value, ...call }) => {
    const result = value as { reads: Versions; writes: Versions }
    return outcome === 'ok' ? [{ ...call, reads: ranked(result.reads), writes: ranked(result.writes) }] : []
  })
  const versionsRead = answered.flatMap(({ reads }) => Object.entries(reads)).filter(([, rank]) => rank !== INITIAL)
  const revealed = calls.flatMap((call) => {
    const writes = versionsRead.filter(([, rank]) => call.outcome !== 'ok' && rank % CLOCK === call.id)
    if (writes.length === 0) return []
    return [{ ...call, end: Number.POSITIVE_INFINITY, reads: {}, writes: Object.fromEntries(writes) }]
  })
  return [...answered, ...revealed]
}

const isOlder = (a: Record<string, number>, b: Record<string, number>) =>
  Object.entries(a).some(([key, rank]) => rank < (b[key] ?? INITIAL))

function over(isViolated: (all: readonly Transaction[]) => boolean): NaiveCheck {
  return ({ trace }) => {
    const all = transactionsOf(trace)
    if (isViolated(all)) return 'violated'
    return all.length > 1 && all.some(({ writes }) => Object.keys(writes).length > 0) ? 'held' : 'untested'
  }
}

const linearizable = over((all) =>
  all.some((a) =>
    all.some(
      (b) => a.end < b.start && [b.reads, b.writes].some((own) => isOlder(own, a.reads) || isOlder(own, a.writes)),
    ),
  ),
)

const causal = over((all) => {
  const influences = (a: Transaction, b: Transaction) =>
    (a.client === b.client && a.end < b.start) || Object.entries(a.writes).some(([key, rank]) => b.reads[key] === rank)
  const influenced = new Map(all.map((a) => [a, all.filter((b) => influences(a, b))]))
  return all.some((write) => {
    const future = new Set([write])
    for (const one of future) for (const next of influenced.get(one) ?? []) future.add(next)
    future.delete(write)
    return [...future].some(({ reads, writes }) => isOlder(reads, write.writes) || isOlder(writes, write.writes))
  })
})

/** Replays the transactions on one copy, as long as some step is possible. With `isAtomic`, each commits as it starts. */
function getsStuck(all: readonly Transaction[], isAtomic: boolean): boolean {
  const store: Record<string, number> = { x: INITIAL, y: INITIAL }
  const unstarted = new Set(all)
  const uncommitted = new Set(all)
  const canStart = (one: Transaction) =>
    Object.entries(one.reads).every(([key, rank]) => store[key] === rank) &&
    ![...uncommitted].some((other) => isOlder(other.writes, one.writes))
  const canCommit = (one: Transaction) =>
    ![...unstarted].some((other) => other !== one && isOlder(other.reads, one.writes))
  for (let steps = -1; steps !== unstarted.size + uncommitted.size;) {
    steps = unstarted.size + uncommitted.size
    for (const one of uncommitted) {
      if (unstarted.has(one) && canStart(one) && (!isAtomic || canCommit(one))) unstarted.delete(one)
      if (unstarted.has(one) || !canCommit(one)) continue
      Object.assign(store, one.writes)
      uncommitted.delete(one)
    }
  }
  return uncommitted.size > 0
}

const eventual: NaiveCheck = (finished): NaiveVerdict => {
  const { trace, settings } = finished
  const timeOf = (position: number) => trace[position]?.t ?? Number.POSITIVE_INFINITY
  const boundUs = (Number(settings.syncInterval) + 2 * Number(settings.latency)) * US_PER_MS
  const marginUs = (2 * Number(settings.jitter) + 2) * US_PER_MS
  const all = transactionsOf(trace)
  const pairs = all.flatMap((known) =>
    all.filter((read) => timeOf(known.end) + boundUs <= timeOf(read.start)).map((read) => ({ known, read })),
  )
  if (pairs.length === 0) return 'untested'
  const stale = pairs.filter(({ known, read }) => isOlder(read.reads, known.writes) || isOlder(read.reads, known.reads))
  const faults = faultPeriods(finished).filter(({ fault }) => fault.kind !== 'skew')
  const holdsUp = faults.some(({ fault }) =>
    ['delay', 'delayMessage', 'reorder', 'slow', 'diskSlow'].includes(fault.kind),
  )
  const isCalm = (read: Transaction, extraUs: number) =>
    isFaultFree(faults, timeOf(read.start) - boundUs - extraUs, timeOf(read.end))
  const isCertain = ({ known, read }: (typeof pairs)[number]) =>
    timeOf(known.end) + boundUs + marginUs <= timeOf(read.start) && isCalm(read, marginUs + (holdsUp ? 10_000_000 : 0))
  if (stale.some(isCertain)) return 'violated'
  return stale.some(({ read }) => isCalm(read, 0)) ? 'borderline' : 'held'
}

export const crossCheck: CrossCheck = {
  claims: {
    linearizable,
    causal,
    eventual,
    snapshotIsolation: over((all) => getsStuck(all, false)),
    serializable: over((all) => getsStuck(all, true)),
  },
  typedRequest: (random) => {
    const key = pick(random, ['x', 'y', 'x', 'y', 'constructor'])
    const writes = [`put ${key}=7`, `put ${key}=red`, `delete key=${key}`, `deposit ${key}=10`, `withdraw ${key}=5`]
    const request = pick(random, [...writes, 'get', `get key=${key}`, 'get key=__proto__'])
    return `ask ${pick(random, ['ann', 'ben', 'cleo', 'dan'])} ${request}`
  },
}
