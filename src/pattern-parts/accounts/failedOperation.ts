// The account of an operation that had to succeed, but failed or was still open at its deadline.
import type { TraceEvent, TraceTypes } from '../../sim/trace.ts'
import type { Account, AccountStep, Violation } from '../../sim/violation.ts'
import { formatClockSeconds, formatDuration } from '../../text/durations.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { barOf, deadlineAt } from './diagrams.ts'
import { type ClientOperation, causesOf, operationOf, required } from './events.ts'
import { withTransit } from './inTransit.ts'
import { lostMessageStep } from './lostMessage.ts'

type Operation = ClientOperation<TraceTypes>

/** `causes` are up to two steps that show, in the pattern's own terms, what held the operation up. */
export function explainFailedOperation(violation: Violation, causes?: readonly AccountStep[]): Account {
  const operation = operationOf(violation, required(violation.cited('operation.invoked')[0]).id)
  const { invoked, completed } = operation
  const { client } = invoked
  const end = completed ?? violation.event
  const { label, what, says } = describeEnd(operation, formatDuration(end.t - invoked.t))
  const start = { event: invoked, says: { en: `@${client} starts a request.`, fr: `@${client} lance une requête.` } }
  const reasons = causes ?? findLostMessage(violation, invoked)
  const last = { event: end, says }
  const isEndExplained = reasons.some(({ event }) => event.t === end.t)
  return {
    what,
    marks: [{ node: client, label, isWrong: true }],
    steps: [
      start,
      ...reasons.map((step) => withTransit(violation, step)),
      isEndExplained ? last : withTransit(violation, last),
    ],
    diagram: {
      kind: 'lanes',
      bars: [barOf(operation, { label, isWrong: true })],
      ...(!completed && { line: deadlineAt(end.t) }),
    },
  }
}

function describeEnd({ invoked: { client, t }, completed }: Operation, { en, fr }: LocalizedText) {
  const at = formatClockSeconds(t)
  const request = {
    en: `The request that @${client} sent at ${at.en}`,
    fr: `La requête lancée par @${client} à ${at.fr}`,
  }
  if (!completed)
    return {
      label: { en: 'still waiting', fr: 'toujours en attente' },
      what: {
        en: `${request.en} had to succeed within ${en}, but still had no result by then.`,
        fr: `${request.fr} devait aboutir en ${fr}, mais elle est restée sans résultat pendant ce délai.`,
      },
      says: { en: `@${client} is still waiting after ${en}.`, fr: `@${client} attend toujours au bout de ${fr}.` },
    }
  if (completed.outcome === 'fail')
    return {
      label: { en: 'failed', fr: 'échec' },
      what: {
        en: `${request.en} had to succeed, but failed after ${en}.`,
        fr: `${request.fr} devait aboutir, mais elle a échoué au bout de ${fr}.`,
      },
      says: { en: `@${client}’s request fails.`, fr: `La requête de @${client} échoue.` },
    }
  return {
    label: { en: 'gave up', fr: 'abandon' },
    what: {
      en: `${request.en} had to succeed, but was abandoned after ${en}.`,
      fr: `${request.fr} devait aboutir, mais elle a été abandonnée au bout de ${fr}.`,
    },
    says: {
      en: `@${client} gives up, without knowing whether the request was executed.`,
      fr: `@${client} abandonne, sans savoir si la requête a été exécutée.`,
    },
  }
}

/** Following a message back takes a pass over the trace. */
const MAX_LOSSES_TRACED = 50

function findLostMessage(violation: Violation, invoked: TraceEvent<TraceTypes>): AccountStep[] {
  const lost = violation
    .all('message.dropped')
    .filter(({ t }) => t >= invoked.t)
    .slice(0, MAX_LOSSES_TRACED)
    .find((event) => causesOf(violation, event).includes(invoked))
  return lost ? [lostMessageStep(lost)] : []
}
