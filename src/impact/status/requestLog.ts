// Every request of a run, with its mark. It is kept in columns, because a long run has millions. Times are in µs.
import type { EndedRequest, Mark, StatusRules } from '../../pattern-api/status.ts'
import { partitionPoint } from '../../sim/replay/partitionPoint.ts'
import type { OperationSnapshot } from '../../sim/replay/runSnapshot.ts'
import type { LocalizedText } from '../../text/localizedText.ts'

/** The requests are in the order in which they were sent, and a request's index is its id minus 1. */
export interface RequestLog {
  readonly sentAt: readonly number[]
  /** Infinity for a request that has not ended yet. */
  readonly endedAt: readonly number[]
  readonly marks: readonly Mark[]
}

export type MarkCounts = Record<Mark, number>

export const noMarks = (): MarkCounts => ({ succeeded: 0, partial: 0, failed: 0, unknown: 0, refused: 0, waiting: 0 })

/** Returns a request's mark at `t`. The log can be ahead of `t`, so this hides an outcome that is not known yet. */
export function markAt({ endedAt, marks }: RequestLog, index: number, t: number): Mark {
  return (endedAt[index] as number) <= t ? (marks[index] as Mark) : 'waiting'
}

/** Counts the requests that were sent up to and including `t`. */
export function countSent({ sentAt }: RequestLog, t: number): number {
  return partitionPoint(sentAt.length, (index) => (sentAt[index] as number) > t)
}

export const isServed = (mark: Mark | undefined): boolean => mark === 'succeeded' || mark === 'partial'

/** Counts the marks, as they are at `t`, of the requests from index `first` up to but excluding `end`. */
export function countMarks(log: RequestLog, first: number, end: number, t: number): MarkCounts {
  const counts = noMarks()
  for (let index = first; index < end; index++) counts[markAt(log, index, t)] += 1
  return counts
}

const MARK_OF_OUTCOME = { ok: 'succeeded', fail: 'failed', unknown: 'unknown' } as const

export function markOfEnded(
  request: EndedRequest,
  { markOf }: Pick<StatusRules, 'markOf'> = {},
): Exclude<Mark, 'waiting'> {
  return markOf?.(request) ?? MARK_OF_OUTCOME[request.completed.outcome]
}

export const REQUESTS: LocalizedText = { en: 'requests', fr: 'requêtes' }

/** The further columns that a status needs in order to count. */
export interface FullRequestLog extends RequestLog {
  /** Null for a request that is never counted. */
  readonly kinds: readonly (LocalizedText | null)[]
  /** The indexes of the requests that have ended, in that order. It leaves out those that were refused. */
  readonly endOrder: readonly number[]
  /** When each request that was served ended, earliest first. */
  readonly servedAt: readonly number[]
}

/** Counts the entries of `endOrder` that have ended by `t`. */
export function countEnded({ endOrder, endedAt }: FullRequestLog, t: number): number {
  return partitionPoint(endOrder.length, (place) => (endedAt[endOrder[place] as number] as number) > t)
}

/** Counts the requests that have been served by `t`. */
export function countServed({ servedAt }: FullRequestLog, t: number): number {
  return partitionPoint(servedAt.length, (index) => (servedAt[index] as number) > t)
}

export function createRequestLog(rules: Pick<StatusRules, 'markOf' | 'kindOf'> = {}) {
  const { kindOf } = rules
  const columns = {
    sentAt: [] as number[],
    endedAt: [] as number[],
    marks: [] as Mark[],
    kinds: [] as (LocalizedText | null)[],
  }
  const log = { ...columns, endOrder: [] as number[], servedAt: [] as number[] }
  return {
    log: log as FullRequestLog,
    /** Recording a request again changes nothing, so part of a trace may be read twice. */
    recordStart(request: OperationSnapshot): void {
      if (request.id <= log.sentAt.length) return
      log.sentAt.push(request.invoked)
      log.endedAt.push(Number.POSITIVE_INFINITY)
      log.marks.push('waiting')
      log.kinds.push(kindOf ? kindOf(request) : REQUESTS)
    },
    recordEnd(request: EndedRequest): void {
      const index = request.id - 1
      if (log.endedAt[index] === request.completed.t) return
      log.endedAt[index] = request.completed.t
      log.marks[index] = markOfEnded(request, rules)
      if (kindOf) log.kinds[index] = kindOf(request)
      if (log.marks[index] !== 'refused') log.endOrder.push(index)
      if (isServed(log.marks[index])) log.servedAt.push(request.completed.t)
    },
    /** Forgets what happened at `t` or later. */
    rewind(t: number): void {
      log.endOrder.length = countEnded(log, t - 1)
      log.servedAt.length = countServed(log, t - 1)
      const count = countSent(log, t - 1)
      for (const column of Object.values(columns)) column.length = count
      for (let index = 0; index < count; index++) {
        if ((log.endedAt[index] as number) >= t) log.endedAt[index] = Number.POSITIVE_INFINITY
      }
    },
  }
}
