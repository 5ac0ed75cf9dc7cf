// What the monitors of the three Raft exercises read. They judge programs as well as the built-in nodes, so the fields
// that a program may leave out are optional.
import type { TermRun } from '../../pattern-parts/raft/log.ts'
import type {
  AppendEntries,
  AppendEntriesResponse,
  CommandRequest,
  CommandResponse,
  RequestVote,
  RequestVoteResponse,
} from '../../pattern-parts/raft/messages.ts'
import type { Command } from '../../pattern-parts/raft/stateMachine.ts'
import type { Redirect } from '../../pattern-parts/roles/leaderClient.ts'
import type { ConsensusTrace } from '../../patterns/consensus/protocol/trace.ts'
import type { TraceTypes } from '../../sim/trace.ts'
import { sendingTests } from '../common/sentBy.ts'

type Requiring<Message, Field extends keyof Message> = Pick<Message, Field> & Partial<Message>

/** An entry as a program sees it. The built-in server run-length encodes the terms instead. */
export type LogEntry = { readonly term: number; readonly command: Omit<Command, 'first'> | null }

export type ProgramRequestVote = Requiring<RequestVote, 'type' | 'term'>

export type ProgramAppendEntries = Requiring<Omit<AppendEntries, 'entries'>, 'type' | 'term'> & {
  readonly entries?: readonly (LogEntry | TermRun)[]
}

export interface ProgramTrace extends TraceTypes {
  readonly message:
    | ProgramRequestVote
    | RequestVoteResponse
    | ProgramAppendEntries
    | Requiring<AppendEntriesResponse, 'type' | 'term'>
    | CommandRequest
    | Requiring<CommandResponse, 'type' | 'id'>
    | Redirect
  readonly operation: ConsensusTrace['operation']
}

export const { sending } = sendingTests<ProgramTrace>()
