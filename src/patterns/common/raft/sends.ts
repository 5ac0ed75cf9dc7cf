// The actions of machine.ts that only send a message: requests for votes, and answers.
import type { Received } from '../../../sim/node.ts'
import type { Message } from '../../../sim/trace.ts'
import { isConsistent, lastEntry, nextIndexAfter } from './log.ts'
import type { AppendEntries, PreVote, RequestVote } from './messages.ts'
import { peersOf, type Voter } from './voter.ts'

interface On<M extends Message> {
  readonly context: Voter
  readonly event: Received<M>
}

export const answerVote = (voteGranted: boolean) => ({
  type: 'send' as const,
  params: ({ context: { term }, event }: On<RequestVote>) => ({
    to: event.from,
    message: { type: 'RequestVoteResponse', term, voteGranted },
  }),
})

export const answerPreVote = (voteGranted: boolean) => ({
  type: 'send' as const,
  params: ({ context, event }: On<PreVote>) => ({
    to: event.from,
    message: { type: 'PreVoteResponse', term: voteGranted ? event.message.term : context.term, voteGranted },
  }),
})

/** Of an older term nothing is taken, whatever the logs say. */
export const answerEntries = {
  type: 'send' as const,
  params: ({ context: { term, log }, event: { from, message } }: On<AppendEntries>) => ({
    to: from,
    message: {
      type: 'AppendEntriesResponse',
      term,
      success: message.term === term && isConsistent(log, message),
      nextIndex: nextIndexAfter(log, message),
      ...(message.round !== undefined && { round: message.round }),
    },
  }),
}

/** Asks all others for a vote, or whether they would give one, in `term`. */
export const askForVotes = (type: 'RequestVote' | 'PreVote') => ({
  type: 'send' as const,
  params: ({ context }: { readonly context: Voter }) => {
    const { id: candidateId, term, log } = context
    return {
      to: peersOf(context),
      message: { type, term: type === 'PreVote' ? term + 1 : term, candidateId, ...lastEntry(log) },
    }
  },
})
