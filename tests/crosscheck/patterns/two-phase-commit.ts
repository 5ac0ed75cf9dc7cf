import type { ParticipantRecord } from '../../../src/patterns/two-phase-commit/protocol/participant.ts'
import type { Json } from '../../../src/sim/json.ts'
import { pick } from '../../../src/sim/random.ts'
import { type CrossCheck, clientCalls, eventsOf, type FinishedRun, faultPeriods, isFaultFree } from '../naiveCheck.ts'

interface Write {
  readonly node: string
  readonly t: number
  readonly key: string
  readonly value: Json
  /** When a crash undid it because it had not been forced (µs). */
  readonly undoneAt: number
  /** When its node first had to do without it, because its disk was damaged (µs). */
  readonly lostAt: number
}

const NEVER = Number.POSITIVE_INFINITY

function participantWrites({ trace }: Pick<FinishedRun, 'trace'>): Write[] {
  const events = trace.filter(
    (event) => event.type.startsWith('disk.') || /^node\.(crashed|restarted)/.test(event.type),
  )
  return events.flatMap((write, index) => {
    if (write.type !== 'disk.written' || write.node === 'coordinator') return []
    const { node, t, key, value } = write
    const later = events.slice(index + 1).filter((event) => 'node' in event && event.node === node)
    const end = later.find(({ type }) => type === 'disk.synced' || type === 'node.crashed')
    if (end?.type !== 'disk.synced') return [{ node, t, key, value, undoneAt: end?.t ?? NEVER, lostAt: NEVER }]
    let isDamaged = false
    let isDown = false
    let isOverwritten = false
    let lostAt = NEVER
    for (const event of later.slice(later.indexOf(end) + 1)) {
      if (event.type === 'disk.synced' && event.keys.includes(key)) isOverwritten = true
      if (event.type === 'disk.lost' || event.type === 'disk.corrupted') isDamaged ||= event.keys.includes(key)
      if (event.type === 'node.crashed' || event.type === 'node.restarted') isDown = event.type === 'node.crashed'
      if (isDamaged && isDown && !isOverwritten) lostAt = Math.min(lostAt, event.t)
      if (isOverwritten) break
    }
    return [{ node, t, key, value, undoneAt: NEVER, lostAt }]
  })
}

const records = (writes: readonly Write[]) =>
  writes.flatMap((write) =>
    write.key.startsWith('log') ? [{ ...write, ...(write.value as unknown as ParticipantRecord) }] : [],
  )

/** The money created, or lost if negative, at this time (µs). */
function surplusAt(writes: readonly Write[], now: number): number {
  const log = records(writes)
  const balances = writes.filter(({ key }) => !key.startsWith('log'))
  const counts = ({ t, undoneAt }: Write) => t <= now && now < undoneAt
  const accounts = new Map(balances.filter(counts).map((one) => [one.key, one]))
  const latest = [...new Map(log.filter(counts).map((one) => [`${one.node} ${one.tx}`, one])).values()]
  const committed = new Set(latest.filter(({ record }) => record === 'committed').map(({ tx }) => tx))
  const owed = latest.filter(({ record, tx, lostAt }) => record === 'prepared' && now < lostAt && committed.has(tx))
  const changes = [
    ...[...accounts.values()].map(({ value, lostAt }) => (now < lostAt ? Number(value) - 1000 : 0)),
    ...owed.flatMap(({ work = [] }) => work.map(([, amount]) => amount)),
  ]
  return changes.reduce((sum, change) => sum + change, 0)
}

export const crossCheck: CrossCheck = {
  claims: {
    atomic: (finished) => {
      const all = records(participantWrites(finished))
      const commits = eventsOf(finished.trace, 'message.sent').filter(({ message }) => message.outcome === 'committed')
      for (const { id, outcome } of clientCalls(finished.trace)) {
        const transactions = new Set(
          commits.filter(({ message }) => message.op === id).map(({ message }) => message.tx),
        )
        if (transactions.size > (outcome === 'fail' ? 0 : 1)) return 'violated'
      }
      let isTested = false
      for (const tx of new Set(all.map((record) => record.tx))) {
        const own = all.filter((record) => record.tx === tx)
        const committedAt = Math.min(
          ...own.filter(({ record }) => record === 'committed').map(({ t }) => t),
          ...commits.filter(({ message }) => message.tx === tx).map(({ t }) => t),
        )
        const isAborted = own.some(({ record, undoneAt }) => record === 'aborted' && undoneAt >= committedAt)
        const isForgotten = own.some(({ record, lostAt }) => record === 'prepared' && lostAt < NEVER)
        if (committedAt < NEVER && (isAborted || isForgotten)) return 'violated'
        const decisions = own.filter(({ record }) => record !== 'prepared')
        const isReopened = (one: (typeof own)[number]) =>
          own.some(({ node, t, record }) => node === one.node && record !== one.record && one.t < t && t < one.undoneAt)
        if (decisions.some(isReopened)) return 'violated'
        isTested ||= new Set(own.map(({ node }) => node)).size > 1 && decisions.length > 0
      }
      return isTested ? 'held' : 'untested'
    },

    'money-conserved': (finished) => {
      const writes = participantWrites(finished)
      if (writes.every(({ key }) => key.startsWith('log'))) return 'untested'
      const moments = writes.flatMap(({ t, undoneAt, lostAt }) => [t, undoneAt, lostAt]).filter((t) => t < NEVER)
      const isWrongAt = (now: number) => surplusAt(writes, now) !== 0
      return [...new Set(moments)].some(isWrongAt) ? 'violated' : 'held'
    },

    decides: (finished) => {
      const { run, settings } = finished
      const log = records(participantWrites(finished))
      const promises = log.filter(({ record }) => record === 'prepared')
      if (promises.length === 0) return 'untested'
      const ms = (id: string) => Number(settings[id])
      const timeouts = ms('voteTimeout') + 2 * ms('decisionTimeout') + ms('ackTimeout')
      const boundUs = 1000 * (timeouts + 6 * (ms('latency') + 4 * ms('jitter')) + 2000)
      // A crashed node is waited for during five seconds only.
      const faults = faultPeriods(finished).map((one) =>
        one.fault.kind === 'crash' && one.to === NEVER ? { ...one, to: one.from + 5_000_000 } : one,
      )
      let verdict: 'held' | 'borderline' = 'held'
      for (const promise of promises) {
        const decision = log.find(
          ({ node, tx, t, record, undoneAt }) =>
            node === promise.node && tx === promise.tx && t >= promise.t && record !== 'prepared' && undoneAt === NEVER,
        )
        const end = Math.min(decision?.t ?? run.until, promise.undoneAt, promise.lostAt)
        if (end - promise.t < boundUs) continue
        const starts = [promise.t, ...faults.map(({ to }) => to).filter((to) => to > promise.t)]
        const isOverdue = (from: number) => from + boundUs + 2_000_000 < end && isFaultFree(faults, from + 1, end)
        const wasDecided = log.some(
          ({ node, tx, record }) => node === promise.node && tx === promise.tx && record !== 'prepared' && !decision,
        )
        if (!wasDecided && starts.some(isOverdue)) return 'violated'
        verdict = 'borderline'
      }
      return verdict
    },
  },
  derived: { 'money-conserved': (violation) => [Math.abs(surplusAt(participantWrites(violation), violation.event.t))] },
  typedRequest: (random) => {
    const from = pick(random, ['a', 'b', 'constructor'])
    const to = pick(random, ['b', 'c', 'd', '"c,d"', 'a'])
    return `ask client transfer from=${from} to=${to} amount=${pick(random, [100, 100, 600, 5000, 0, 'all'])}`
  },
}
