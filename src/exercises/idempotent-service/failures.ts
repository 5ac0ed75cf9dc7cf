// What a violation of each claim says.

import { fieldsOf } from '../../pattern-api/evidence.ts'
import { required } from '../../pattern-parts/accounts/events.ts'
import { formatClockSeconds } from '../../text/durations.ts'
import { type Breach, did, type Failures, overdue } from '../accounts/failure.ts'
import { quote } from '../accounts/quote.ts'
import type { ServiceSettings } from './monitors.ts'
import { type Deposit, depositOf, requestsFold } from './requests.ts'

/** The deposit that a reply or a saved balance is about. */
function depositIn({ event, message, before }: Breach): Deposit | undefined {
  const { call } = event.type === 'disk.written' ? fieldsOf(event.value) : message
  return depositOf(before(requestsFold), Number(call))
}

const arrivalsOf = ({ received }: Breach, { arrivals }: Deposit) =>
  received('add').filter(({ t }) => arrivals.includes(t))

const wrongValue = did((breach) => {
  const address = breach.received('set').find(({ message }) => message.call === breach.message.call)?.message.email
  const value = quote(address ?? depositIn(breach)?.applications.at(-1)?.balance)
  return {
    shows: ['value'],
    en: `although the value was ${value} just after that request was applied`,
    fr: `alors que la valeur était ${value} juste après l’application de cette requête`,
  }
})

const repeatedWork = did((breach) => {
  const deposit = required(depositIn(breach))
  const events = arrivalsOf(breach, deposit)
  const [first] = deposit.applications
  if (!first)
    return {
      en: 'too late for a deposit that was already in progress when its copy arrived',
      fr: 'trop tard pour un dépôt qui était déjà en cours à l’arrivée de sa copie',
      events,
    }
  const { en, fr } = formatClockSeconds(first.at)
  return {
    en: `although it had already applied that deposit at ${en}`,
    fr: `alors qu’il avait déjà appliqué ce dépôt à ${fr}`,
    events,
  }
})

export const failures: Failures<ServiceSettings> = {
  'new-value-returned': wrongValue,
  'same-response': wrongValue,
  'applied-key-recognized': repeatedWork,
  'processed-once': repeatedWork,
  'every-request-answered': overdue({
    shows: ['call', 'attempt'],
    en: 'it had sent no reply with that `call` and `attempt`',
    fr: 'il n’avait envoyé aucune réponse avec ces valeurs de `call` et `attempt`',
  }),
  'durable-before-response': did({
    en: 'although the effect of that request was not on its disk',
    fr: 'alors que l’effet de cette requête n’était pas sur son disque',
  }),
  'balance-adds-up': did((breach) => {
    const balance = quote(breach.before(requestsFold).ledger.account.balance)
    const amount = quote(depositIn(breach)?.amount ?? 0)
    return {
      shows: ['value'],
      en: `although its disk had a balance of ${balance}, and that call deposits ${amount}`,
      fr: `alors que le solde sur son disque était de ${balance}, et que cet appel dépose ${amount}`,
    }
  }),
  'takes-service-time': did((breach) => {
    const wait = breach.since(required(depositIn(breach)?.arrivals[0]))
    return {
      en: `${wait.en} after that deposit arrived, although processing takes ${breach.settings.serviceTime} ms`,
      fr: `${wait.fr} après l’arrivée de ce dépôt, alors que le traitement dure ${breach.settings.serviceTime} ms`,
    }
  }),
  'conflict-only-in-progress': did({
    en: 'although no other request with that key should have been in progress',
    fr: 'alors qu’aucune autre requête avec cette clé n’aurait dû être en cours',
  }),
}
