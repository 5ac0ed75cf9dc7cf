// What a violation of each claim says.

import { required } from '../../pattern-parts/accounts/events.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { did, type Failures, overdue } from '../accounts/failure.ts'
import { quote } from '../accounts/quote.ts'
import type { LogSettings } from '../raft-log/cluster.ts'
import { failures as raftFailures } from '../raft-log/failures.ts'
import { lastAcknowledgedWrite } from './monitors/diagnosis.ts'
import { callOfRequest, storeFold } from './monitors/store.ts'

/** Says what is wrong with a response, and then the `circumstance` that tells this slip from the others. */
const wrongResponse = (circumstance: LocalizedText = { en: '', fr: '' }) =>
  did(({ violation, before, peer, message, received }) => {
    const { state: store } = before(storeFold)
    const call = required(callOfRequest(store, peer, Number(message.id)))
    const request = received('request').findLast((copy) => copy.message.operationId === call.id)
    const key = quote(call.key)
    if (!call.isRead)
      return {
        shows: ['value'],
        en: `although that write to ${key} was not committed${circumstance.en}`,
        fr: `alors que cette écriture de ${key} n’était pas validée${circumstance.fr}`,
        events: [request],
      }
    const write = lastAcknowledgedWrite(call, store)?.call
    const value = quote(write?.value ?? null)
    return {
      shows: ['value'],
      en: `although ${key} had to be ${value} or a newer committed value${circumstance.en}`,
      fr: `alors que ${key} devait valoir ${value} ou une valeur validée plus récente${circumstance.fr}`,
      events: [violation.all('operation.completed').find(({ id }) => id === write?.id), request],
    }
  })

export const failures: Failures<LogSettings> = {
  ...raftFailures,
  'returns-values': wrongResponse(),
  'handles-missing-keys': wrongResponse(),
  'waits-for-commit': wrongResponse(),
  'answers-right-request': wrongResponse({
    en: '; it had accepted that request in an earlier term',
    fr: ' ; il avait accepté cette requête lors d’un mandat antérieur',
  }),
  'reads-are-fresh': wrongResponse({
    en: '; the read reached a server that had not committed that write',
    fr: ' ; la lecture a atteint un serveur qui n’avait pas validé cette écriture',
  }),
  'applies-once': wrongResponse({
    en: '; its result is that of an older write that was repeated',
    fr: ' ; son résultat est celui d’une écriture plus ancienne, qui a été répétée',
  }),
  'replicates-sessions': wrongResponse({
    en: '; its result is that of a write repeated before its commit, or around a change of leader',
    fr: ' ; son résultat est celui d’une écriture répétée avant sa validation, ou autour d’un changement de leader',
  }),
  'rebuilds-state': wrongResponse({
    en: '; it had committed that write, from an earlier term',
    fr: ' ; il avait validé cette écriture, issue d’un mandat antérieur',
  }),
  'repeats-result': wrongResponse({
    en: '; that `get` was a repeated request',
    fr: ' ; ce `get` était une requête répétée',
  }),
  'applies-concurrent': wrongResponse({
    en: '; one client’s requests had overlapped',
    fr: ' ; des requêtes d’un même client s’étaient chevauchées',
  }),
  'limits-responses': did(({ peer, message, sent }) => ({
    en: 'which made more than two responses for each copy of that request',
    fr: 'soit plus de deux réponses par exemplaire de cette requête',
    events: sent('response').filter((other) => other.to === peer && other.message.id === message.id),
  })),
  'answers-requests': overdue(({ fields }) => ({
    en: `it had sent no \`response\`, although it was the leader, with ${fields('commitIndex')}`,
    fr: `il n’avait pas envoyé \`response\`, alors qu’il était leader, avec ${fields('commitIndex')}`,
  })),
  'answers-retries': overdue({
    en: 'it had sent no `response` to that repeated request, although it was the leader',
    fr: 'il n’avait pas répondu à cette requête répétée, alors qu’il était leader',
  }),
  'answers-concurrent': overdue({
    en: 'it had sent no `response` to that request, which overlapped a later one from the same client',
    fr: 'il n’avait pas répondu à cette requête, que chevauchait une autre du même client',
  }),
  'redirects-clients': overdue(({ fields }) => ({
    en: `it had sent no \`redirect\` that matched the request and its own ${fields('leader')}`,
    fr: `il n’avait envoyé aucun \`redirect\` conforme à la requête et à son propre ${fields('leader')}`,
  })),
}
