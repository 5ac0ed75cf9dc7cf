// Adds to the history what the client and the monitor know, and do not show.
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import { type History, historyFold } from '../picture/history.ts'
import { NEW_SESSION, type Session } from '../protocol/client.ts'
import { laterPosition } from '../protocol/positions.ts'
import type { ReplicationTrace } from '../protocol/trace.ts'

export interface Beliefs {
  readonly history: History
  readonly session: Session
  /** A leader that has lost its log, and that the current failover leaves out. */
  readonly resigned: string | null
}

export const beliefsFold: TraceFold<Beliefs, ReplicationTrace> = {
  start: { history: historyFold.start, session: NEW_SESSION, resigned: null },
  next: ({ history, session, resigned }, event, id) => ({
    history: historyFold.next(history, event, id),
    session: nextSession(session, event),
    resigned: nextResigned(resigned, event),
  }),
}

function nextSession(session: Session, event: TraceEvent<ReplicationTrace>): Session {
  if (event.type === 'node.crashed' && event.node === 'client') return NEW_SESSION
  if (event.type !== 'message.delivered' || event.to !== 'client') return session
  const { message } = event
  if (message.type === 'saved' || message.type === 'found')
    return { ...session, seen: laterPosition(message.at, session.seen) }
  if (message.type !== 'news' || message.term < session.term) return session
  return { ...session, term: message.term, leader: message.leader, up: message.up }
}

function nextResigned(resigned: string | null, event: TraceEvent<ReplicationTrace>): string | null {
  if (event.type === 'message.delivered' && event.message.type === 'alive' && event.message.resigns) return event.from
  return event.type === 'node.state' && event.node === 'monitor' && event.state === 'watching' ? null : resigned
}
