// Naive checks of the claims of the blank page's `broadcast` and `grow-only-counter` workloads.
import {
  type ClientCall,
  clientCalls,
  eventsOf,
  type FinishedRun,
  faultPeriods,
  isFaultFree,
  type NaiveCheck,
  verdictOver,
} from './naiveCheck.ts'

const CONVERGENCE_US = 2_000_000
const ANSWER_US = 500_000

/** The faults whose effects can outlast them, and by how much at most. */
const LINGERING = ['delay', 'reorder', 'slow', 'diskSlow']
const LINGERING_US = 4_000_000

interface Meaning {
  isInvented(read: ClientCall, writes: readonly ClientCall[]): boolean
  hasRepeat(read: ClientCall): boolean
  misses(read: ClientCall, writes: readonly ClientCall[], reads: readonly ClientCall[]): boolean
}

const listOf = ({ value }: ClientCall) => value as number[]
const valuesOf = (writes: readonly ClientCall[]) => writes.map(({ operation }) => Number(operation.value))
const sumOf = (writes: readonly ClientCall[]) =>
  writes.reduce((sum, { operation }) => sum + Number(operation.amount), 0)

export const growOnlyChecks: Readonly<Record<string, NaiveCheck>> = {
  ...checksOf('broadcast', {
    isInvented: (read, writes) => listOf(read).some((value) => !valuesOf(writes).includes(value)),
    hasRepeat: (read) => new Set(listOf(read)).size < listOf(read).length,
    misses: (read, writes, reads) =>
      [...valuesOf(writes), ...reads.flatMap(listOf)].some((value) => !listOf(read).includes(value)),
  }),
  ...checksOf('grow-only-counter', {
    isInvented: ({ value }, writes) => Number(value) < 0 || Number(value) > sumOf(writes),
    hasRepeat: () => false,
    misses: ({ value }, writes, reads) =>
      Number(value) < Math.max(sumOf(writes), ...reads.map((read) => Number(read.value))),
  }),
}

function checksOf(workload: string, { isInvented, hasRepeat, misses }: Meaning): Record<string, NaiveCheck> {
  function sortCalls({ trace }: FinishedRun) {
    const calls = clientCalls(trace)
    const writes = calls.filter(({ operation }) => operation.type !== 'read')
    const reads = calls.filter(({ operation, outcome }) => operation.type === 'read' && outcome === 'ok')
    const genuine = reads.filter(
      (read) =>
        !isInvented(
          read,
          writes.filter(({ start }) => start <= read.end),
        ),
    )
    return { writes, reads, genuine }
  }
  return {
    [`${workload}-valid`]: (finished) => {
      const { reads, genuine } = sortCalls(finished)
      return verdictOver(reads, (read) => !genuine.includes(read) || hasRepeat(read))
    },
    [`${workload}-monotonic`]: (finished) => {
      const { reads } = sortCalls(finished)
      return verdictOver(reads, (read) =>
        misses(
          read,
          [],
          reads.filter(({ client, end }) => client === read.client && end < read.start),
        ),
      )
    },
    [`${workload}-converges`]: (finished) => {
      const { writes, reads, genuine } = sortCalls(finished)
      const verdictWith = (lingeringUs: number) => {
        const periods = faultPeriods(finished)
          .filter(({ fault }) => fault.kind !== 'traffic')
          .map((period) =>
            LINGERING.includes(period.fault.kind) ? { ...period, to: period.to + lingeringUs } : period,
          )
        const calmReads = reads.filter(({ start, end }) => isFaultFree(periods, start - CONVERGENCE_US, end))
        return verdictOver(calmReads, (read) => {
          const isDue = ({ outcome, end }: ClientCall) => outcome === 'ok' && end <= read.start - CONVERGENCE_US
          return misses(read, writes.filter(isDue), genuine.filter(isDue))
        })
      }
      return verdictWith(0) === verdictWith(LINGERING_US) ? verdictWith(0) : 'borderline'
    },
    [`${workload}-answered`]: checkAnswered,
  }
}

function checkAnswered(finished: FinishedRun): ReturnType<NaiveCheck> {
  const { trace, run } = finished
  const replies = eventsOf(trace, 'message.sent').filter(({ to }) => to.startsWith('c'))
  const requests = eventsOf(trace, 'message.delivered').filter(({ from }) => from.startsWith('c'))
  return verdictOver(requests, ({ t, to, message }) => {
    const due = t + ANSWER_US
    const pauses = faultPeriods(finished).filter(({ fault }) => fault.kind === 'pause' && fault.node === to)
    const hasCrashed = eventsOf(trace, 'node.crashed').some(
      (crash) => crash.node === to && t <= crash.t && crash.t <= due,
    )
    const isCopy = requests.some((other) => other.message.id === message.id && other.t < t)
    if (due > run.until || hasCrashed || isCopy || !isFaultFree(pauses, t, due)) return false
    return !replies.some((reply) => reply.message.id === message.id && reply.t <= due)
  })
}
