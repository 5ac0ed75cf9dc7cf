// What a violation of each claim says.
import type { SplitBrainSettings } from '../../patterns/split-brain/parameters.ts'
import { did, type Failures, overdue } from '../accounts/failure.ts'
import { exchangesFold } from './exchanges.ts'

const acceptedStale = did(({ before, sent }) => {
  const { token } = before(exchangesFold).accepted
  return {
    shows: ['token'],
    en: `although it had already accepted the higher token ${token}`,
    fr: `alors qu’il avait déjà accepté un token plus élevé, ${token}`,
    events: [sent('told', 'written').find(({ message }) => message.token === token)],
  }
})

export const failures: Failures<SplitBrainSettings> = {
  'no-stale-write-accepted': acceptedStale,
  'rejects-stale-tokens': acceptedStale,
  'replies-match-requests': did({
    shows: ['token', 'call'],
    en: 'which matches no request from that server',
    fr: 'ce qui ne correspond à aucune requête de ce serveur',
  }),
  'rejection-gives-highest-token': did(({ before }) => {
    const { token } = before(exchangesFold).accepted
    return {
      shows: ['token'],
      en: `although the highest token that it had accepted was ${token}`,
      fr: `alors que le plus grand token qu’il avait accepté était ${token}`,
    }
  }),
  'serves-latest-leader': did({
    en: 'although it had seen no token higher than that of this request',
    fr: 'alors qu’il n’avait vu aucun token plus élevé que celui de cette requête',
  }),
  'count-is-kept': did(({ before, sent }) => {
    const { sold } = before(exchangesFold).accepted
    return {
      shows: ['sold'],
      en: `although the highest count that it had acknowledged was ${sold}`,
      fr: `alors que le plus grand total qu’il avait acquitté était ${sold}`,
      events: sent('written').slice(-2),
    }
  }),
  'every-request-answered': overdue({
    en: 'it had sent no matching reply',
    fr: 'il n’avait envoyé aucune réponse correspondante',
  }),
}
