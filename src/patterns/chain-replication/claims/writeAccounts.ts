// The accounts of an acknowledged write that is lost, and of a write that does not get through the chain.
import { messagesOfType, required } from '../../../pattern-parts/accounts/events.ts'
import { explainFailedOperation } from '../../../pattern-parts/accounts/failedOperation.ts'
import { lostMessageStep } from '../../../pattern-parts/accounts/lostMessage.ts'
import { timelineOf } from '../../../pattern-parts/accounts/timeline.ts'
import type { Account, AccountStep } from '../../../sim/violation.ts'
import { predecessorOf, SERVERS } from '../protocol/trace.ts'
import { hasStored, historiesFold, historyOf } from './histories.ts'
import { type ChainViolation, formatValue, responseTo } from './readAccount.ts'

export function explainLostWrite(violation: ChainViolation): Account {
  const acknowledged = required(violation.cited('operation.completed')[0])
  const takeover = required(violation.cited('node.state')[0])
  const response = required(responseTo(violation, acknowledged.id))
  const [head, value] = [takeover.node, formatValue(acknowledged.value)]
  const sent = {
    event: response,
    label: value,
    says: {
      en: `@${response.from} acknowledges ${value}, which @${head} does not have.`,
      fr: `@${response.from} acquitte ${value}, que @${head} ne possède pas.`,
    },
  }
  const received = {
    event: acknowledged,
    node: 'writer',
    label: { en: `wrote ${value}`, fr: `a écrit ${value}` },
    says: {
      en: `@writer learns that the write ${value} has succeeded.`,
      fr: `@writer apprend que l’écriture ${value} a réussi.`,
    },
  }
  return {
    what: {
      en: `@${head} took over as head without ${value}, a write that @${response.from} acknowledged to @writer.`,
      fr: `@${head} a pris la tête de la chaîne sans ${value}, une écriture que @${response.from} a acquittée auprès de @writer.`,
    },
    ...timelineOf(violation, [sent, received], {
      event: takeover,
      node: head,
      label: { en: `head without ${value}`, fr: `tête sans ${value}` },
      says: {
        en: `@${head} becomes the head, and accepts nothing more from its old predecessor.`,
        fr: `@${head} devient la tête, et n’accepte plus rien de son ancien prédécesseur.`,
      },
    }),
  }
}

const RELIABLE_LINKS = {
  en: 'Chain replication needs one server that never crashes, and links that deliver every message in order.',
  fr: 'La réplication en chaîne exige un serveur qui ne plante jamais, et des liens qui livrent tous les messages dans l’ordre.',
}

const THE_WRITE = { en: 'The write', fr: 'L’écriture' }

/** Finds the server that received the write but could not store it, because it lacked an earlier one. */
function findGap(violation: ChainViolation, call: number) {
  const event = messagesOfType(violation.all('message.delivered'), 'forward').findLast(
    ({ message }) => message.call === call,
  )
  if (!event || hasStored(violation.fold(historiesFold), event.to, call)) return undefined
  const missing = historyOf(violation.fold(historiesFold), event.to).version + 1
  return missing < event.message.version ? { event, missing } : undefined
}

/** Finds the change of chain that took out the server to which a version was last sent, and put `node` in its place. */
function findRelink(violation: ChainViolation, node: string, removed: string, version: number): AccountStep[] {
  const event = messagesOfType(violation.all('message.delivered'), 'configure').find(
    ({ to, message: { chain } }) => predecessorOf(chain, node) === to && !chain.includes(removed),
  )
  const isResent = messagesOfType(violation.all('message.sent'), 'forward').some(
    ({ to, message }) => to === node && message.version === version,
  )
  if (!event || isResent) return []
  const says = {
    en: `@${event.from} links @${event.to} directly to @${node}, but version ${version} is never resent.`,
    fr: `@${event.from} relie directement @${event.to} à @${node}, mais la version ${version} n’est jamais renvoyée.`,
  }
  return [{ event, says }]
}

export function explainStuckWrite(violation: ChainViolation): Account {
  const call = required(violation.cited('operation.invoked')[0]).id
  const losses = messagesOfType(violation.all('message.dropped'), 'put', 'forward', 'saved')
  const gap = findGap(violation, call)
  if (!gap) {
    const loss = losses.findLast(({ message }) => message.call === call)
    const step = loss && lostMessageStep(loss, loss.message.type === 'saved' ? undefined : THE_WRITE)
    return { ...explainFailedOperation(violation, step ? [step] : []), limit: loss && RELIABLE_LINKS }
  }
  const { event, missing } = gap
  const { to: node, message } = event
  const loss = messagesOfType(losses, 'forward').findLast(
    (lost) => lost.message.version === missing && SERVERS.indexOf(lost.to) <= SERVERS.indexOf(node),
  )
  const value = formatValue(message.value)
  const lost = loss ? formatValue(loss.message.value) : ''
  const name = { en: `Version ${missing} (${lost})`, fr: `La version ${missing} (${lost})` }
  const says = {
    en: `@${node} cannot store version ${message.version} (${value}), because it lacks version ${missing}.`,
    fr: `@${node} ne peut pas enregistrer la version ${message.version} (${value}), car il lui manque la version ${missing}.`,
  }
  const account = explainFailedOperation(violation, [...(loss ? [lostMessageStep(loss, name)] : []), { event, says }])
  const relink = loss ? findRelink(violation, node, loss.to, missing) : []
  return {
    ...account,
    // The change of chain takes the place of the request's start.
    steps: [...relink, ...account.steps.slice(relink.length)],
    what: {
      en: `The write ${value} had to succeed, but it stopped at @${node}, which lacked an earlier write.`,
      fr: `L’écriture ${value} devait aboutir, mais elle est restée bloquée devant @${node}, auquel il manquait une écriture antérieure.`,
    },
    marks: [...account.marks, { node, label: { en: `lacks version ${missing}`, fr: `sans la version ${missing}` } }],
    limit: RELIABLE_LINKS,
  }
}
