import { arrowOf, barOf } from '../../../pattern-parts/accounts/diagrams.ts'
import { causesOf, operationOf, required } from '../../../pattern-parts/accounts/events.ts'
import { explainFailedOperation } from '../../../pattern-parts/accounts/failedOperation.ts'
import { findHoldUp } from '../../../pattern-parts/accounts/holdUp.ts'
import type { MessageSent, OperationCompleted } from '../../../sim/trace.ts'
import type { Account, AccountStep, Violation } from '../../../sim/violation.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { formatAmount } from '../../../text/numbers.ts'
import type { BffSettings } from '../parameters.ts'
import { priceRecords } from '../protocol/prices.ts'
import { shownBy } from '../protocol/screens.ts'
import type { BffTrace } from '../protocol/trace.ts'

type BffViolation = Violation<BffSettings, BffTrace>

export function explainOverFetching(violation: BffViolation): Account {
  const response = required(violation.cited('message.sent')[0])
  const { from, to, message } = response
  const { call, fields } = required(message.type === 'response' ? message : null)
  const request = required(
    violation.all('message.sent').findLast((event) => event.from === to && event.message.call === call),
  )
  const shown = shownBy(to).length
  const label = { en: `${fields} fields`, fr: `${fields} champs` }
  return {
    what: {
      en: `@${from} sent ${fields} fields per product in one response to @${to}, whose whole screen displays only ${shown}.`,
      fr: `@${from} a envoyé ${fields} champs par produit en une seule réponse à @${to}, dont l’écran entier n’en affiche que ${shown}.`,
    },
    marks: [
      { node: from, label: { en: `sent ${fields} fields`, fr: `envoie ${fields} champs` }, isWrong: true },
      { node: to, label: { en: `displays ${shown}`, fr: `en affiche ${shown}` } },
    ],
    steps: [
      {
        event: request,
        says: {
          en: `@${to} requests a list of products, and needs ${shown} fields of each.`,
          fr: `@${to} demande une liste de produits, et a besoin de ${shown} champs pour chacun.`,
        },
      },
      {
        event: response,
        says: {
          en: `@${from} gives every client the same response, so it sends all ${fields} fields of the resource.`,
          fr: `@${from} fait la même réponse à tous les clients, et envoie donc les ${fields} champs de la ressource.`,
        },
      },
    ],
    diagram: {
      kind: 'lanes',
      arrows: [arrowOf(violation, request, { label: { en: `needs ${shown}`, fr: `${shown} utiles` } })],
      points: [{ node: from, t: response.t, label, isWrong: true }],
    },
  }
}

const LOST_RULE = {
  en: 'Keeping the pricing rule in one place assumes that its disk keeps the data intact.',
  fr: 'Garder la règle de calcul des prix à un seul endroit suppose que son disque conserve les données intactes.',
}

const SEPARATE_COPIES = {
  en: 'Copies of a rule can always drift apart. To change the price on every screen, use the shared pricing service and change it there.',
  fr: 'Les copies d’une règle peuvent toujours diverger. Pour changer le prix sur tous les écrans, activez le service de tarifs partagé et modifiez-le dans ce service.',
}

export function explainStalePrice(violation: BffViolation): Account {
  const [fresh, stale] = [
    required(violation.cited('operation.completed')[0]),
    required(violation.cited('operation.completed')[1]),
  ]
  const [newPrice, oldPrice] = [formatAmount(required(fresh.value)), formatAmount(required(stale.value))]
  const [freshSource, staleSource] = [findPricing(violation, fresh), findPricing(violation, stale)]
  const change = violation
    .all('disk.written')
    .findLast((event) => event.node === freshSource.from && priceRecords.writtenBy(event) === fresh.value)
  const isSameCopy = freshSource.from === staleSource.from
  const node = staleSource.from
  const lowered = {
    en: `@${freshSource.from} lowers its price to ${newPrice.en}.`,
    fr: `@${freshSource.from} baisse son prix à ${newPrice.fr}.`,
  }
  const reason = isSameCopy
    ? {
        en: `@${node} no longer has the new price, and responds with ${oldPrice.en}.`,
        fr: `@${node} n’a plus le nouveau prix, et répond ${oldPrice.fr}.`,
      }
    : {
        en: `@${node} has its own copy of the pricing rule, which still gives ${oldPrice.en}.`,
        fr: `@${node} a sa propre copie de la règle de calcul des prix, qui donne encore ${oldPrice.fr}.`,
      }
  const shows = (event: typeof fresh, { en, fr }: LocalizedText) => ({
    event,
    says: { en: `@${event.client} shows ${en}.`, fr: `@${event.client} affiche ${fr}.` },
  })
  return {
    what: {
      en: `@${stale.client} showed ${oldPrice.en} on a screen that was opened after @${fresh.client} had shown the new price of ${newPrice.en}.`,
      fr: `@${stale.client} a affiché ${oldPrice.fr} sur une page ouverte alors que @${fresh.client} avait déjà affiché le nouveau prix de ${newPrice.fr}.`,
    },
    marks: [
      {
        node: stale.client,
        label: { en: `old price ${oldPrice.en}`, fr: `ancien prix ${oldPrice.fr}` },
        isWrong: true,
      },
      ...(fresh.client === stale.client
        ? []
        : [{ node: fresh.client, label: { en: `new price ${newPrice.en}`, fr: `nouveau prix ${newPrice.fr}` } }]),
    ],
    steps: [
      ...(change ? [{ event: change, says: lowered }] : []),
      shows(fresh, newPrice),
      { event: staleSource, says: reason },
      shows(stale, oldPrice),
    ],
    diagram: {
      kind: 'lanes',
      bars: [
        barOf(operationOf(violation, fresh.id), { label: newPrice }),
        barOf(operationOf(violation, stale.id), { label: oldPrice, isWrong: true }),
      ],
    },
    limit: isSameCopy ? LOST_RULE : SEPARATE_COPIES,
  }
}

/** The message in which a screen's price left the node that holds the pricing rule. */
function findPricing(violation: BffViolation, shown: OperationCompleted<BffTrace>): MessageSent<BffTrace> {
  const sent = causesOf(violation, shown).filter((event) => event.type === 'message.sent')
  return required(sent.find(({ message }) => message.type === 'priced') ?? sent[0])
}

const SHARED_BACKEND = {
  en: 'Clients that share one backend all fail when it does. A BFF for each client is meant to confine such a crash, but we could not test it with this fault, because that variant has no shared backend to crash.',
  fr: 'Les clients qui partagent un backend tombent tous en panne avec lui. Un BFF par client sert à circonscrire un tel crash, mais nous n’avons pas pu le tester avec cette panne, car cette variante n’a pas de backend partagé.',
}

const CUT_OFF = {
  en: 'A BFF only shields a client from the other clients’ backends. Here, the network between this client and its own backend has failed.',
  fr: 'Un BFF protège seulement un client des backends des autres. Ici, c’est le réseau entre ce client et son propre backend qui a lâché.',
}

export function explainBlankScreen(violation: BffViolation): Account {
  const causes = findCause(violation)
  const lost = causes.map(({ event }) => event).find((event) => event.type === 'message.dropped')
  const isBackendDown =
    violation.nodes().backend?.status === 'crashed' || (lost?.to === 'backend' && lost.reason === 'crashed')
  const { client } = required(violation.cited('operation.invoked')[0])
  const isCutOff = lost && lost.reason !== 'crashed' && [lost.from, lost.to].includes(client)
  return {
    ...explainFailedOperation(violation, causes),
    limit: isBackendDown ? SHARED_BACKEND : isCutOff ? CUT_OFF : undefined,
  }
}

function findCause(violation: BffViolation): AccountStep[] {
  const { client, id } = required(violation.cited('operation.invoked')[0])
  // A backend numbers its calls to the pricing service separately.
  const isOfScreen = ({ from, to, message }: Pick<MessageSent<BffTrace>, 'from' | 'to' | 'message'>) =>
    message.call === id && (from === client || to === client)
  const error = violation.all('message.sent').find((event) => isOfScreen(event) && event.message.type === 'error')
  if (error?.message.type !== 'error') return findHoldUp(violation, isOfScreen)
  const says = error.message.missing
    ? {
        en: `@${error.from} gets no price from @prices. The price is required, so the whole response is an error.`,
        fr: `@${error.from} n’obtient pas le prix auprès de @prices. Ce champ étant obligatoire, toute la réponse est une erreur.`,
      }
    : { en: `@${error.from} responds with an error.`, fr: `@${error.from} répond par une erreur.` }
  return [{ event: error, says }]
}
