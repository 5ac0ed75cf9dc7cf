// The picture's fold, and what it says about the cluster. It adds the configurations, the elections and the
// overwritten entries to the shared history.
import type { SceneProps } from '../../../drawing/kit.ts'
import { withKey, withoutKey } from '../../../pattern-parts/node/records.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { EMPTY_SERVER_LOG, entryAt, firstDifference, type ServerLog, termOf } from '../claims/serverLogs.ts'
import type { ConsensusSettings } from '../parameters.ts'
import { serverFields } from '../protocol/fields.ts'
import type { ConsensusTrace } from '../protocol/trace.ts'
import { type Ballot, type History, historyFold } from './history.ts'

export interface Cluster extends History {
  /** The latest configuration of any leader, or null before the first election. */
  readonly members: readonly string[] | null
  /** Each server's own configuration. */
  readonly configurations: Readonly<Record<string, readonly string[]>>
  readonly leadersElected: number
  /** The winner of the highest term so far, whose log the others are compared with. It may have crashed since. */
  readonly leader: { readonly id: string; readonly term: number } | null
  /** The first loss of a committed entry, or else the latest overwrite. */
  readonly overwrite: Overwrite | null
  /** The copy of its log that a server has lost. It still has the other, and the picture keeps drawing that. */
  readonly lostCopy: Readonly<Record<string, 'memory' | 'disk'>>
}

/** Entries that a server has replaced with those of a leader, starting at `index`. */
export interface Overwrite {
  readonly index: number
  readonly entries: readonly string[]
  /** True for a single entry that had been committed. */
  readonly isLost: boolean
}

export type Props = SceneProps<Cluster, ConsensusSettings, ConsensusTrace>

export const clusterFold: TraceFold<Cluster, ConsensusTrace> = {
  start: {
    ...historyFold.start,
    members: null,
    configurations: {},
    leadersElected: 0,
    leader: null,
    overwrite: null,
    lostCopy: {},
  },
  next: (before, event, id) => {
    const history = historyFold.next(before, event, id)
    const cluster = history === before ? before : { ...before, ...history }
    if (event.type === 'node.state' && event.state === 'leader') return afterElection(cluster, event.node)
    if (event.type === 'node.crashed') return afterLoss(cluster, event.node, 'memory')
    if (event.type === 'disk.lost') return afterLoss(cluster, event.node, 'disk')
    if ((event.type === 'node.restarted' || event.type === 'disk.synced') && event.node in cluster.lostCopy)
      return { ...cluster, lostCopy: withoutKey(cluster.lostCopy, event.node) }
    if (event.type !== 'node.context') return cluster
    const { members, log } = serverFields.changedBy(event)
    const configured = members ? withConfiguration(cluster, event.node, members) : cluster
    return log ? withOverwrite(configured, logOf(before, event.node), logOf(cluster, event.node)) : configured
  },
}

function afterLoss(cluster: Cluster, server: string, copy: 'memory' | 'disk'): Cluster {
  const hasOtherCopy = (cluster.lostCopy[server] ?? copy) === copy
  return hasOtherCopy
    ? { ...cluster, lostCopy: withKey(cluster.lostCopy, server, copy) }
    : { ...cluster, logs: withKey(cluster.logs, server, EMPTY_SERVER_LOG) }
}

const logOf = ({ logs }: History, server = ''): ServerLog => logs[server] ?? EMPTY_SERVER_LOG

function afterElection(cluster: Cluster, id: string): Cluster {
  const { term } = logOf(cluster, id)
  // Late votes can elect the leader of an old term.
  const leader = term < (cluster.leader?.term ?? 0) ? cluster.leader : { id, term }
  return { ...cluster, leader, members: cluster.configurations[id] ?? null, leadersElected: cluster.leadersElected + 1 }
}

function withConfiguration(cluster: Cluster, server: string, configuration: readonly string[]): Cluster {
  const members = logOf(cluster, server).isLeader ? configuration : cluster.members
  return { ...cluster, members, configurations: { ...cluster.configurations, [server]: configuration } }
}

function withOverwrite(cluster: Cluster, previous: ServerLog, current: ServerLog): Cluster {
  const position = firstDifference(previous, current)
  // A log that has only become shorter was lost with its disk.
  if (position === null || !entryAt(current, position) || cluster.overwrite?.isLost) return cluster
  const index = position + 1
  const entries = previous.log.slice(position - previous.compacted)
  const [first = ''] = entries
  // An outdated leader may overwrite one copy of a committed entry, which is safe as long as the latest leader has it.
  const isLost = cluster.committed[position] === first && entryIn(cluster, cluster.leader?.id, index) !== first
  return { ...cluster, overwrite: { index, entries: isLost ? [first] : entries, isLost } }
}

/** Includes the entries that the server has replaced with a snapshot. */
export function entryIn(cluster: Cluster, server: string | undefined, index: number): string | undefined {
  const log = logOf(cluster, server)
  return index <= log.compacted ? cluster.committed[index - 1] : entryAt(log, index - 1)
}

export const isLost = ({ overwrite }: Cluster, index: number, entry: string): boolean =>
  overwrite?.isLost === true && overwrite.index === index && overwrite.entries[0] === entry

/** Without Raft's safeguards, a later leader can commit a second entry at the same index. */
export function isCommitted(cluster: Cluster, index: number, entry: string): boolean {
  const log = logOf(cluster, cluster.leader?.id)
  return cluster.committed[index - 1] === entry || (index <= log.committed && entryAt(log, index - 1) === entry)
}

/** What the logs hold at one index. */
export interface Column {
  readonly index: number
  /** The leader's entry, or else the committed one. The next three fields describe it. */
  readonly entry: string | undefined
  readonly term: number | undefined
  readonly isCommitted: boolean
  readonly copies: number
  readonly members: number
  readonly hasConflict: boolean
}

export function columnAt(cluster: Cluster, index: number): Column {
  const members = cluster.members ?? Object.keys(cluster.logs)
  const stored = members.flatMap((server) => entryIn(cluster, server, index) ?? [])
  const entry = entryIn(cluster, cluster.leader?.id, index) ?? cluster.committed[index - 1]
  return {
    index,
    entry,
    term: entry === undefined ? undefined : termOf(entry),
    isCommitted: entry !== undefined && isCommitted(cluster, index, entry),
    copies: stored.filter((other) => other === entry).length,
    members: members.length,
    hasConflict: stored.some((other) => other !== stored[0]),
  }
}

export function tallyOf({ configurations }: Cluster, { candidate, voters }: Ballot): { count: number; of: number } {
  const members = configurations[candidate] ?? []
  return { count: voters.filter((voter) => members.includes(voter)).length, of: members.length }
}

/** Returns the votes of the latest election, until its winner has appended an entry. */
export function describeElection(cluster: Cluster): LocalizedText | null {
  const { ballots, leader } = cluster
  // A rival goes on counting until it hears of the leader, but its votes are no news while that leader is in office.
  const ballot =
    ballots.find(({ candidate, term }) => candidate === leader?.id && term === leader.term) ??
    ballots.findLast(({ term }) => !leader || term > leader.term)
  if (!ballot || termOf(cluster.logs[ballot.candidate]?.log.at(-1)) === ballot.term) return null
  const { candidate, type } = ballot
  const { count, of } = tallyOf(cluster, ballot)
  const [en, fr] = type === 'PreVote' ? ['pre-votes', `pré-vote${count > 1 ? 's' : ''}`] : ['votes', 'voix']
  return { en: `${candidate} has ${count} of ${of} ${en}`, fr: `${candidate} a ${count} ${fr} sur ${of}` }
}
