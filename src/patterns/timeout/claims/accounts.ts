// What went wrong when a server kept an abandoned call, or the client waited too long.

import { barOf } from '../../../pattern-parts/accounts/diagrams.ts'
import { operationOf, required } from '../../../pattern-parts/accounts/events.ts'
import { lostMessageStep } from '../../../pattern-parts/accounts/lostMessage.ts'
import { handlingOf, isPausedAt } from '../../../pattern-parts/accounts/pauses.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import type { MessageDelivered, MessageSent } from '../../../sim/trace.ts'
import type { Account, AccountStep, Violation } from '../../../sim/violation.ts'
import { formatDuration } from '../../../text/durations.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import type { TimeoutSettings } from '../parameters.ts'
import { chainFields } from '../protocol/server.ts'
import type { TimeoutTrace } from '../protocol/trace.ts'
import { SERVERS } from './work.ts'

type TimeoutViolation = Violation<TimeoutSettings, TimeoutTrace>

/** The servers that still have the call, from the first to the last. */
function findHolders({ nodes }: TimeoutViolation, call: number) {
  const snapshots = nodes()
  return SERVERS.flatMap((server) => {
    const { calls = [], queue = [] } = chainFields.of(snapshots[server])
    return calls.includes(call) || queue.includes(call) ? { server, isQueued: queue.includes(call) } : []
  })
}

const arrivalsOf = ({ all }: TimeoutViolation, call: number) =>
  all('message.delivered').filter(({ message }) => message.type === 'request' && message.call === call)

export function explainWastedWork(violation: TimeoutViolation): Account {
  const abandoned = required(violation.cited('operation.completed')[0])
  const [sent] = violation.cited('message.sent')
  const call = abandoned.id
  const holders = findHolders(violation, call)
  const server = sent?.from ?? required(holders[0]).server
  const arrivals = arrivalsOf(violation, call)
  const arrival = required(arrivals.findLast(({ to }) => to === server))
  const delay = formatDuration(violation.event.t - abandoned.t)
  const reading = handlingOf(violation, arrival)
  const wasUnread = reading.t > arrival.t
  const isJustRead = wasUnread && !sent && reading.t === violation.event.t
  const { did, does } = isJustRead
    ? { did: { en: `accepted call ${call}`, fr: `a accepté l’appel ${call}` }, does: describeLateReading(arrival) }
    : describeWaste(call, sent, holders[0]?.isQueued === true, describeWaits(violation, server, call))
  const ofServer = ({ en, fr }: LocalizedText) => ({ en: `@${server} ${en}.`, fr: `@${server} ${fr}.` })
  const delays = wasUnread
    ? [{ event: reading, says: ofServer(describeLateReading(arrival)) }]
    : findHoldUp(violation, call).filter(({ event }) => !sent && event !== arrival)
  const label = { en: `call ${call}`, fr: `appel ${call}` }
  return {
    what: {
      en: `@${server} ${did.en}, although @client had given up on it ${delay.en} earlier.`,
      fr: `@${server} ${did.fr}, alors que @client l’avait abandonné ${delay.fr} plus tôt.`,
    },
    marks: [
      { node: server, label: { en: 'wasted work', fr: 'travail inutile' }, isWrong: true },
      { node: 'client', label: { en: 'gave up', fr: 'abandon' } },
    ],
    steps: [
      { event: arrival, says: wasUnread ? describeUnread(arrival) : describeArrival(arrival) },
      ...(isJustRead ? [] : delays),
      {
        event: abandoned,
        says: {
          en: `@client gives up on call ${call}, but sends no message to say so.`,
          fr: `@client abandonne l’appel ${call}, sans envoyer de message pour le signaler.`,
        },
      },
      { event: sent ?? violation.event, says: ofServer(does) },
    ],
    diagram: {
      kind: 'lanes',
      bars: [
        barOf(operationOf(violation, call), { label }),
        ...SERVERS.filter((node) => node === server || holders.some((holder) => holder.server === node)).map(
          (node) => ({
            node,
            from: handlingOf(violation, required(arrivals.findLast(({ to }) => to === node))).t,
            to: node === sent?.from ? sent.t : null,
            label,
            isWrong: node === server,
          }),
        ),
      ],
      line: { t: abandoned.t, label: { en: 'the client gives up', fr: 'le client abandonne' } },
    },
    limit:
      violation.variant === 'deadline' && violation.settings.timeouts
        ? {
            en: 'A deadline is not a cancellation. Each server counts down its budget on its own clock, from the moment it reads the request.',
            fr: 'Une deadline n’est pas une annulation. Chaque serveur décompte son budget sur sa propre horloge, à partir du moment où il lit la requête.',
          }
        : undefined,
  }
}

/** The same fact in the past and in the present, without its subject. */
function describeWaste(
  call: number,
  sent: MessageSent<TimeoutTrace> | undefined,
  isQueued: boolean,
  waits: LocalizedText,
) {
  if (sent?.message.type === 'request')
    return {
      did: { en: `forwarded call ${call}`, fr: `a transmis l’appel ${call}` },
      does: { en: `still forwards the call to @${sent.to}`, fr: `transmet quand même l’appel à @${sent.to}` },
    }
  if (sent)
    return {
      did: { en: `completed call ${call}`, fr: `a terminé l’appel ${call}` },
      does: { en: 'still completes the call, and responds', fr: 'termine quand même l’appel, et répond' },
    }
  return isQueued
    ? {
        did: { en: `still had call ${call} in its queue`, fr: `avait encore l’appel ${call} dans sa file` },
        does: { en: 'keeps the call in its queue', fr: 'garde l’appel dans sa file' },
      }
    : {
        did: { en: `still had a worker busy with call ${call}`, fr: `consacrait encore un worker à l’appel ${call}` },
        does: {
          en: `keeps a worker busy with the call${waits.en}`,
          fr: `continue de consacrer un worker à l’appel${waits.fr}`,
        },
      }
}

/** The end of a sentence: the servers down the chain for whose responses this one is waiting, if any. */
function describeWaits(violation: TimeoutViolation, server: string, call: number): LocalizedText {
  const holders = findHolders(violation, call)
  const requests = violation
    .all('message.sent')
    .filter(({ message }) => message.type === 'request' && message.call === call)
  const awaitedBy = (node: string | undefined) =>
    holders.some((holder) => holder.server === node) ? requests.find(({ from }) => from === node)?.to : undefined
  const next = awaitedBy(server)
  if (!next) return { en: '', fr: '' }
  const last = awaitedBy(next)
  return {
    en: `, waiting for @${next}${last ? `, which is waiting for @${last}` : ''}`,
    fr: `, en attendant @${next}${last ? `, qui attend @${last}` : ''}`,
  }
}

const describeUnread = ({ to, message: { call } }: MessageDelivered<TimeoutTrace>): LocalizedText => ({
  en: `Call ${call} reaches @${to}, which is paused, and waits there unread.`,
  fr: `L’appel ${call} parvient à @${to}, qui est en pause, et reste en attente sans être lu.`,
})

/** What a server does with a call that arrived during its pause, without the subject. */
function describeLateReading({ message }: MessageDelivered<TimeoutTrace>): LocalizedText {
  if (message.type !== 'request' || message.timeout === undefined)
    return { en: 'resumes, and only now reads the call', fr: 'reprend, et ne lit l’appel que maintenant' }
  const { en, fr } = formatDuration(message.timeout * US_PER_MS)
  return {
    en: `resumes, reads the call, and starts its budget of ${en} afresh, as if it had just arrived`,
    fr: `reprend, lit l’appel et décompte son budget de ${fr} depuis le début, comme s’il venait d’arriver`,
  }
}

function describeArrival({ to, message }: MessageDelivered<TimeoutTrace>): LocalizedText {
  const { call } = message
  if (message.type !== 'request' || message.timeout === undefined)
    return {
      en: `@${to} receives call ${call}, which does not say how long @client will wait.`,
      fr: `@${to} reçoit l’appel ${call}, qui n’indique pas combien de temps @client attendra.`,
    }
  const { en, fr } = formatDuration(message.timeout * US_PER_MS)
  return {
    en: `@${to} receives call ${call}, with a budget of ${en}.`,
    fr: `@${to} reçoit l’appel ${call}, avec un budget de ${fr}.`,
  }
}

export function explainLongWait(violation: TimeoutViolation): Account {
  const { event } = violation
  const invoked = required(violation.cited('operation.invoked')[0])
  const call = invoked.id
  const { en, fr } = formatDuration(event.t - invoked.t)
  const label = { en: 'still waiting', fr: 'toujours en attente' }
  const waits = violation.settings.timeouts
    ? {
        en: `After ${en}, @client has still not timed the call out.`,
        fr: `Au bout de ${fr}, @client n’a toujours pas déclenché le timeout de l’appel.`,
      }
    : {
        en: '@client has no timeout running, so it keeps waiting.',
        fr: '@client n’a armé aucun timeout, et continue donc d’attendre.',
      }
  return {
    what: {
      en: `@client was still waiting for call ${call} after ${en}, the longest that it should ever wait.`,
      fr: `@client attendait toujours la réponse à l’appel ${call} au bout de ${fr}, son attente maximale autorisée.`,
    },
    marks: [{ node: 'client', label, isWrong: true }],
    steps: [
      { event: invoked, says: { en: `@client starts call ${call}.`, fr: `@client lance l’appel ${call}.` } },
      ...findHoldUp(violation, call),
      { event, says: waits },
    ],
    diagram: {
      kind: 'lanes',
      bars: [barOf({ invoked, completed: undefined }, { label, isWrong: true })],
      line: { t: event.t, label: { en: 'longest wait allowed', fr: 'attente maximale' } },
    },
    limit: violation.settings.timeouts
      ? {
          en: 'A timeout relies on the client’s own timer, which is late if the client stalls or its clock runs slow.',
          fr: 'Un timeout repose sur le temporisateur du client, qui prend du retard si le client se fige ou si son horloge va trop lentement.',
        }
      : undefined,
  }
}

/** Where the call was lost, or how far down the chain it has got. */
function findHoldUp(violation: TimeoutViolation, call: number): AccountStep[] {
  const lost = violation.all('message.dropped').find(({ message }) => message.call === call)
  if (lost) {
    const isCall = lost.message.type === 'request'
    return [
      lostMessageStep(lost, isCall ? { en: 'The call', fr: 'L’appel' } : { en: 'The response', fr: 'La réponse' }),
    ]
  }
  const event = arrivalsOf(violation, call).at(-1)
  if (!event) return []
  const { to } = event
  if (violation.all('message.sent').some(({ from, message }) => from === to && message.call === call)) return []
  const holder = findHolders(violation, call).find(({ server }) => server === to)
  const hasCrashed = violation.all('node.crashed').some(({ node, t }) => node === to && t >= event.t)
  if (!hasCrashed && !holder && isPausedAt(violation, to, event)) return [{ event, says: describeUnread(event) }]
  const fate = hasCrashed
    ? { en: 'but will lose it in a crash before responding', fr: 'mais le perdra dans un crash avant d’y répondre' }
    : holder?.isQueued
      ? {
          en: 'and queues it, because all its workers are busy',
          fr: 'et le met en file, car tous ses workers sont occupés',
        }
      : { en: 'but will not respond in time', fr: 'mais n’y répondra pas à temps' }
  return [{ event, says: { en: `@${to} receives the call, ${fate.en}.`, fr: `@${to} reçoit l’appel, ${fate.fr}.` } }]
}
