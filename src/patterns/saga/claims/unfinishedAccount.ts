// What went wrong when a saga never ends.

import { required } from '../../../pattern-parts/accounts/events.ts'
import { type Milestone, overdueTimelineOf } from '../../../pattern-parts/accounts/timeline.ts'
import type { Account, EventOf } from '../../../sim/violation.ts'
import { formatDuration } from '../../../text/durations.ts'
import { BUS, CLIENT, ORCHESTRATOR } from '../protocol/messages.ts'
import { stepsOf } from '../protocol/steps.ts'
import type { SagaTrace } from '../protocol/trace.ts'
import { diskLimitOf, findAmnesia, type SagaViolation, type Transaction, transactionsOf } from './milestones.ts'
import { findOldestSaga } from './termination.ts'

export function explainUnfinishedSaga(violation: SagaViolation): Account {
  const saga = required(findOldestSaga(violation))
  const accepted = required(
    violation.all('message.sent').find(({ message }) => message.type === 'accepted' && message.saga === saga),
  )
  const { from, t: since } = accepted
  const { en, fr } = formatDuration(violation.event.t - since)
  const start = {
    event: accepted,
    node: from,
    label: { en: 'accepted', fr: 'saga acceptée' },
    says: { en: `@${from} accepts saga ${saga}.`, fr: `@${from} accepte la saga ${saga}.` },
  }
  const latest = transactionsOf(violation, saga).at(-1)
  const amnesia = findAmnesia(violation, saga)
  const lostEvent = latest && findUnpublishedEvent(violation, latest)
  const reason = amnesia
    ? { en: `, because @${ORCHESTRATOR} had forgotten it`, fr: `, car @${ORCHESTRATOR} l’avait oubliée` }
    : lostEvent
      ? {
          en: `, because @${latest.node} had lost the event that it had to publish`,
          fr: `, car @${latest.node} avait perdu l’événement à publier`,
        }
      : { en: ', although it should have ended by then', fr: ', alors qu’elle aurait dû être terminée' }
  const says = {
    en: `@${CLIENT} has still not been sent the outcome of saga ${saga}.`,
    fr: `L’issue de la saga ${saga} n’a toujours pas été annoncée à @${CLIENT}.`,
  }
  const end = { node: lostEvent?.node ?? from, since, says, label: { en: 'saga unfinished', fr: 'saga inachevée' } }
  return {
    what: {
      en: `Saga ${saga} was still unfinished after ${en}${reason.en}.`,
      fr: `La saga ${saga} était toujours inachevée au bout de ${fr}${reason.fr}.`,
    },
    ...overdueTimelineOf(violation, [start, latest, amnesia ?? lostEvent], end),
    limit: diskLimitOf(violation),
  }
}

/** The restart after which a service in a choreography no longer had the event of this transaction. */
function findUnpublishedEvent(
  { all, settings, variant }: SagaViolation,
  transaction: Transaction,
): Milestone | undefined {
  const { node, saga, after, event: commit } = transaction
  const { done, failed, undone } = required(stepsOf(settings).find(({ id }) => id === node)).events
  const type = { done, refused: failed, undone }[after.entry.state]
  const event = all('node.restarted').find((restart) => restart.node === node && restart.t > commit.t)
  if (variant !== 'choreography' || !type || !event) return undefined
  const isPublication = ({ to, message }: EventOf<`message.${string}`, SagaTrace>) =>
    to === BUS && message.type === type && message.saga === saga
  const isResent = all('message.sent').some((sent) => sent.t >= event.t && isPublication(sent))
  if (isResent || all('message.delivered').some(isPublication)) return undefined
  const says = {
    en: `@${node} comes back without the event that it had yet to publish.`,
    fr: `@${node} repart sans l’événement qu’il lui restait à publier.`,
  }
  return { event, node, says, label: { en: 'event lost', fr: 'événement perdu' } }
}
