// The clients of a leader: one that has not found it yet, and requests that reach it twice.

import type { Present, Ruling } from '../../pattern-api/status.ts'
import { selectsLink } from '../../sim/interventions/activeFaults.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { toSentence } from '../../text/sentences.ts'
import { leaderClientFields } from '../roles/leaderClient.ts'
import { SECOND_RESPONSE } from './absorbed.ts'
import { findRepeats } from './duplicates.ts'
import { membersOf, predicateOf } from './obstacles.ts'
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

const KNOWN_REQUEST: LocalizedText = {
  en: 'the leader recognizes a request that it already has',
  fr: 'le leader reconnaît une requête déjà reçue',
}

interface Copies {
  /** Why a copy of a message between two servers does no harm. */
  readonly reason: LocalizedText
  readonly recognizesRequests: boolean
}

/** Says why the latest duplicates do no harm, unless they are requests that a leader does not recognize. */
export function absorbCopies(present: Present, { reason, recognizesRequests }: Copies): LocalizedText | undefined {
  const link = present.faults.duplicates.at(-1)?.link
  if (!link) return undefined
  const clients = membersOf(present, 'client')
  const leaders = Object.values(present.nodes).filter(({ state }) => state === 'leader')
  const isOnRequests = clients.some((client) => leaders.some(({ id }) => selectsLink(link, client, id)))
  if (isOnRequests) return recognizesRequests ? KNOWN_REQUEST : undefined
  return clients.includes(link.a) || clients.includes(link.b) ? SECOND_RESPONSE : reason
}

/** For a leader that does not recognize the copy of a request. `out` names the servers that it is missing. */
export function findRepeatedWrites(
  present: Present,
  clients: readonly string[],
  leader: string,
  out: LocalizedText | false | undefined,
): Ruling | undefined {
  const requests = clients.map((client): Hop => [client, leader])
  const repeats = findRepeats(present, requests, {
    en: `the leader, @${leader}, accepts some writes twice`,
    fr: `le leader, @${leader}, accepte certaines écritures deux fois`,
  })
  return repeats && out ? { ...repeats, mechanism: toSentence(out) } : repeats
}
