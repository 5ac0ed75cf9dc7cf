// What a Raft leader knows of its followers' logs, and what is committed by that (Ongaro and Ousterhout 2014, figure 2,
// leaders; §5.3, §5.4.2). Pure functions, for every pattern that runs Raft.
import { withKey } from '../calls.ts'
import { type Appended, entriesFrom, type Log, lastEntry, termAt } from './log.ts'

/** By follower, figure 2's volatile state on leaders. */
export interface Progress {
  /** The entry to send next. */
  readonly nextIndex: Readonly<Record<string, number>>
  /** The last entry known to be in its log. */
  readonly matchIndex: Readonly<Record<string, number>>
}

/** Of a new leader: it supposes that everybody has what it has, and knows it of nobody. */
export function startProgress(followers: readonly string[], log: Log): Progress {
  const next = lastEntry(log).lastLogIndex + 1
  return {
    nextIndex: Object.fromEntries(followers.map((follower) => [follower, next])),
    matchIndex: Object.fromEntries(followers.map((follower) => [follower, 0])),
  }
}

/** With these followers from now on: of a new one it supposes as little and as much as of all at first. */
export function withFollowers(progress: Progress, followers: readonly string[], log: Log): Progress {
  const { nextIndex, matchIndex } = startProgress(followers, log)
  const known = (of: Progress['nextIndex'], at: string, usual: number) => of[at] ?? usual
  return {
    nextIndex: mapped(nextIndex, (usual, follower) => known(progress.nextIndex, follower, usual)),
    matchIndex: mapped(matchIndex, (usual, follower) => known(progress.matchIndex, follower, usual)),
  }
}

function mapped(record: Progress['nextIndex'], map: (value: number, key: string) => number): Progress['nextIndex'] {
  return Object.fromEntries(Object.entries(record).map(([key, value]) => [key, map(value, key)]))
}

/** After a follower's answer; the same reference where it says nothing new. */
export function withAnswer(
  progress: Progress,
  follower: string,
  { success, nextIndex }: { readonly success: boolean; readonly nextIndex: number },
): Progress {
  const known = progress.matchIndex[follower] ?? 0
  const match = success ? Math.max(known, nextIndex - 1) : known
  const next = success ? match + 1 : nextIndex
  if (match === known && next === progress.nextIndex[follower]) return progress
  return {
    nextIndex: withKey(progress.nextIndex, follower, next),
    matchIndex: withKey(progress.matchIndex, follower, match),
  }
}

/** What each follower is to be sent; those that want the same are together, as all are when nothing is new. */
export function toAppend({ nextIndex }: Progress, log: Log): { to: readonly string[]; appended: Appended }[] {
  const groups: { to: string[]; appended: Appended }[] = []
  for (const follower in nextIndex) {
    const next = nextIndex[follower] as number
    const group = groups.find(({ appended }) => appended.prevLogIndex === next - 1)
    if (group) group.to.push(follower)
    else groups.push({ to: [follower], appended: entriesFrom(log, next) })
  }
  return groups
}

/** Up to which entry a majority has the log. The leader counts, unless it is leaving (dissertation, §4.2.2). */
export function replicatedIndex({ matchIndex }: Progress, log: Log, isMember = true): number {
  const matches = isMember ? [lastEntry(log).lastLogIndex] : []
  for (const follower in matchIndex) matches.push(matchIndex[follower] as number)
  return matches.sort((a, b) => b - a)[Math.floor(matches.length / 2)] as number
}

/**
 * Up to which entry the log is committed by that; 0 where the entry is of an earlier term, for such a one may still be
 * overwritten: only entries of the leader's own term are committed by counting (§5.4.2, figure 8).
 */
export function committedIndex(progress: Progress, log: Log, term: number, isMember = true): number {
  const index = replicatedIndex(progress, log, isMember)
  return termAt(log, index) === term ? index : 0
}
