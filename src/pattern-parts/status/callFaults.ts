// What a drifting clock, duplicates and extra traffic do to calls, and how a round robin shares them.

import { describeDuplicates } from '../../pattern-api/faultClauses.ts'
import type { Present } from '../../pattern-api/status.ts'
import type { InterventionKind } from '../../sim/intervention.ts'
import { selectsLink } from '../../sim/interventions/activeFaults.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { SECOND_RESPONSE } from './absorbed.ts'
import { type Route, timesOf } from './routes.ts'
import type { Hop } from './strain.ts'

type Reasons = Partial<Record<InterventionKind, LocalizedText>>

const ENOUGH_CAPACITY: LocalizedText = {
  en: 'there is still enough capacity for it',
  fr: 'la capacité reste suffisante',
}

/** Says why the drift of a node's clock does no harm, unless it cuts short a call on one of the routes that start there. */
function excuseDrift(present: Present, node: string, routes: readonly Route[]): LocalizedText | undefined {
  const own = routes.filter(({ from }) => from === node)
  if (own.length === 0) return { en: 'no timeout depends on it', fr: 'aucun timeout n’en dépend' }
  const rate = present.faults.drift[node] ?? 1
  if (own.some((route) => rate * timesOf(present, route).maxMs >= route.timeoutMs)) return undefined
  return { en: 'responses still arrive before its timeouts', fr: 'les réponses arrivent toujours avant ses timeouts' }
}

/** The value of `absorbs` for a pattern that makes calls. `reasons` replace the usual ones. */
export function absorbingCalls<P extends Present>(routesOf: (present: P) => readonly Route[], reasons: Reasons = {}) {
  const all: Reasons = { duplicate: SECOND_RESPONSE, traffic: ENOUGH_CAPACITY, ...reasons }
  return (kind: InterventionKind, node: string | undefined, present: P): LocalizedText | undefined =>
    kind === 'drift' ? excuseDrift(present, node ?? '', routesOf(present)) : all[kind]
}

/** Names the link that duplicates messages which go one of these ways, if there is one. */
export function findDuplicates({ faults }: Present, hops: readonly Hop[]): LocalizedText | undefined {
  const fault = faults.duplicates.find(({ link }) => hops.some(([from, to]) => selectsLink(link, from, to)))
  return fault && describeDuplicates(fault)
}

/** The mean number of copies of a message that arrive, which loss lowers and duplicates raise. */
export function deliveryRatio({ faults: { drops, duplicates } }: Present, [from, to]: Hop): number {
  const sharesOf = (faults: typeof drops) =>
    faults.filter(({ link }) => selectsLink(link, from, to)).map(({ percent }) => percent / 100)
  const copies = sharesOf(duplicates).reduce((sum, share) => sum + share, 1)
  return sharesOf(drops).reduce((left, share) => left * (1 - share), copies)
}

/** For a server that is in trouble, and one of `count` in a round robin. */
export const describeTurn = (server: string, count: number): LocalizedText => ({
  en: `@${server} still gets 1 request in ${count}.`,
  fr: `@${server} reçoit toujours une requête sur ${count}.`,
})
