// What a violation of each claim says.

import { required } from '../../pattern-parts/accounts/events.ts'
import type { PaxosSettings } from '../../patterns/paxos/parameters.ts'
import { formatDuration } from '../../text/durations.ts'
import { type Breach, did, type Failures, overdue } from '../accounts/failure.ts'
import { quote } from '../accounts/quote.ts'

const distinctSenders = (events: readonly { readonly from: string }[]) => new Set(events.map(({ from }) => from)).size

const promisesFor = ({ received, message }: Breach) =>
  received('Promise').filter((promise) => promise.message.ballot === message.ballot)

export const failures: Failures<PaxosSettings> = {
  'unique-ballots': did(({ violation, event, node }) => {
    const first = required(violation.cited('message.sent')[0])
    if (first === event)
      return { shows: ['ballot'], en: 'although ballots start at 1', fr: 'alors que les numéros commencent à 1' }
    if (first.from === node)
      return {
        shows: ['ballot'],
        en: 'although it had used that ballot before its crash',
        fr: 'alors qu’il avait utilisé ce numéro avant son crash',
      }
    return {
      shows: ['ballot'],
      en: `although @${first.from} had already used that ballot`,
      fr: `alors que @${first.from} avait déjà utilisé ce numéro`,
    }
  }),
  responds: overdue(({ peer, message, unsent }) => {
    const type = message.type === 'Prepare' ? 'Promise' : 'Accepted'
    const missed = unsent(type, type === 'Promise' ? [peer] : [peer, 'learner'])
    return {
      en: `it had not sent \`${type}\` to ${missed.en}`,
      fr: `il n’avait pas envoyé \`${type}\` ${missed.fr}`,
    }
  }),
  'reports-truthfully': did(({ message, sent }) => {
    if (message.type === 'Accepted')
      return {
        shows: ['value', 'acceptedValue', 'acceptedBallot'],
        en: 'which matches no `Accept` that it had received',
        fr: 'ce qui ne correspond à aucun `Accept` reçu',
      }
    const last = sent('Accepted').at(-1)
    if (!last)
      return {
        shows: ['value', 'acceptedValue', 'acceptedBallot'],
        en: 'although it had announced no acceptance',
        fr: 'alors qu’il n’avait annoncé aucune acceptation',
      }
    const { ballot, value } = last.message
    return {
      shows: ['value', 'acceptedValue', 'acceptedBallot'],
      en: `although it had last accepted ${quote(value)} in ballot ${ballot}`,
      fr: `alors qu’il avait accepté en dernier ${quote(value)}, sous le numéro ${ballot}`,
      events: [last],
    }
  }),
  'keeps-promises': did(({ message, sent }) => {
    const higher = required(
      sent('Promise', 'Accepted').findLast((other) => Number(other.message.ballot) > Number(message.ballot)),
    )
    const { type, ballot } = higher.message
    return {
      shows: ['ballot'],
      en: `although it had already sent \`${type}\` for the higher ballot ${ballot}`,
      fr: `alors qu’il avait déjà envoyé \`${type}\` pour un numéro supérieur, ${ballot}`,
      events: [higher],
    }
  }),
  'saves-first': did(({ disk }) => ({
    shows: ['ballot'],
    en: `while its disk held ${disk('state')}`,
    fr: `alors que son disque contenait ${disk('state')}`,
  })),
  'waits-for-promises': did((breach) => {
    const events = promisesFor(breach)
    const count = distinctSenders(events)
    return {
      en: `with promises for that ballot from only ${count} of the ${breach.settings.acceptors} acceptors`,
      fr: `avec les promesses de seulement ${count} des ${breach.settings.acceptors} accepteurs pour ce numéro`,
      events,
    }
  }),
  'adopts-highest-value': did((breach) => {
    const [highest] = promisesFor(breach)
      .filter((promise) => promise.message.acceptedValue !== null)
      .sort((a, b) => Number(b.message.acceptedBallot) - Number(a.message.acceptedBallot))
    if (!highest)
      return {
        shows: ['value'],
        en: 'a value that was neither requested nor reported in a promise',
        fr: 'une valeur qui n’était ni demandée ni signalée dans une promesse',
      }
    const { acceptedBallot, acceptedValue } = highest.message
    return {
      shows: ['value'],
      en: `although @${highest.from} had reported ${quote(acceptedValue)}, accepted in ballot ${acceptedBallot}`,
      fr: `alors que @${highest.from} avait signalé ${quote(acceptedValue)}, acceptée sous le numéro ${acceptedBallot}`,
      events: [highest],
    }
  }),
  'one-value-per-ballot': did(({ violation }) => {
    const value = quote(violation.cited('message.sent')[0]?.message.value)
    return {
      shows: ['value'],
      en: `although it had already proposed ${value} in that ballot`,
      fr: `alors qu’il avait déjà proposé ${value} sous ce numéro`,
    }
  }),
  'returns-chosen-value': did(({ settings, received }) => ({
    en: `without knowing that a majority of the ${settings.acceptors} acceptors had accepted that value in one ballot`,
    fr: `sans savoir si la majorité des ${settings.acceptors} accepteurs avait accepté cette valeur sous un même numéro`,
    events: received('Accepted').slice(-3),
  })),
  'never-gives-up': did({
    en: 'although it had no other request when this one arrived',
    fr: 'alors qu’il n’avait aucune autre requête à l’arrivée de celle-ci',
  }),
  'decides-promptly': overdue(({ violation, node }) => ({
    en: 'it had returned no value, although it had no rival',
    fr: 'il n’avait renvoyé aucune valeur, alors qu’il n’avait pas de rival',
    events: [violation.all('message.delivered').findLast(({ to }) => to === node)],
  })),
  termination: ({ violation }) => {
    const ended = violation.all('operation.completed').map(({ id }) => id)
    const open = violation.all('operation.invoked').filter(({ id }) => !ended.includes(id))
    const request = required(violation.cited('operation.invoked')[0] ?? open.at(-1))
    const { client, t } = request
    const wait = formatDuration(violation.event.t - t)
    return {
      en: `A majority could respond, but @${client}’s request was still waiting after ${wait.en}.`,
      fr: `Une majorité pouvait répondre, mais la requête de @${client} attendait toujours au bout de ${wait.fr}.`,
      node: client,
      isOverdue: true,
      events: [violation.all('message.sent').findLast(({ from }) => from === client), request],
    }
  },
}
