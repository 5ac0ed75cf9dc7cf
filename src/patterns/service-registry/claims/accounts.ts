import { arrowOf, deadlineAt } from '../../../pattern-parts/accounts/diagrams.ts'
import { required } from '../../../pattern-parts/accounts/events.ts'
import { explainFailedOperation } from '../../../pattern-parts/accounts/failedOperation.ts'
import { findHoldUp } from '../../../pattern-parts/accounts/holdUp.ts'
import { lostMessageStep } from '../../../pattern-parts/accounts/lostMessage.ts'
import type { MessageSent } from '../../../sim/trace.ts'
import type { Account, AccountStep, Violation } from '../../../sim/violation.ts'
import { formatDuration } from '../../../text/durations.ts'
import { withCount } from '../../../text/grammar.ts'
import type { RegistrySettings } from '../parameters.ts'
import { registryFields } from '../protocol/registry.ts'
import type { RegistryTrace } from '../protocol/trace.ts'
import { isServer, noCallToDeadServer } from './monitors.ts'

type RegistryViolation = Violation<RegistrySettings, RegistryTrace>

/** The last list of instances that a caller had received at `t` (µs). */
function findLastList({ all }: RegistryViolation, t: number) {
  const event = all('message.delivered').findLast((event) => event.t <= t && event.message.type === 'servers')
  return event?.message.type === 'servers' ? { event, servers: event.message.servers } : undefined
}

export function explainCallToDead(violation: RegistryViolation): Account {
  const request = required(violation.cited('message.sent')[0])
  const { from: caller, to: instance } = request
  const downAt = required(violation.fold(noCallToDeadServer(violation.settings)).down[instance]).t
  const { en, fr } = formatDuration(request.t - downAt)
  const heartbeats = violation
    .all('message.delivered')
    .filter(({ from, message }) => from === instance && message.type === 'renew')
  const label = { en: 'still called', fr: 'encore appelée' }
  return {
    what: {
      en: `@${caller} sent a request to @${instance}, which had been unresponsive for ${en} and should have been off its list by then.`,
      fr: `@${caller} a envoyé une requête à @${instance}, qui ne répondait plus depuis ${fr} et n’aurait plus dû figurer sur sa liste.`,
    },
    marks: [
      { node: instance, label, isWrong: true },
      { node: caller, label: { en: 'stale list', fr: 'liste obsolète' } },
    ],
    steps: [
      ...heartbeats.slice(-1).map((event) => ({
        event,
        says: {
          en: `The last heartbeat from @${instance} reaches @registry.`,
          fr: `Le dernier heartbeat de @${instance} parvient à @registry.`,
        },
      })),
      ...findMissedEviction(violation, instance),
      ...findStaleList(violation, instance),
      {
        event: request,
        says: {
          en: `@${caller} still sends requests to @${instance}.`,
          fr: `@${caller} envoie encore des requêtes à @${instance}.`,
        },
      },
    ],
    diagram: {
      kind: 'lanes',
      bars: [{ node: instance, from: downAt, to: null, label: { en: 'unresponsive', fr: 'ne répond plus' } }],
      points: [{ node: caller, t: request.t, label: { en: 'request', fr: 'requête' }, isWrong: true }],
    },
  }
}

function findMissedEviction({ nodes, all }: RegistryViolation, instance: string): AccountStep[] {
  const { registry } = nodes()
  const event = all('node.state').findLast(({ node }) => node === 'registry')
  if (!event || registry?.state !== 'preserving' || !registryFields.of(registry).listed?.includes(instance)) return []
  const says = {
    en: 'Too many heartbeats are missing, so @registry suspects the network, enters self-preservation and stops evicting.',
    fr: 'Trop de heartbeats manquent : @registry soupçonne le réseau, passe en autopréservation et suspend les évictions.',
  }
  return [{ event, says }]
}

function findStaleList(violation: RegistryViolation, instance: string): AccountStep[] {
  const list = findLastList(violation, violation.event.t)
  if (!list?.servers.includes(instance)) return []
  const says = {
    en: `@${list.event.to} receives its latest list from @registry, and @${instance} is on it.`,
    fr: `@${list.event.to} reçoit de @registry sa liste la plus récente, où figure @${instance}.`,
  }
  return [{ event: list.event, says }]
}

const NO_DISCOVERY = {
  en: 'Callers learn about instances only from the registry, so they discover no new one while it is down.',
  fr: 'Les appelants ne connaissent les instances que par le registre : tant qu’il est en panne, ils n’en découvrent aucune nouvelle.',
}

export function explainUndiscovered(violation: RegistryViolation): Account {
  const joined = required(violation.cited('node.joined')[0])
  const { node } = joined
  const { en, fr } = formatDuration(violation.event.t - joined.t)
  const lost = violation
    .all('message.dropped')
    .find(({ from, t, message }) => from === node && t >= joined.t && message.type === 'register')
  const list = findLastList(violation, violation.event.t)
  const omission = list && !list.servers.includes(node) ? [list.event] : []
  const label = { en: 'no requests', fr: 'aucune requête' }
  return {
    what: {
      en: `@${node} had been running for ${en}, long enough to be discovered, but had still not been sent a single request.`,
      fr: `@${node} fonctionnait depuis ${fr}, un délai suffisant pour sa découverte, mais aucune requête ne lui avait encore été envoyée.`,
    },
    marks: [{ node, label, isWrong: true }],
    steps: [
      {
        event: joined,
        says: { en: `@${node} starts, and tries to register.`, fr: `@${node} démarre et tente de s’enregistrer.` },
      },
      ...(lost ? [lostMessageStep(lost, { en: 'The registration', fr: 'La demande d’enregistrement' })] : []),
      ...omission.map((event) => ({
        event,
        says: {
          en: `@${event.to} receives its latest list from @registry, and @${node} is not on it.`,
          fr: `@${event.to} reçoit de @registry sa liste la plus récente, où ne figure pas @${node}.`,
        },
      })),
      {
        event: violation.event,
        says: { en: `No request has gone to @${node} yet.`, fr: `Aucune requête n’a encore été envoyée à @${node}.` },
      },
    ],
    diagram: {
      kind: 'lanes',
      bars: [{ node, from: joined.t, to: null, label, isWrong: true }],
      arrows: lost ? [arrowOf(violation, lost, { label: { en: 'register', fr: 'enregistrement' } })] : [],
      line: deadlineAt(violation.event.t),
    },
    limit: violation.nodes().registry?.status === 'up' ? undefined : NO_DISCOVERY,
  }
}

export function explainFailedRequest(violation: RegistryViolation): Account {
  const { id } = required(violation.cited('operation.invoked')[0])
  const isOfCall = ({ message }: Pick<MessageSent<RegistryTrace>, 'message'>) =>
    message.type !== 'register' &&
    message.type !== 'renew' &&
    message.type !== 'cancel' &&
    message.type !== 'unknown' &&
    message.call === id
  const sent = violation.all('message.sent').filter(isOfCall)
  const request = sent.find(({ to, message }) => message.type === 'request' && isServer(to))
  const lookup = sent.find(({ message }) => message.type === 'lookup')
  const isListed = violation
    .all('message.delivered')
    .some((event) => isOfCall(event) && event.message.type === 'servers')
  const cause =
    lookup && !isListed ? [describeLookup(lookup)] : findShortList(violation, (request ?? violation.event).t)
  return explainFailedOperation(violation, [...cause, ...findHoldUp(violation, isOfCall, violation.settings.queue)])
}

const describeLookup = (event: MessageSent<RegistryTrace>): AccountStep => ({
  event,
  says: {
    en: `@${event.from} has no cache, so it must first get the list of instances from @registry.`,
    fr: `Faute de cache, @${event.from} doit d’abord obtenir la liste des instances auprès de @registry.`,
  },
})

function findShortList(violation: RegistryViolation, t: number): AccountStep[] {
  const list = findLastList(violation, t)
  const total = violation.settings.servers
  if (!list || list.servers.length >= total) return []
  const {
    event,
    servers: { length },
  } = list
  const says =
    length === 0
      ? {
          en: `@${event.to} receives an empty list, so it has no instance to call.`,
          fr: `@${event.to} reçoit une liste vide, et n’a donc aucune instance à appeler.`,
        }
      : {
          en: `@${event.to} receives a list with only ${length} of the ${total} instances.`,
          fr: `@${event.to} reçoit une liste qui ne compte ${withCount('que', length, 'une')} des ${total} instances.`,
        }
  return [{ event, says }]
}
