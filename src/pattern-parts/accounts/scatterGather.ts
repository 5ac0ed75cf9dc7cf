// The accounts of a gatherer's response that hides missing parts, or that is an error although some parts had arrived.

import type { Settings } from '../../sim/run.ts'
import type { MessageSent } from '../../sim/trace.ts'
import type { Account, AccountStep, Violation } from '../../sim/violation.ts'
import { formatDuration } from '../../text/durations.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { pluralize } from '../../text/pluralize.ts'
import { joinSentences } from '../../text/sentences.ts'
import { type GathererReply, type GatherTrace, gathererTimers } from '../roles/gatherTrace.ts'
import { operationOf, required } from './events.ts'
import { explainFailedOperation } from './failedOperation.ts'
import { lostMessageStep } from './lostMessage.ts'

type GatherViolation = Violation<Settings, GatherTrace>
type Reply = MessageSent<GatherTrace> & { readonly message: GathererReply }
type PartCall = { readonly event: MessageSent<GatherTrace>; readonly part: string }

/** `count` is the number of parts in a complete response. */
export function explainHiddenGap(violation: GatherViolation, count: number): Account {
  const reply = required(violation.cited('message.sent').find(isReply))
  const parts = required(reply.message.type === 'response' ? reply.message.value.parts : null)
  const { from } = reply
  return {
    what: {
      en: `@${from} responded with only ${parts} of the ${count} parts, and did not tell the client that anything was missing.`,
      fr: `@${from} a répondu avec seulement ${countParts(parts).fr} sur ${count}, sans signaler au client que le résultat était incomplet.`,
    },
    ...describeGathering(
      violation,
      reply,
      { en: `sent ${parts} of ${count}`, fr: `envoie ${parts} sur ${count}` },
      {
        en: `@${from} stops waiting, and sends what it has as if it were the complete response.`,
        fr: `@${from} cesse d’attendre, et envoie ce résultat partiel comme s’il était complet.`,
      },
    ),
  }
}

export function explainRefusal(violation: GatherViolation): Account {
  const { invoked, completed } = operationOf(violation, required(violation.cited('operation.invoked')[0]).id)
  const replies = violation.all('message.sent').filter(isReply)
  const reply = replies.find(({ to, message }) => to === invoked.client && message.call === invoked.id)
  if (completed?.outcome !== 'fail' || reply?.message.type !== 'error') return explainFailedOperation(violation)
  const { from } = reply
  const arrived = arrivalsBefore(violation, reply).size
  const { en, fr } = countParts(arrived)
  return {
    what: {
      en: `@${from} returned an error, although it had received ${en} and could have sent a partial result.`,
      fr: `@${from} a renvoyé une erreur, alors qu’un résultat partiel était possible avec ${fr} déjà ${pluralize('fr', arrived, 'reçue', 'reçues')}.`,
    },
    ...describeGathering(
      violation,
      reply,
      { en: 'error', fr: 'erreur' },
      {
        en: `@${from} discards what it has, and sends the client an error.`,
        fr: `@${from} abandonne ce résultat partiel et renvoie une erreur au client.`,
      },
    ),
  }
}

const isReply = (event: MessageSent<GatherTrace>): event is Reply =>
  event.message.type === 'response' || event.message.type === 'error'

const countParts = (count: number): LocalizedText => ({
  en: `${count} ${pluralize('en', count, 'part', 'parts')}`,
  fr: `${count} ${pluralize('fr', count, 'partie', 'parties')}`,
})

/** When each part first reached the gatherer (µs). */
function arrivalsBefore({ trace }: GatherViolation, reply: Reply): Map<string, number> {
  const arrivals = new Map<string, number>()
  for (const event of trace) {
    if (event === reply) break
    if (event.type !== 'message.delivered' || event.message.type !== 'result') continue
    const { call, part } = event.message
    if (call === reply.message.call && !arrivals.has(part)) arrivals.set(part, event.t)
  }
  return arrivals
}

const NO_PART = { en: 'no part', fr: 'partie absente' }

/** Follows one missing part up to the reply, of which `label` and `says` tell. */
function describeGathering(
  violation: GatherViolation,
  reply: Reply,
  label: LocalizedText,
  says: LocalizedText,
): Omit<Account, 'what'> {
  const arrivals = arrivalsBefore(violation, reply)
  const calls = violation.all('message.sent').flatMap((event) => {
    const { message } = event
    const isCall = message.type === 'part' && message.call === reply.message.call && event.t <= reply.t
    return isCall
      ? { event, part: message.part, node: event.to, from: event.t, to: arrivals.get(message.part) ?? null }
      : []
  })
  const missing = calls.find(({ to }) => to === null)
  const answered = calls.filter(({ to, node, from }) => to !== null && to >= from && node !== missing?.node).slice(0, 2)
  const deadline = findDeadline(violation, reply)
  const followed = missing
    ? followPart(
        violation,
        calls.filter(({ part }) => part === missing.part),
      )
    : []
  // A part that was lost or refused would be missing however much time was left.
  const isOnlyLate = missing && deadline.length > 0 && followed.length === 1
  const mark = { node: reply.from, label, isWrong: true }
  return {
    marks: [mark, ...(missing ? [{ node: missing.node, label: NO_PART }] : [])],
    steps: [
      ...(isOnlyLate ? findSlowPart(calls, missing.from, reply.t) : []),
      ...followed,
      ...deadline,
      { event: reply, says },
    ],
    diagram: {
      kind: 'lanes',
      bars: [
        ...answered.map(({ node, from, to }) => ({ node, from, to, label: { en: 'part', fr: 'partie' } })),
        ...(missing ? [{ node: missing.node, from: missing.from, to: null, label: NO_PART, isWrong: true }] : []),
      ],
      points: [{ ...mark, t: reply.t }],
      ...(deadline.length > 0 && { line: { t: reply.t, label: { en: 'deadline', fr: 'deadline' } } }),
    },
  }
}

/** The slowest part that arrived before the missing one was requested, if it took longer than the time then left. */
function findSlowPart(
  calls: readonly (PartCall & { readonly to: number | null })[],
  requestedAt: number,
  deadlineAt: number,
): AccountStep[] {
  const [slowest] = calls
    .flatMap(({ event, to }) => (to !== null && to <= requestedAt ? { event, took: to - event.t } : []))
    .sort((a, b) => b.took - a.took)
  if (!slowest || slowest.took <= deadlineAt - requestedAt) return []
  const { event } = slowest
  const [took, left] = [formatDuration(slowest.took), formatDuration(deadlineAt - event.t)]
  const says = {
    en: `@${event.from} calls @${event.to}, and waits for its part. This uses ${took.en} of the ${left.en} left before the deadline.`,
    fr: `@${event.from} appelle @${event.to} et attend sa partie. Cela prend ${took.fr}, sur un délai restant de ${left.fr}.`,
  }
  return [{ event, says }]
}

/** What became of the request for a part that never arrived, and of its last retry at another source. */
function followPart(violation: GatherViolation, requests: readonly PartCall[]): AccountStep[] {
  const first = required(requests[0])
  const { from, to } = first.event
  const says = { en: `@${from} requests a part from @${to}.`, fr: `@${from} demande une partie à @${to}.` }
  const failure = findFailure(violation, first)
  const retry = requests.findLast(({ event }) => event.to !== to)
  if (!retry) return [{ event: first.event, says }, ...(failure ? [failure] : [])]
  const retries = {
    en: `@${from} tries to get the same part from @${retry.event.to}.`,
    fr: `@${from} tente d’obtenir la même partie auprès de @${retry.event.to}.`,
  }
  return [
    { event: first.event, says: joinSentences([says, failure?.says]) },
    { event: retry.event, says: joinSentences([retries, findFailure(violation, retry)?.says]) },
  ]
}

function findFailure({ all }: GatherViolation, { event: request, part }: PartCall): AccountStep | undefined {
  const { to } = request
  const isAboutIt = ({ message, ...link }: Pick<typeof request, 'message' | 'from' | 'to'>) =>
    message.type !== 'request' &&
    message.type !== 'response' &&
    message.call === request.message.call &&
    message.part === part &&
    [link.from, link.to].includes(to)
  const lost = all('message.dropped').find(isAboutIt)
  if (lost) return lostMessageStep(lost)
  const event = all('message.sent').find((sent) => sent.message.type === 'error' && isAboutIt(sent))
  return event && { event, says: { en: `@${to} responds with an error.`, fr: `@${to} répond par une erreur.` } }
}

function findDeadline({ trace }: GatherViolation, { cause = -1, from }: Reply): AccountStep[] {
  const event = trace[cause]
  if (event?.type !== 'timer.fired' || gathererTimers.about(event.timer, 'deadline') === undefined) return []
  const says = {
    en: `The deadline passes, and @${from} still does not have every part.`,
    fr: `La deadline expire, et @${from} n’a toujours pas toutes les parties.`,
  }
  return [{ event, says }]
}
