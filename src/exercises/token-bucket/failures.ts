// What a violation of each claim says.
import type { RateLimiterSettings } from '../../patterns/rate-limiter/parameters.ts'
import { formatNumber } from '../../text/numbers.ts'
import { type Breach, did, type Failures, overdue } from '../accounts/failure.ts'
import { notDecidedOnce } from '../common/proxyFailures.ts'
import { bucketFold, tokensAt } from './bucket.ts'

function expectedLevel({ settings, before, event }: Breach<RateLimiterSettings>) {
  const tokens = tokensAt(before(bucketFold(settings)), event.t, settings)
  const rounded = Math.round(100 * tokens) / 100
  const capacity = Math.max(1, settings.burst)
  return {
    tokens,
    en: `the token count should have been ${formatNumber(rounded, 'en')} out of ${capacity}`,
    fr: `le nombre de jetons aurait dû être de ${formatNumber(rounded, 'fr')} sur ${capacity}`,
  }
}

export const failures: Failures<RateLimiterSettings> = {
  'admits-with-token': did((breach) => {
    const level = expectedLevel(breach)
    return {
      en: `although ${level.en}`,
      fr: `alors que ${level.fr}`,
    }
  }),
  'rejects-without-token': did((breach) => {
    const level = expectedLevel(breach)
    return {
      en: `although ${level.en}`,
      fr: `alors que ${level.fr}`,
      events: breach.sent('request').slice(-2),
    }
  }),
  'accurate-retry-after': did((breach) => {
    const level = expectedLevel(breach)
    const waitMs = Math.round((1000 * (1 - level.tokens)) / breach.settings.rate)
    return {
      shows: ['retryAfter'],
      en: `but ${level.en}, with the next token due in ${waitMs} ms`,
      fr: `mais ${level.fr}, soit ${waitMs} ms avant le prochain jeton`,
    }
  }),
  'decides-immediately': notDecidedOnce,
  'relays-replies': did({
    en: 'although it had no such message from @service to relay',
    fr: 'alors qu’il n’avait aucun message de ce type à relayer',
  }),
  'every-request-answered': overdue(({ violation, event }) => ({
    en: 'it had received no response, error or rejection',
    fr: 'il n’avait reçu ni réponse, ni erreur, ni rejet',
    events: violation
      .all('message.delivered')
      .filter((arrival) => arrival.to === 'limiter' && 'id' in event && arrival.message.call === event.id),
  })),
}
