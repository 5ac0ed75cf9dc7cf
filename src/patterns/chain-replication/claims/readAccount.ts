// The account of a read that is not linearizable: which server answered it, and what that server had.
import { messagesOfType } from '../../../pattern-parts/accounts/events.ts'
import type { RegisterCall } from '../../../pattern-parts/accounts/registerCalls.ts'
import { explainWrongRead } from '../../../pattern-parts/accounts/wrongRead.ts'
import type { AccessOf } from '../../../sim/history/calls.ts'
import type { Account, AccountStep, Mark, Violation } from '../../../sim/violation.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import type { ChainSettings } from '../parameters.ts'
import { masterFields } from '../protocol/master.ts'
import { type ChainTrace, tailOf } from '../protocol/trace.ts'
import { hasStored, historiesFold, historyOf } from './histories.ts'

export type ChainViolation = Violation<ChainSettings, ChainTrace>
type Call = RegisterCall<ChainTrace>

export const accessOf: AccessOf<ChainTrace> = (operation, result) =>
  operation.type === 'put'
    ? { kind: 'write', key: 'x', value: operation.value }
    : { kind: 'read', key: 'x', values: result === null ? [] : [result] }

export const formatValue = (value: number | null): string => `x=${value ?? '∅'}`

/** The first response that a server sent for this call. */
export const responseTo = ({ all }: ChainViolation, call: number) =>
  messagesOfType(all('message.sent'), 'saved', 'found').find(({ message }) => message.call === call)

/** Says so if the newer value was shown to a client before the tail had it. */
function findEarlyResponse(violation: ChainViolation, witness: Call, missed: Call): AccountStep[] {
  const event = responseTo(violation, witness.invoked.id)
  if (!event) return []
  const { from, message } = event
  const histories = violation.fold(historiesFold, event)
  const tail = tailOf(historyOf(histories, from).chain)
  if (tail === from || hasStored(histories, tail, missed.invoked.id)) return []
  const value = formatValue(message.value)
  const verb = message.type === 'saved' ? { en: 'acknowledges', fr: 'acquitte' } : { en: 'returns', fr: 'renvoie' }
  const says = {
    en: `@${from} ${verb.en} ${value}, which has not reached the tail, @${tail}.`,
    fr: `@${from} ${verb.fr} ${value}, qui n’a pas atteint la queue, @${tail}.`,
  }
  return [{ event, says }]
}

const FAIL_STOP = {
  en: 'Chain replication assumes that a removed server has stopped. A master cannot tell that from silence, so real systems also make each server hold a lease.',
  fr: 'La réplication en chaîne suppose qu’un serveur retiré est arrêté. Son silence ne le prouve pas, et les systèmes réels imposent donc aussi un bail à chaque serveur.',
}

interface OldAnswer extends AccountStep {
  readonly mark: Mark
  readonly limit?: LocalizedText
  readonly earlier?: readonly AccountStep[]
}

function findRemoval({ all }: ChainViolation, server: string): AccountStep[] {
  const event = all('node.context').find(
    (change) => change.node === 'master' && masterFields.changedBy(change).chain?.includes(server) === false,
  )
  const says = {
    en: `@master has not heard from @${server} in time, and removes it from the chain. It gets no more writes.`,
    fr: `Sans nouvelles de @${server} dans les délais, @master le retire de la chaîne. Il ne reçoit plus aucune écriture.`,
  }
  return event ? [{ event, says }] : []
}

function findOldAnswer(violation: ChainViolation, read: Call, missed: Call): OldAnswer | undefined {
  const event = responseTo(violation, read.invoked.id)
  if (!event || missed.invoked.operation.type !== 'put') return undefined
  const { from: node, message } = event
  const histories = violation.fold(historiesFold, event)
  const [old, newer] = [formatValue(message.value), formatValue(missed.invoked.operation.value)]
  if (!histories.chain.includes(node))
    return {
      event,
      mark: { node, label: { en: 'removed', fr: 'retiré' } },
      limit: FAIL_STOP,
      earlier: findRemoval(violation, node),
      says: {
        en: `@${node} does not know that @master has removed it, and returns ${old}.`,
        fr: `@${node} ignore que @master l’a retiré de la chaîne, et renvoie ${old}.`,
      },
    }
  if (!hasStored(histories, node, missed.invoked.id))
    return {
      event,
      mark: { node, label: { en: `lacked ${newer}`, fr: `sans ${newer}` } },
      says: {
        en: `@${node} does not have ${newer}, and returns ${old}.`,
        fr: `@${node} n’a pas ${newer}, et renvoie ${old}.`,
      },
    }
  const { recent, committed } = historyOf(histories, node)
  if (!recent.some(({ call, version }) => call === missed.invoked.id && version > committed)) return undefined
  return {
    event,
    mark: { node, label: { en: `returned ${old}`, fr: `a renvoyé ${old}` } },
    says: {
      en: `@${node} has ${newer} but no acknowledgement for it yet, and returns ${old}.`,
      fr: `@${node} a bien ${newer}, mais pas encore son acquittement, et renvoie ${old}.`,
    },
  }
}

export function explainRead(violation: ChainViolation): Account {
  const answers: OldAnswer[] = []
  const account = explainWrongRead(violation, accessOf, {
    findCauses: ({ read, witness, missed }) => {
      if (!witness || !missed) return []
      const answer = findOldAnswer(violation, read, missed)
      if (answer) answers.push(answer)
      const earlyResponse = findEarlyResponse(violation, witness, missed)
      // There is room for only one step before the answer.
      const before = earlyResponse.length > 0 ? earlyResponse : (answer?.earlier ?? [])
      return [...before, ...answers.map(({ event, says }) => ({ event, says }))]
    },
  })
  return { ...account, marks: [...account.marks, ...answers.map(({ mark }) => mark)], limit: answers[0]?.limit }
}
