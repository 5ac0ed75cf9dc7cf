// The clients of a leader: one that has not found it yet, and requests that reach it twice.

import { describeDuplicates } from '../../pattern-api/faultClauses.ts'
import { tolerating } from '../../pattern-api/say.ts'
import type { Present, Ruling } from '../../pattern-api/status.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { leaderClientFields } from '../roles/leaderClient.ts'
import { SECOND_RESPONSE } from './absorbed.ts'
import { findDuplicates, findRepeats } from './duplicates.ts'
import { predicateOf } from './obstacles.ts'
import type { Hop } from './strain.ts'

/** Returns a whole sentence if one of the `clients` sends its requests to a node that cannot lead it to the leader. */
export function findMisledClient(
  present: Present,
  clients: readonly string[],
  leader: string,
  requestRate: number,
): LocalizedText | undefined {
  for (const client of clients) {
    const { believes = leader, open = 0 } = leaderClientFields.of(present.nodes[client])
    const isMisled = !present.canTalk(client, believes) || !present.canSend(leader, believes)
    if (!isMisled || (open === 0 && requestRate === 0)) continue
    const { en, fr } = predicateOf(present, believes)
    return {
      en: `@${leader} is the leader, but @${client} is still trying @${believes}, which ${en}.`,
      fr: `@${leader} est le leader, mais @${client} s’adresse encore à @${believes}, qui ${fr}.`,
    }
  }
  return undefined
}

export const CLIENT_RETRIES: LocalizedText = {
  en: 'After a timeout, a client tries another node.',
  fr: 'Après un timeout, un client essaie un autre nœud.',
}

interface Copies {
  /** Why a copy of a message between two servers does no harm. */
  readonly reason: LocalizedText
  readonly recognizesRequests: boolean
}

/** Says what duplicates do to a cluster that is otherwise healthy, if there are any. */
export function explainCopies(
  present: Present,
  clients: readonly string[],
  leader: string,
  copies: Copies,
): Ruling | undefined {
  const [fault] = present.faults.duplicates
  if (!fault) return undefined
  const requests = clients.map((client): Hop => [client, leader])
  const onRequests = findDuplicates(present, requests)
  if (!onRequests) {
    const isOnResponses = clients.includes(fault.link.a) || clients.includes(fault.link.b)
    return tolerating(describeDuplicates(fault), isOnResponses ? SECOND_RESPONSE : copies.reason)
  }
  if (copies.recognizesRequests)
    return tolerating(onRequests, {
      en: 'the leader recognizes a request that it already has',
      fr: 'le leader reconnaît une requête déjà reçue',
    })
  return findRepeats(present, requests, {
    en: `the leader, @${leader}, accepts some writes twice`,
    fr: `le leader, @${leader}, accepte certaines écritures deux fois`,
  })
}
