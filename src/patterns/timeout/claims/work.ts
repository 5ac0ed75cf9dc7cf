// A fold that tracks which calls occupy a worker on each server, and how much of that work is wasted.
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import { SortedMap } from '../../../sim/sortedMap.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import { chainFields, SERVICE_TIME_PARAMETERS } from '../protocol/server.ts'
import type { TimeoutTrace } from '../protocol/trace.ts'

export interface Work {
  /** By call that the client is waiting for, when it was invoked (µs). */
  readonly open: SortedMap<number>
  /** By server, the calls that occupy one of its workers. */
  readonly held: Readonly<Record<string, readonly number[]>>
  /** How many of those calls have been abandoned. */
  readonly abandoned: number
  /** Server time spent on abandoned calls (µs), summed over all servers, up to the time `t`. */
  readonly wastedUs: number
  readonly t: number
  /** Calls that the last server has finished while the client waited, until their response arrives. */
  readonly finished: SortedMap<true>
  /** Calls that ended without a response, and that the last server has not finished. */
  readonly unfinished: SortedMap<true>
  /** How many calls the client has abandoned. */
  readonly timedOut: number
  /** How many calls were executed although the client never received their response. */
  readonly executedAnyway: number
}

export const SERVERS = Object.keys(SERVICE_TIME_PARAMETERS)
/** The server that executes the calls. The others forward them. */
export const LAST_SERVER = SERVERS.at(-1) as string

/** The calls that occupy a worker. A call is abandoned if the client or an upstream server has stopped waiting for it. */
export function heldCalls({ held, open }: Work) {
  return SERVERS.flatMap((node, index) =>
    (held[node] ?? []).map((call) => {
      const isAwaited = open.has(call) && SERVERS.slice(0, index).every((server) => held[server]?.includes(call))
      return { node, call, isAbandoned: !isAwaited }
    }),
  )
}

/** Worker time spent on abandoned calls up to `t`, summed over all servers, in µs. */
export function wastedUs(work: Work, t: number): number {
  return work.wastedUs + (t - work.t) * work.abandoned
}

export const workFold: TraceFold<Work, TimeoutTrace> = {
  start: {
    open: SortedMap.EMPTY,
    finished: SortedMap.EMPTY,
    unfinished: SortedMap.EMPTY,
    held: {},
    abandoned: 0,
    wastedUs: 0,
    t: 0,
    timedOut: 0,
    executedAnyway: 0,
  },
  next: (before, event) => {
    const work = next(before, event)
    if (work.held === before.held && work.open === before.open) return work
    const abandoned = heldCalls(work).filter(({ isAbandoned }) => isAbandoned).length
    return { ...work, abandoned, wastedUs: wastedUs(before, event.t), t: event.t }
  },
}

function next(work: Work, event: TraceEvent<TimeoutTrace>): Work {
  const { open, held, finished, unfinished, executedAnyway } = work
  switch (event.type) {
    case 'operation.invoked':
      return { ...work, open: open.set(event.id, event.t) }
    case 'operation.completed': {
      const timedOut = work.timedOut + (event.outcome === 'unknown' ? 1 : 0)
      const ended = { ...work, open: open.delete(event.id), finished: finished.delete(event.id), timedOut }
      if (event.outcome === 'ok') return ended
      if (finished.has(event.id)) return { ...ended, executedAnyway: executedAnyway + 1 }
      return { ...ended, unfinished: unfinished.set(event.id, true) }
    }
    case 'node.context': {
      const { calls } = chainFields.changedBy(event)
      return calls ? { ...work, held: { ...held, [event.node]: calls } } : work
    }
    case 'node.crashed':
      return { ...work, held: { ...held, [event.node]: [] } }
    case 'message.sent': {
      const { call } = event.message
      if (event.from !== LAST_SERVER || event.message.type !== 'response') return work
      if (open.has(call)) return { ...work, finished: finished.set(call, true) }
      return unfinished.has(call)
        ? { ...work, unfinished: unfinished.delete(call), executedAnyway: executedAnyway + 1 }
        : work
    }
    default:
      return work
  }
}
