import type { StoredState } from '../../../pattern-parts/raft/state.ts'
import { voterFields } from '../../../pattern-parts/raft/trace.ts'
import { voteIn } from '../../../pattern-parts/raft/votes.ts'
import { type Disks, disksFold, durableRecord } from '../../../sim/replay/diskSnapshot.ts'
import type { MessageSent, NodeContext, TraceEvent } from '../../../sim/trace.ts'
import { ruleMonitor } from '../../common/ruleMonitor.ts'
import type { ProgramTrace } from '../trace.ts'
import { foldWithMembers, memberOf, termOf } from './members.ts'

type SavedState = Pick<StoredState, 'currentTerm' | 'votedFor'>

const saved = <Key extends keyof SavedState>(disks: Disks, node: string, key: Key) =>
  durableRecord(disks, node, key) as SavedState[Key] | undefined

const isVote = (event: TraceEvent<ProgramTrace>): event is MessageSent<ProgramTrace> => voteIn(event) !== null

export const savesVoteFirst = ruleMonitor<Disks, ProgramTrace, MessageSent<ProgramTrace>>(
  disksFold,
  isVote,
  (event, disks) => {
    const { term, candidate } = voteIn(event) ?? {}
    return saved(disks, event.from, 'currentTerm') === term && saved(disks, event.from, 'votedFor') === candidate
  },
)

const membersAndDisksFold = foldWithMembers(disksFold.start, disksFold.next)

const isOtherMessage = (event: TraceEvent<ProgramTrace>): event is MessageSent<ProgramTrace> =>
  event.type === 'message.sent' && 'term' in event.message && voteIn(event) === null

export const savesTermFirst = ruleMonitor(membersAndDisksFold, isOtherMessage, (event, { members, state: disks }) => {
  const savedTerm = saved(disks, event.from, 'currentTerm') ?? 0
  const savedVote = saved(disks, event.from, 'votedFor') ?? null
  const { term, votedFor } = memberOf(members, event.from)
  return savedTerm >= termOf(event) && (savedTerm !== term || savedVote === votedFor)
})

const isShown = (event: TraceEvent<ProgramTrace>): event is NodeContext => event.type === 'node.context'

export const readsDiskBack = ruleMonitor(membersAndDisksFold, isShown, (event, { members, state: disks }) => {
  const isStarting = memberOf(members, event.node).highestTerm === null
  const savedTerm = saved(disks, event.node, 'currentTerm')
  if (!isStarting || !savedTerm) return null
  const { term, votedFor } = voterFields.changedBy(event)
  return term === savedTerm && votedFor === (saved(disks, event.node, 'votedFor') ?? null)
})
