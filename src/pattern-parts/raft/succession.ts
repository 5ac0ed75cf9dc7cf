// What Raft's status remembers of the leaders, and of the logs that were wiped.
import type { TraceFold } from '../../sim/replay/traceFold.ts'
import { withKey } from '../node/records.ts'
import { type Log, lastEntry } from './log.ts'
import { membershipFields, voterFields } from './trace.ts'

export interface Succession {
  /** The latest leader, the one before it, and its configuration, which outlives its crash. */
  readonly leader?: string
  readonly previous?: string | undefined
  readonly members?: readonly string[]
  /** The nodes that have missed the leader's latest message to them. */
  readonly missed: readonly string[]
  /** The first of them to campaign against it, or null if it has crashed or stepped down on its own. */
  readonly rival?: string | null | undefined
  /** The rival, and the others that were missing the leader when it began, unless they have missed its messages too. */
  readonly rivalSide: readonly string[]
}

export const successionFold: TraceFold<Succession> = {
  start: { missed: [], rivalSide: [] },
  next(succession, event) {
    const { leader, previous, missed, rival, rivalSide } = succession
    if (event.type === 'message.dropped' && event.from === leader && !missed.includes(event.to))
      return { ...succession, missed: [...missed, event.to] }
    if (event.type === 'message.delivered' && event.from === leader && missed.includes(event.to))
      return { ...succession, missed: missed.filter((node) => node !== event.to) }
    if (event.type === 'message.dropped' && event.from === rival && rivalSide.includes(event.to))
      return { ...succession, rivalSide: rivalSide.filter((node) => node !== event.to) }
    if (!('node' in event)) return succession
    const { node } = event
    if (event.type === 'node.state' && event.state === 'leader') {
      const elected = { leader: event.node, previous: node === leader ? previous : leader }
      return { ...succession, ...elected, missed: [], rival: undefined }
    }
    if (event.type === 'node.state' && event.state === 'candidate' && rival === undefined)
      return missed.includes(event.node) ? { ...succession, rival: node, rivalSide: missed } : succession
    if (node !== leader) return succession
    const changes = voterFields.changedBy(event)
    const resigns = changes.leader === null && changes.term === undefined
    if (event.type === 'node.crashed' || resigns) return { ...succession, rival: null }
    const { members } = membershipFields.changedBy(event)
    return members ? { ...succession, members } : succession
  },
}

/** Counts the elections that were won, and gives the time of the last (µs). */
export const electionsFold: TraceFold<{ readonly count: number; readonly at: number }> = {
  start: { count: 0, at: 0 },
  next: (elections, event) =>
    event.type === 'node.state' && event.state === 'leader' ? { count: elections.count + 1, at: event.t } : elections,
}

export interface WipedLogs {
  /** The index of the latest entry that any server has written, now and when each disk was wiped. */
  readonly latest: number
  readonly byServer: Readonly<Record<string, number>>
}

export const wipedLogsFold: TraceFold<WipedLogs> = {
  start: { latest: 0, byServer: {} },
  next(logs, event) {
    if (event.type === 'disk.lost') return { ...logs, byServer: withKey(logs.byServer, event.node, logs.latest) }
    if (event.type !== 'disk.written' || event.key !== 'log') return logs
    const { lastLogIndex } = lastEntry(event.value as Log)
    return lastLogIndex > logs.latest ? { ...logs, latest: lastLogIndex } : logs
  },
}
