// What went wrong in each violation: a response that a single account could not have given, or a customer not served.

import { hasDamagedDisk } from '../../../pattern-parts/accounts/dataLoss.ts'
import { barOf, operationsDiagram } from '../../../pattern-parts/accounts/diagrams.ts'
import { type ClientOperation, operationOf, required } from '../../../pattern-parts/accounts/events.ts'
import { explainFailedOperation } from '../../../pattern-parts/accounts/failedOperation.ts'
import { lostMessageStep } from '../../../pattern-parts/accounts/lostMessage.ts'
import type { MessageSent, OperationInvoked } from '../../../sim/trace.ts'
import type { Account, AccountStep, Violation } from '../../../sim/violation.ts'
import { formatAmount } from '../../../text/numbers.ts'
import { atmsOf, type CapSettings } from '../parameters.ts'
import { changeOf } from '../protocol/account.ts'
import { durableRecord } from '../protocol/atm.ts'
import { isQuorum, votesOf } from '../protocol/quorum.ts'
import type { CapTrace } from '../protocol/trace.ts'
import { historyFold } from './history.ts'

type CapViolation = Violation<CapSettings, CapTrace>
type Request = ClientOperation<CapTrace>

/** A response, with the balance that the ATM started from. `did` and `label` follow the ATM's name. */
function responseOf({ invoked, completed }: Request) {
  const { done, left } = required(completed?.value)
  const change = changeOf(invoked.operation)
  const before = done ? left - change : left
  const [amount, balance] = [formatAmount(Math.abs(change)), formatAmount(before)]
  if (change === 0) {
    const label = { en: `shows ${balance.en}`, fr: `affiche ${balance.fr}` }
    return {
      before,
      label,
      did: { en: `showed a balance of ${balance.en}`, fr: `a affiché un solde de ${balance.fr}` },
    }
  }
  const [label, did] = !done
    ? [
        { en: 'declines', fr: 'refuse' },
        { en: 'declined to pay', fr: 'a refusé de verser' },
      ]
    : change < 0
      ? [
          { en: 'pays', fr: 'verse' },
          { en: 'paid out', fr: 'a versé' },
        ]
      : [
          { en: 'credits', fr: 'crédite' },
          { en: 'took a deposit of', fr: 'a encaissé' },
        ]
  return {
    before,
    label: { en: `${label.en} ${amount.en}`, fr: `${label.fr} ${amount.fr}` },
    did: {
      en: `${did.en} ${amount.en} on a balance of ${balance.en}`,
      fr: `${did.fr} ${amount.fr} sur un solde de ${balance.fr}`,
    },
  }
}

function responseStep(request: Request): AccountStep {
  const event = required(request.completed)
  const { label } = responseOf(request)
  const left = formatAmount(required(event.value).left)
  const isRead = request.invoked.operation.type === 'balance'
  const rest = isRead
    ? { en: '', fr: '' }
    : { en: `, and reports a balance of ${left.en}`, fr: `, et annonce un solde de ${left.fr}` }
  return {
    event,
    says: { en: `@${event.client} ${label.en}${rest.en}.`, fr: `@${event.client} ${label.fr}${rest.fr}.` },
  }
}

const DISK_LOSS = {
  en: 'A majority protects the account only if each ATM keeps on disk what it has voted for.',
  fr: 'La majorité ne protège le compte que si chaque distributeur conserve sur disque ce qu’il a voté.',
}

export function explainWrongResponse(violation: CapViolation): Account {
  const request = operationOf(violation, required(violation.cited('operation.completed').at(-1)).id)
  const event = required(request.completed)
  const { client: atm } = event
  const limit = hasDamagedDisk(violation) ? DISK_LOSS : undefined
  if (!event.value) return { ...explainFalseFailure(request), limit }
  const { before, label, did } = responseOf(request)
  const { paidBalance } = violation.fold(historyFold(atmsOf(violation.settings)))
  const confirmed = paidBalance - (event.value.left - before)
  const truth = formatAmount(confirmed)
  const reason =
    confirmed === before
      ? { en: 'which contradicts the earlier responses', fr: 'ce qui contredit les réponses précédentes' }
      : {
          en: `although the transactions already confirmed had left ${truth.en}`,
          fr: `alors que les opérations déjà confirmées avaient laissé ${truth.fr}`,
        }
  const missed = findMissedChange(violation, request)
  const missedLook = missed && { label: responseOf(missed).label }
  const isElsewhere = missed && missed.invoked.client !== atm
  return {
    what: { en: `@${atm} ${did.en}, ${reason.en}.`, fr: `@${atm} ${did.fr}, ${reason.fr}.` },
    marks: [
      { node: atm, label, isWrong: true },
      ...(isElsewhere && missedLook ? [{ node: missed.invoked.client, ...missedLook }] : []),
    ],
    steps: [
      ...(missed ? [responseStep(missed), missedUpdateStep(violation, missed, request)] : []),
      ...timeoutSteps(violation, request),
      responseStep(request),
    ],
    diagram: operationsDiagram([
      ...(missed && missedLook ? [barOf(missed, missedLook)] : []),
      barOf(request, { label, isWrong: true }),
    ]),
    limit,
  }
}

/** Other responses can show the effect of a request that is then reported as failed. */
function explainFalseFailure(request: Request): Account {
  const event = required(request.completed)
  const atm = `@${event.client}`
  const look = { label: { en: 'failed', fr: 'échec' }, isWrong: true }
  return {
    what: {
      en: `${atm} reported a request as failed, although other responses had already shown its effect.`,
      fr: `${atm} a déclaré une requête en échec, alors que d’autres réponses en avaient déjà montré l’effet.`,
    },
    marks: [{ node: event.client, ...look }],
    steps: [
      {
        event,
        says: {
          en: `${atm} tells its customer that the request has failed.`,
          fr: `${atm} annonce à son client que la requête a échoué.`,
        },
      },
    ],
    diagram: { kind: 'lanes', bars: [barOf(request, look)] },
  }
}

/** The latest confirmed deposit or withdrawal that is missing from the replica of the ATM that responds. */
function findMissedChange(violation: CapViolation, { invoked, completed }: Request): Request | undefined {
  const stored = violation.all('disk.written').findLast(({ node }) => node === invoked.client)
  const account = (stored && durableRecord.writtenBy(stored)?.account) ?? {}
  const changes = new Set(
    violation.all('operation.invoked').flatMap(({ id, operation }) => (changeOf(operation) === 0 ? [] : id)),
  )
  const missed = violation
    .all('operation.completed')
    .findLast(
      (event) =>
        event !== completed &&
        event.value?.done &&
        changes.has(event.id) &&
        event.id > (account[event.client]?.call ?? -1),
    )
  return missed && operationOf(violation, missed.id)
}

function missedUpdateStep({ all }: CapViolation, missed: Request, { invoked }: Request): AccountStep {
  const { client: origin, id } = missed.invoked
  const lost = all('message.dropped').find(
    ({ to, message }) =>
      to === invoked.client && message.type === 'book' && (message.account[origin]?.call ?? -1) >= id,
  )
  if (lost) return lostMessageStep(lost, { en: 'The update', fr: 'La mise à jour' })
  const says = {
    en: `@${invoked.client}’s replica does not have that transaction.`,
    fr: `Cette opération ne figure pas dans le réplica de @${invoked.client}.`,
  }
  return { event: invoked.t > required(missed.completed).t ? invoked : required(missed.completed), says }
}

function timeoutSteps({ trace }: CapViolation, { completed }: Request): AccountStep[] {
  const event = trace[completed?.cause ?? -1]
  if (event?.type !== 'timer.fired') return []
  const says = {
    en: `@${event.node} times out without a majority, and falls back on its own replica.`,
    fr: `Faute de majorité avant le timeout, @${event.node} se rabat sur son propre réplica.`,
  }
  return [{ event, says }]
}

export function explainUnservedRequest(violation: CapViolation): Account {
  const invoked = required(violation.cited('operation.invoked')[0])
  const isOwn = ({ t, from, to }: Pick<MessageSent<CapTrace>, 't' | 'from' | 'to'>) =>
    t >= invoked.t && [from, to].includes(invoked.client)
  const lost = violation.all('message.dropped').find(isOwn)
  const refusal = violation
    .all('message.delivered')
    .find((event) => isOwn(event) && event.to === invoked.client && event.message.type === 'taken')
  const refused = refusal && {
    event: refusal,
    says: {
      en: `@${refusal.from} refuses its vote, because another ATM has started a more recent round.`,
      fr: `@${refusal.from} refuse sa voix, car un autre distributeur a lancé un vote plus récent.`,
    },
  }
  const obstacle = lost ? lostMessageStep(lost) : refused
  return explainFailedOperation(violation, [...waitSteps(violation, invoked), ...(obstacle ? [obstacle] : [])])
}

/** Whose agreement the ATM needs. */
function waitSteps({ all, settings, variant }: CapViolation, invoked: OperationInvoked<CapTrace>): AccountStep[] {
  const atm = `@${invoked.client}`
  const asks = all('message.sent').filter(({ from, message }) => from === invoked.client && message.type === 'ask')
  const event = asks.find(({ message }) => message.type === 'ask' && message.call === invoked.id)
  if (!event) return []
  const says = isQuorum(votesOf(atmsOf(settings), variant === 'ca'), [event.to])
    ? {
        en: `${atm} may not decide alone, so it asks the primary, @${event.to}.`,
        fr: `${atm} n’a pas le droit de décider, et s’adresse donc au primaire, @${event.to}.`,
      }
    : {
        en: `${atm} needs a majority, so it asks the other ATMs for their votes.`,
        fr: `${atm} a besoin d’une majorité, et demande donc leur voix aux autres distributeurs.`,
      }
  return [{ event, says }]
}
