import type { BreakerTrace } from '../../patterns/circuit-breaker/protocol/trace.ts'
import { call } from '../common/callField.ts'
import type { Display, Field, StepSummary } from '../contract.ts'
import { defineContract } from '../defineContract.ts'

const why: Field = {
  type: { oneOf: ['error', 'timeout'] },
  help: {
    en: "`'error'` if the service reported an error, or `'timeout'` if it did not reply in time.",
    fr: "`'error'` si le service a signalé une erreur, ou `'timeout'` s’il n’a pas répondu à temps.",
  },
}

/** Adds the threshold for the picture, and the counters for the inspector and the metrics. */
function display({ input, display: { state, fields }, previous, handler, sent }: StepSummary): Display {
  const add = (counter: string, amount: number) => Number(previous?.fields[counter] ?? 0) + amount
  const isIgnoredReply = (handler === 'response' || handler === 'error') && sent.length === 0
  return {
    state,
    fields: {
      ...fields,
      threshold: Number(input.settings.failureThreshold),
      rejected: add('rejected', sent.filter(({ type }) => type === 'rejected').length),
      late: add('late', isIgnoredReply ? 1 : 0),
    },
  }
}

export const contract = defineContract<BreakerTrace>()({
  role: 'breaker',
  others: ['service'],
  states: ['closed', 'open', 'halfOpen'],
  fields: {
    failures: {
      type: 'number',
      optional: true,
      help: {
        en: 'The number of consecutive failures, which a chart shows.',
        fr: 'Le nombre d’échecs consécutifs, affiché dans un graphique.',
      },
    },
  },
  settings: {
    callTimeout: {
      type: 'integer',
      help: {
        en: 'How long to wait for the service’s reply, in ms.',
        fr: 'La durée d’attente maximale de la réponse du service, en ms.',
      },
    },
    failureThreshold: {
      type: 'integer',
      help: {
        en: 'The number of consecutive failures that opens the breaker.',
        fr: 'Le nombre d’échecs consécutifs qui ouvre le disjoncteur.',
      },
    },
    waitDurationInOpenState: {
      type: 'integer',
      help: { en: 'How long the breaker stays open, in ms.', fr: 'La durée de l’état ouvert, en ms.' },
    },
    maxProbes: {
      type: 'integer',
      help: {
        en: 'The number of probes that the breaker sends each time it is half-open.',
        fr: 'Le nombre d’appels de test envoyés à chaque passage à l’état semi-ouvert.',
      },
      value: ({ settings }) => Number(settings.permittedNumberOfCallsInHalfOpenState),
    },
  },
  receives: {
    request: { help: { en: 'A request from the client.', fr: 'Une requête du client.' }, fields: { call } },
    response: {
      help: {
        en: 'The service has handled a request or a probe.',
        fr: 'Le service a traité une requête ou un appel de test.',
      },
      fields: { call },
    },
    error: {
      help: {
        en: 'The service could not handle a request or a probe.',
        fr: 'Le service n’a pas pu traiter une requête ou un appel de test.',
      },
      fields: { call },
    },
  },
  sends: {
    request: {
      to: ['service'],
      help: {
        en: 'Forwards a request while the breaker is closed.',
        fr: 'Transmet une requête quand le disjoncteur est fermé.',
      },
      fields: { call },
    },
    probe: {
      to: ['service'],
      help: {
        en: 'Forwards a request while the breaker is half-open.',
        fr: 'Transmet une requête quand le disjoncteur est semi-ouvert.',
      },
      fields: { call },
    },
    response: {
      to: ['client'],
      help: { en: 'Relays the service’s response.', fr: 'Relaie la réponse du service.' },
      fields: { call },
    },
    error: {
      to: ['client'],
      help: { en: 'Reports that a call has failed.', fr: 'Signale l’échec d’un appel.' },
      fields: { call, why },
    },
    rejected: {
      to: ['client'],
      help: {
        en: 'Rejects a request without calling the service.',
        fr: 'Rejette une requête sans appeler le service.',
      },
      fields: { call },
      constantFields: { fallback: true },
    },
  },
  timers: {
    callTimeout: { en: 'The call `about` has timed out.', fr: 'L’appel `about` a expiré.' },
    waitDurationInOpenState: {
      en: 'The open period has ended. With this name, the picture shows the time left.',
      fr: 'La période d’ouverture est terminée. Avec ce nom, l’illustration affiche le temps restant.',
    },
  },
  display,
})
