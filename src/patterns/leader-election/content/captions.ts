// The captions of each variant. Raft has the shared ones, and one for a node that votes twice because a restart erased
// its first vote.

import type { Captions } from '../../../pattern-api/caption.ts'
import { electionCaptions } from '../../../pattern-parts/raft/captions.ts'
import { voteIn } from '../../../pattern-parts/raft/votes.ts'
import { combineCaptions } from '../../../pattern-parts/views/folds.ts'
import { EMPTY, lookUp, type PersistentMap, put } from '../../../sim/persistentMap.ts'
import type { ElectionSettings } from '../parameters.ts'
import type { ElectionTrace } from '../protocol/trace.ts'
import { rankedCaptions } from './rankedCaptions.ts'

/** Its state is the latest vote of each node in each term. */
const secondVotes: Captions<PersistentMap<string>, ElectionTrace> = {
  start: EMPTY,
  next(votes, event, emit) {
    const vote = voteIn(event)
    if (!vote) return votes
    const { voter: node, term, candidate } = vote
    const voterAndTerm = `${node} ${term}`
    const earlier = lookUp(votes, voterAndTerm)
    if (earlier === candidate) return votes
    if (earlier !== undefined) {
      const says = {
        en: `@${node} voted for @${earlier} in term ${term}, but forgot that vote when it restarted. It now votes again, for @${candidate}.`,
        fr: `@${node} a voté pour @${earlier} au mandat ${term}, mais a oublié ce vote en redémarrant. Il vote une seconde fois, pour @${candidate}.`,
      }
      emit({ node, says, explains: ['one-leader-per-term', 'votes-survive-restart'] })
    }
    return put(votes, voterAndTerm, candidate)
  },
}

export function captions(settings: ElectionSettings, variant: string): Captions {
  return variant === 'raft' ? combineCaptions(secondVotes, electionCaptions(settings)) : rankedCaptions
}
