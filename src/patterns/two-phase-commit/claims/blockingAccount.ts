// What went wrong when a bank stays in doubt.

import { required } from '../../../pattern-parts/accounts/events.ts'
import { lossMilestone, type Milestone, overdueTimelineOf } from '../../../pattern-parts/accounts/timeline.ts'
import type { DiskWritten, MessageSent, TraceEvent } from '../../../sim/trace.ts'
import type { Account } from '../../../sim/violation.ts'
import { formatInstant } from '../../../text/axisTime.ts'
import { formatDuration } from '../../../text/durations.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { inBoth } from '../../../text/sentences.ts'
import { COORDINATOR, isDecision } from '../protocol/messages.ts'
import { participantRecords } from '../protocol/participant.ts'
import type { TwoPhaseTrace } from '../protocol/trace.ts'
import type { TwoPhaseViolation } from './accounts.ts'

const COORDINATOR_DOWN = {
  en: 'Two-phase commit blocks while the coordinator is down, because a bank that has voted yes cannot decide alone.',
  fr: 'La validation en deux phases bloque tant que le coordinateur est en panne, car une banque qui a voté oui ne peut pas décider seule.',
}

const BANK_DOWN = {
  en: 'A bank that is down cannot learn the decision, so its prepared transfers keep their locks until it restarts.',
  fr: 'Une banque en panne ne peut pas apprendre la décision : ses virements préparés gardent leurs verrous jusqu’à son redémarrage.',
}

export function explainBlocking(violation: TwoPhaseViolation): Account {
  const prepared = required(violation.cited('disk.written')[0])
  const { node, t: since } = prepared
  const { tx } = required(participantRecords.writtenBy(prepared))
  const { en, fr } = formatDuration(violation.event.t - since)
  const nodes = violation.nodes()
  const isDown = (id: string) => nodes[id]?.status === 'crashed'
  const start = {
    event: prepared,
    node,
    label: { en: `prepared t${tx}`, fr: `a préparé t${tx}` },
    says: {
      en: `@${node} prepares t${tx}, and must keep its locks until it learns the decision.`,
      fr: `@${node} prépare t${tx}, et doit garder ses verrous jusqu’à la décision.`,
    },
  }
  const lostDecision = violation
    .all('message.dropped')
    .find(({ to, message }) => to === node && isDecision(message) && message.tx === tx)
  const request = violation
    .all('message.sent')
    .findLast(
      ({ from, to, message }) =>
        from === node && to === COORDINATOR && message.type === 'DECISION_REQUEST' && message.tx === tx,
    )
  const steps = [
    start,
    lossMilestone(lostDecision, { en: 'The decision', fr: 'La décision' }, { en: 'decision', fr: 'décision' }),
    request && !isDown(node)
      ? requestMilestone(request, isDown(COORDINATOR))
      : findForgottenTransfer(violation, prepared, tx),
  ]
  const says = describeWait(node, isDown(node), request !== undefined)
  return {
    what: {
      en: `After ${en}, @${node} was still in doubt about transfer t${tx}, so it could not release its locks.`,
      fr: `Au bout de ${fr}, @${node} ignorait toujours l’issue du virement t${tx}, et ne pouvait donc pas libérer ses verrous.`,
    },
    ...overdueTimelineOf(violation, steps, {
      node,
      since,
      says,
      label: { en: `in doubt about t${tx}`, fr: `incertaine sur t${tx}` },
    }),
    limit: isDown(node) ? BANK_DOWN : isDown(COORDINATOR) ? COORDINATOR_DOWN : undefined,
  }
}

export function describeLearntDecision(
  [prepared]: readonly TraceEvent<TwoPhaseTrace>[],
  trace: readonly TraceEvent<TwoPhaseTrace>[],
): LocalizedText | undefined {
  if (prepared?.type !== 'disk.written') return undefined
  const { tx } = required(participantRecords.writtenBy(prepared))
  const decision = trace
    .filter((event) => event.type === 'message.delivered')
    .find(({ to, message }) => to === prepared.node && isDecision(message) && message.tx === tx)
  if (!decision) return undefined
  const { en, fr } = inBoth((lang) => formatInstant(decision.t, lang))
  return {
    en: `@${decision.to} learns the decision from @${decision.from} at ${en}`,
    fr: `@${decision.to} apprend la décision auprès de @${decision.from} à ${fr}`,
  }
}

/** The coordinator's restart, if it has never sent a decision for the transfer. */
function findForgottenTransfer({ all }: TwoPhaseViolation, prepared: DiskWritten, tx: number): Milestone | undefined {
  const event = all('node.restarted').find(({ node, t }) => node === COORDINATOR && t > prepared.t)
  if (!event || all('message.sent').some(({ message }) => isDecision(message) && message.tx === tx)) return undefined
  const says = {
    en: `@${COORDINATOR} comes back with no record of t${tx}, so it sends no decision.`,
    fr: `@${COORDINATOR} repart sans aucune trace de t${tx}, et n’envoie donc pas de décision.`,
  }
  return { event, node: COORDINATOR, says, label: { en: `forgot t${tx}`, fr: `a oublié t${tx}` } }
}

function requestMilestone(event: MessageSent<TwoPhaseTrace>, isCoordinatorDown: boolean): Milestone {
  const { from, to } = event
  const says = isCoordinatorDown
    ? {
        en: `@${from} asks for the decision, but gets no answer from @${to}, which is down.`,
        fr: `@${from} réclame la décision, mais @${to} est en panne et ne répond pas.`,
      }
    : { en: `@${from} asks @${to} for the decision.`, fr: `@${from} réclame la décision à @${to}.` }
  return { event, says, label: { en: 'decision?', fr: 'décision\u202f?' } }
}

function describeWait(node: string, isDown: boolean, hasAsked: boolean): LocalizedText {
  if (isDown)
    return {
      en: `@${node} is down, and the transfer is still prepared on its disk.`,
      fr: `@${node} est en panne, et le virement est toujours à l’état préparé sur son disque.`,
    }
  if (hasAsked)
    return {
      en: `@${node} can neither commit nor abort on its own, and is still blocked.`,
      fr: `@${node} ne peut ni valider ni annuler de sa propre initiative, et attend toujours.`,
    }
  return {
    en: `@${node} has never asked for the decision, and is still waiting for it.`,
    fr: `@${node} n’a jamais réclamé la décision, et l’attend toujours.`,
  }
}
