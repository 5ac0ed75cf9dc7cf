// The account of an invalid offer that wins. Those of the other two claims are shared with scatter-gather.

import { arrowOf } from '../../../pattern-parts/accounts/diagrams.ts'
import { required } from '../../../pattern-parts/accounts/events.ts'
import type { Account, Violation } from '../../../sim/violation.ts'
import { formatEuros } from '../../../text/numbers.ts'
import type { CompositionSettings } from '../parameters.ts'
import type { CompositionTrace } from '../protocol/trace.ts'

export function explainInvalidOffer(violation: Violation<CompositionSettings, CompositionTrace>): Account {
  const response = required(violation.cited('message.sent')[0])
  const { call, value } = required(response.message.type === 'response' ? response.message : null)
  const [shop, price] = [required(value.shop), required(value.price)]
  const offer = required(
    violation
      .all('message.delivered')
      .findLast(
        ({ from, message }) =>
          from === shop && message.type === 'result' && message.call === call && message.value?.price === price,
      ),
  )
  const [en, fr] = [formatEuros(price, 'en'), formatEuros(price, 'fr')]
  const label = { en, fr }
  return {
    what: {
      en: `@aggregator gave the client an offer of ${en} from @${shop}, although that is not a valid price.`,
      fr: `@aggregator a transmis au client une offre à ${fr} de @${shop}, alors que ce prix n’est pas valide.`,
    },
    marks: [
      { node: 'aggregator', label: { en: `chose ${en}`, fr: `retient ${fr}` }, isWrong: true },
      { node: shop, label: { en: `offered ${en}`, fr: `propose ${fr}` } },
    ],
    steps: [
      {
        event: offer,
        says: {
          en: `@aggregator receives an offer of ${en} from @${shop}, and keeps it without validating it.`,
          fr: `@aggregator reçoit de @${shop} une offre à ${fr}, et la conserve sans la valider.`,
        },
      },
      {
        event: response,
        says: {
          en: 'No offer is cheaper, so @aggregator sends this one to the client.',
          fr: 'Aucune offre n’est moins chère : @aggregator envoie donc celle-ci au client.',
        },
      },
    ],
    diagram: {
      kind: 'lanes',
      arrows: [arrowOf(violation, offer, { label })],
      points: [{ node: 'aggregator', t: response.t, label: { en: 'chosen', fr: 'retenue' }, isWrong: true }],
    },
  }
}
