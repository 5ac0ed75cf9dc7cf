import type { RateLimiterTrace } from '../../patterns/rate-limiter/protocol/trace.ts'
import { call } from '../common/callField.ts'
import type { Display, StepSummary } from '../contract.ts'
import { defineContract } from '../defineContract.ts'

/** The picture refills the bucket from the time `at`, and the node's label counts the rejections. */
function display({ display: { state, fields }, previous, sent, elapsed }: StepSummary): Display {
  const rejections = sent.filter(({ type }) => type === 'rejected').length
  const isAdmitting = sent.some(({ type }) => type === 'request')
  const isUpdate = isAdmitting || rejections > 0 || fields.tokens !== previous?.fields.tokens
  return {
    state: rejections > 0 ? 'refusing' : isAdmitting ? 'passing' : (previous?.state ?? state),
    fields: {
      ...fields,
      at: isUpdate ? elapsed : (previous?.fields.at ?? elapsed),
      refused: Number(previous?.fields.refused ?? 0) + rejections,
    },
  }
}

export const contract = defineContract<RateLimiterTrace>()({
  role: 'limiter',
  fields: {
    tokens: {
      type: 'number',
      optional: true,
      help: {
        en: 'The number of tokens in the bucket, which the picture shows.',
        fr: 'Le nombre de jetons dans le seau, affiché dans l’illustration.',
      },
    },
  },
  settings: {
    rate: {
      type: 'integer',
      help: { en: 'The number of tokens added per second.', fr: 'Le nombre de jetons ajoutés par seconde.' },
    },
    burst: {
      type: 'integer',
      help: { en: 'The number of tokens in a full bucket.', fr: 'Le nombre de jetons d’un seau plein.' },
      value: ({ settings }) => Math.max(1, Number(settings.burst)),
    },
  },
  receives: {
    request: { help: { en: 'A request from the client.', fr: 'Une requête du client.' }, fields: { call } },
    response: {
      help: { en: 'The service has handled a request.', fr: 'Le service a traité une requête.' },
      fields: { call },
    },
    error: {
      help: { en: 'The service could not handle a request.', fr: 'Le service n’a pas pu traiter une requête.' },
      fields: { call },
    },
  },
  sends: {
    request: {
      to: ['service'],
      help: { en: 'Forwards a request to the service.', fr: 'Transmet une requête au service.' },
      fields: { call },
    },
    response: {
      to: ['client'],
      help: { en: 'Relays the service’s response.', fr: 'Relaie la réponse du service.' },
      fields: { call },
    },
    error: {
      to: ['client'],
      help: { en: 'Relays the service’s error.', fr: 'Relaie l’erreur du service.' },
      fields: { call },
    },
    rejected: {
      to: ['client'],
      help: {
        en: 'Rejects a request, like the HTTP status 429.',
        fr: 'Rejette une requête, comme le statut HTTP 429.',
      },
      fields: {
        call,
        retryAfter: {
          type: 'number',
          help: {
            en: 'The time until the next token is available, in ms.',
            fr: 'Le délai avant le prochain jeton disponible, en ms.',
          },
        },
      },
    },
  },
  display,
})
