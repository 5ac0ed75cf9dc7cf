// The accounts of a clock that goes backwards, and of one that is further from true time than it should be.

import { arrowOf, foldedValues } from '../../../pattern-parts/accounts/diagrams.ts'
import { messagesOfType, required } from '../../../pattern-parts/accounts/events.ts'
import { lostMessageStep } from '../../../pattern-parts/accounts/lostMessage.ts'
import { US_PER_MS, US_PER_S } from '../../../sim/time.ts'
import type { Account, AccountStep, Violation } from '../../../sim/violation.ts'
import { formatDuration } from '../../../text/durations.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { formatTenths } from '../../../text/numbers.ts'
import { joinSentences } from '../../../text/sentences.ts'
import { type ClockSettings, SYNCHRONIZED } from '../parameters.ts'
import { quartzOf } from '../protocol/clock.ts'
import type { ClockTrace } from '../protocol/trace.ts'
import { type Reading, readingsFold } from './readings.ts'
import { describeError, describeFiltered, formatMs, formatReading } from './wording.ts'

type ClockViolation = Violation<ClockSettings, ClockTrace>

const DIAGRAM_SPAN_US = 8 * US_PER_S

/** The shares of an error from which the drift, and the sample, are worth telling. */
const MIN_DRIFT_SHARE = 0.25
const MIN_SAMPLE_SHARE = 0.1

const wrongReading = ({ fold, evidence }: ClockViolation) => required(fold(readingsFold, evidence.at(-1)).latest)

/** Returns the delivery of a client's request that left at `t1`, and that of its reply. */
function exchangeOf({ all }: ClockViolation, node: string, t1: number | null) {
  const delivered = all('message.delivered').filter(({ message }) => message.t1 === t1)
  const request = messagesOfType(delivered, 'request').find(({ from }) => from === node)
  const reply = messagesOfType(delivered, 'reply').find(({ to }) => to === node)
  return request && reply && { request, reply }
}

/** The exchange that the clock follows, and what can make its sample wrong (ms). */
function sampleOf(violation: ClockViolation, { node, bestT1 }: Reading) {
  const exchange = exchangeOf(violation, node, bestT1)
  if (!exchange) return undefined
  const { request, reply } = exchange
  const sentAtMs = (delivery: typeof request | typeof reply) =>
    arrowOf(violation, delivery, { label: '' }).sentAt / US_PER_MS
  const [outMs, backMs] = [request.t / US_PER_MS - sentAtMs(request), reply.t / US_PER_MS - sentAtMs(reply)]
  const serverErrorMs = reply.message.t3 - sentAtMs(reply)
  // Only Cristian's algorithm turns the server's processing time into an error.
  const heldMs = violation.variant === 'cristian' ? reply.message.t3 - reply.message.t2 : 0
  return { ...exchange, outMs, backMs, serverErrorMs, heldMs, errorMs: serverErrorMs + (outMs + heldMs - backMs) / 2 }
}

/** Tells how the client got its sample, with the delays only if they have a part in an error of `errorMs`. */
function sampleSteps(violation: ClockViolation, reading: Reading, errorMs: number): AccountStep[] {
  const sample = sampleOf(violation, reading)
  if (!sample) return []
  const { node } = reading
  const { request, reply } = sample
  if (Math.abs(sample.errorMs / errorMs) < MIN_SAMPLE_SHARE) {
    const says = {
      en: `@${node} gets a good sample of the time from @server.`,
      fr: `@${node} obtient de @server une bonne mesure de l’heure.`,
    }
    return [{ event: reply, says }]
  }
  const [out, back, held] = [formatMs(sample.outMs), formatMs(sample.backMs), formatMs(sample.heldMs)]
  const serverError = describeError(sample.serverErrorMs)
  const wait =
    violation.variant === 'cristian'
      ? { en: `, and waits there for ${held.en}`, fr: `, et y attend ${held.fr}` }
      : { en: '', fr: '' }
  return [
    {
      event: request,
      says: {
        en: `A request from @${node} reaches @server after ${out.en}${wait.en}.`,
        fr: `Une requête de @${node} parvient à @server en ${out.fr}${wait.fr}.`,
      },
    },
    {
      event: reply,
      says: {
        en: `The reply, from a clock that is ${serverError.en}, takes ${back.en}. This is the sample that @${node} follows.`,
        fr: `La réponse, datée par une horloge ${serverError.fr}, met ${back.fr}. C’est sur cette mesure que se règle @${node}.`,
      },
    },
  ]
}

/** Tells why the clock follows no sample, or an older one than the latest. */
function missedSampleSteps(violation: ClockViolation, { node, t1, bestT1, delay }: Reading): AccountStep[] {
  if (bestT1 === null) {
    const restart = violation.all('node.restarted').findLast((event) => event.node === node)
    const says = {
      en: `@${node} restarts, with no sample and no correction.`,
      fr: `@${node} redémarre, sans mesure ni correction.`,
    }
    return restart ? [{ event: restart, says }] : []
  }
  const latest = t1 !== bestT1 && exchangeOf(violation, node, t1)
  return latest ? [{ event: latest.reply, says: describeFiltered(node, formatMs(delay)) }] : []
}

/** When the clock was last set (µs): by the sample that it follows, or else by the client's start. */
function lastSetAt(violation: ClockViolation, { node, bestT1 }: Reading): number {
  const restart = violation.all('node.restarted').findLast((event) => event.node === node)
  return exchangeOf(violation, node, bestT1)?.reply.t ?? restart?.t ?? 0
}

/** The first request or reply that was lost since the clock was last set. */
function findLostSample(violation: ClockViolation, reading: Reading): AccountStep[] {
  const since = lastSetAt(violation, reading)
  const event = violation
    .all('message.dropped')
    .find(({ t, from, to }) => t >= since && [from, to].includes(reading.node))
  if (!event) return []
  const name = event.to === reading.node ? { en: 'A reply', fr: 'Une réponse' } : { en: 'A request', fr: 'Une requête' }
  return [lostMessageStep(event, name)]
}

/** Gives the client's ordinary drift, if it accounts for a good part of the error and no fault has changed it. */
function describeDrift(violation: ClockViolation, reading: Reading): LocalizedText | undefined {
  const { node, t, error, bestT1 } = reading
  const percent = quartzOf(node, violation.settings, { now: 0, elapsed: 100 }).now
  const elapsed = t - (bestT1 === null ? 0 : lastSetAt(violation, reading))
  const gainedMs = ((percent / 100) * elapsed) / US_PER_MS
  const hasFault = violation.all('intervention').some(({ text }) => text.startsWith(`drift ${node} `))
  if (hasFault || gainedMs / error < MIN_DRIFT_SHARE) return undefined
  const [gained, period] = [formatMs(gainedMs), formatDuration(elapsed)]
  const [en, fr] = [formatTenths(Math.abs(percent), 'en'), formatTenths(Math.abs(percent), 'fr')]
  return percent > 0
    ? {
        en: `The clock runs ${en}% fast, which adds ${gained.en} in ${period.en}.`,
        fr: `Cette horloge va ${fr} % trop vite, et gagne donc ${gained.fr} en ${period.fr}.`,
      }
    : {
        en: `The clock runs ${en}% slow, which loses ${gained.en} in ${period.en}.`,
        fr: `Cette horloge va ${fr} % trop lentement, et perd donc ${gained.fr} en ${period.fr}.`,
      }
}

export function explainBackwardStep(violation: ClockViolation): Account {
  const reading = wrongReading(violation)
  const { node, t, id, previousId, wentBack } = reading
  const event = required(violation.trace[id])
  const cause = violation.trace[event.cause ?? -1]
  const isAdjustment = cause?.type === 'timer.fired' && cause.timer === 'adjust'
  const exchange = isAdjustment && exchangeOf(violation, node, reading.bestT1)
  const [first, second] = [formatReading(reading.reading + wentBack), formatReading(reading.reading)]
  const amount = formatMs(wentBack)
  const before = required(violation.trace[required(previousId)])
  const previous = required(violation.fold(readingsFold, before).byClient[node])
  const error = describeError(previous.error)
  // The drift has built up since the sample before the one that causes this step.
  const bestT1 = (exchange ? violation.fold(readingsFold, exchange.reply).byClient[node]?.bestT1 : null) ?? null
  const drift = exchange && previous.error > 0 && describeDrift(violation, { ...previous, bestT1 })
  const reads = isAdjustment
    ? {
        en: `@${node} reads ${first.en} on its clock, which is ${error.en}.`,
        fr: `@${node} lit ${first.fr} sur son horloge, qui est ${error.fr}.`,
      }
    : { en: `@${node} reads ${first.en} on its clock.`, fr: `@${node} lit ${first.fr} sur son horloge.` }
  const mark = { node, label: { en: `went back ${amount.en}`, fr: `recul de ${amount.fr}` }, isWrong: true }
  return {
    what: {
      en: `The clock of @${node} went back by ${amount.en}: it read ${first.en}, and then ${second.en}.`,
      fr: `L’horloge de @${node} a reculé de ${amount.fr} : elle a indiqué ${first.fr}, puis ${second.fr}.`,
    },
    marks: [mark],
    steps: [
      ...(isAdjustment ? sampleSteps(violation, reading, wentBack) : []),
      { event: before, says: joinSentences([reads, drift]) },
      {
        event,
        says: isAdjustment
          ? { en: `@${node} steps its clock to ${second.en}.`, fr: `@${node} fait sauter son horloge à ${second.fr}.` }
          : {
              en: `@${node} reads it again, and gets ${second.en}.`,
              fr: `@${node} la relit, et obtient ${second.fr}.`,
            },
      },
    ],
    diagram: {
      kind: 'lanes',
      arrows: exchange
        ? [
            arrowOf(violation, exchange.request, { label: { en: 'request', fr: 'requête' } }),
            arrowOf(violation, exchange.reply, { label: { en: 'reply', fr: 'réponse' } }),
          ]
        : [],
      points: [{ ...mark, t }],
    },
    limit: {
      en: 'Slewing only smooths the client’s own corrections. Anything else that sets the clock can still turn it back.',
      fr: 'La correction progressive ne lisse que les corrections du client. Tout autre réglage de l’horloge peut encore la faire reculer.',
    },
  }
}

function describeClock({ variant }: ClockViolation, { bestT1 }: Reading): LocalizedText {
  if (!SYNCHRONIZED.includes(variant))
    return { en: 'its clock, which is never synchronized', fr: 'son horloge, qui n’est jamais synchronisée' }
  return bestT1 === null
    ? { en: 'its clock, which no reply has corrected yet', fr: 'son horloge, qu’aucune réponse n’a encore corrigée' }
    : { en: 'its clock', fr: 'son horloge' }
}

/** What the two claims about a reading's error have in common. */
function explainError(violation: ClockViolation, reading: Reading, value: number, label: LocalizedText) {
  const { node, t, id } = reading
  const error = describeError(reading.error)
  const [shown, truth] = [formatReading(reading.reading), formatReading(t / US_PER_MS)]
  const clock = describeClock(violation, reading)
  const says = {
    en: `@${node} reads ${shown.en} on ${clock.en}, when the true time is ${truth.en}.`,
    fr: `@${node} lit ${shown.fr} sur ${clock.fr}, alors que l’heure exacte est ${truth.fr}.`,
  }
  const values = foldedValues(
    violation,
    readingsFold,
    ({ byClient }) => Math.round(Math.abs(byClient[node]?.error ?? 0)),
    t - DIAGRAM_SPAN_US,
  )
  return {
    // In the past tense, because the bead beside it shows the present error.
    marks: [{ node, label: { en: `was ${error.en}`, fr: `était ${error.fr}` }, isWrong: true }],
    steps: [
      ...sampleSteps(violation, reading, reading.error),
      ...[...missedSampleSteps(violation, reading), ...findLostSample(violation, reading)].slice(0, 1),
      { event: required(violation.trace[id]), says: joinSentences([says, describeDrift(violation, reading)]) },
    ],
    diagram: {
      kind: 'quantity',
      title: { en: 'Distance from true time (ms)', fr: 'Écart à l’heure exacte (ms)' },
      values,
      limit: { value, label },
    },
  } satisfies Partial<Account>
}

export function explainBrokenBound(violation: ClockViolation): Account {
  const reading = wrongReading(violation)
  const boundMs = required(reading.bound)
  const [error, bound] = [describeError(reading.error), formatMs(boundMs)]
  const account = explainError(violation, reading, boundMs, { en: 'bound at that instant', fr: 'borne à cet instant' })
  const last = required(account.steps.at(-1))
  const fixedBound = {
    en: 'The bound does not grow between replies.',
    fr: 'La borne n’augmente pas entre deux réponses.',
  }
  return {
    what: {
      en: `The clock of @${reading.node} was ${error.en}, although it claimed to be within ${bound.en} of true time.`,
      fr: `L’horloge de @${reading.node} était ${error.fr}, alors qu’elle annonçait une erreur d’au plus ${bound.fr}.`,
    },
    ...account,
    steps: account.steps.with(-1, {
      ...last,
      says: joinSentences([last.says, !violation.settings.growingBound && fixedBound]),
    }),
    limit: {
      en: 'The bound is computed, not observed. It is only right if the server is, and if the clock neither jumps nor exceeds the maximum drift. A slow clock can break it just below that maximum, because it also underestimates the age of its sample.',
      fr: 'La borne est calculée, et non observée. Elle n’est juste que si le serveur est à l’heure, et si l’horloge ne saute pas et respecte la dérive maximale. Une horloge lente peut la dépasser un peu avant ce maximum, car elle sous-estime aussi l’âge de sa mesure.',
    },
  }
}

export function explainMissedTarget(violation: ClockViolation): Account {
  const reading = wrongReading(violation)
  const [error, target] = [describeError(reading.error), formatMs(violation.settings.target)]
  return {
    what: {
      en: `The clock of @${reading.node} was ${error.en}, which is more than the target of ${target.en}.`,
      fr: `L’horloge de @${reading.node} était ${error.fr}, pour un objectif de ${target.fr}.`,
    },
    ...explainError(violation, reading, violation.settings.target, { en: 'target', fr: 'objectif' }),
    limit: findAccuracyLimit(violation, reading),
  }
}

function findAccuracyLimit(violation: ClockViolation, reading: Reading): LocalizedText {
  const { serverErrorMs = 0, errorMs = 0 } = sampleOf(violation, reading) ?? {}
  if (2 * Math.abs(serverErrorMs) > violation.settings.target)
    return {
      en: 'A client must assume that its time server is right, and this one was not.',
      fr: 'Un client doit supposer que son serveur de temps est à l’heure, et celui-ci ne l’était pas.',
    }
  const drift = {
    en: 'A clock drifts between replies, and only a reply reveals its error.',
    fr: 'Une horloge dérive entre deux réponses, et seule une réponse révèle son erreur.',
  }
  const symmetry = {
    en: 'The client must also assume that both directions take equally long.',
    fr: 'Le client doit en outre supposer que l’aller dure autant que le retour.',
  }
  return joinSentences([drift, Math.abs(errorMs / reading.error) >= MIN_SAMPLE_SHARE && symmetry])
}
