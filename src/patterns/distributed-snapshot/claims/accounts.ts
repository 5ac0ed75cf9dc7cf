// What went wrong when a snapshot had the wrong total, an inconsistent cut, or no result.

import { lostRecordStep } from '../../../pattern-parts/accounts/dataLoss.ts'
import { arrowOf, barOf, deadlineAt } from '../../../pattern-parts/accounts/diagrams.ts'
import { operationOf, required } from '../../../pattern-parts/accounts/events.ts'
import { lostMessageStep } from '../../../pattern-parts/accounts/lostMessage.ts'
import type { OperationInvoked } from '../../../sim/trace.ts'
import type { Account, AccountStep, Violation } from '../../../sim/violation.ts'
import { formatClockSeconds, formatDuration } from '../../../text/durations.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { formatAmount } from '../../../text/numbers.ts'
import { joinPhrases, joinSentences } from '../../../text/sentences.ts'
import { expectedTotal, type SnapshotSettings } from '../parameters.ts'
import { type BankMessage, snapshotOf, sum } from '../protocol/messages.ts'
import { ACCOUNT_KEY, recordIn, resultIn, type SnapshotTrace } from '../protocol/trace.ts'
import { countTransfers, errorOf, findMiscountedTransfers } from './transferCounts.ts'
import { diagramOf, stepsOf } from './transferSteps.ts'

type Run = Violation<SnapshotSettings, SnapshotTrace>

const RELIABLE_CHANNELS = {
  en: 'The Chandy-Lamport algorithm assumes that no bank crashes, and that every channel delivers each message exactly once and in order.',
  fr: 'L’algorithme de Chandy-Lamport suppose qu’aucune banque ne plante, et que chaque canal livre tous les messages, une seule fois et dans l’ordre.',
}

/** With every safeguard on, only a channel or a bank that breaks the assumptions can be to blame. */
function limitOf({ settings, variant }: Run): LocalizedText | undefined {
  return variant === 'chandyLamport' && settings.markerFirst && settings.recordChannels ? RELIABLE_CHANNELS : undefined
}

export function explainWrongTotal(violation: Run): Account {
  const completed = required(violation.cited('operation.completed')[0])
  const { total } = required(resultIn(completed))
  const error = total - expectedTotal(violation.settings)
  const [found, expected, gap] = [formatAmount(total), formatAmount(total - error), formatAmount(Math.abs(error))]
  const miscounted = findMiscountedTransfers(violation, completed.id, error)
  const culprit = miscounted.find((transfer) => Math.sign(errorOf(transfer)) === Math.sign(error))
  const says =
    error < 0
      ? {
          en: `The snapshot adds up to ${found.en}, which is ${gap.en} short.`,
          fr: `Le snapshot totalise ${found.fr}, soit ${gap.fr} de moins que prévu.`,
        }
      : {
          en: `The snapshot adds up to ${found.en}, which is ${gap.en} too much.`,
          fr: `Le snapshot totalise ${found.fr}, soit ${gap.fr} de trop.`,
        }
  return {
    what: {
      en: `The snapshot that @${completed.client} took added up to ${found.en}, although the banks had started with ${expected.en}.`,
      fr: `Le snapshot lancé par @${completed.client} a totalisé ${found.fr}, alors que les banques possédaient ${expected.fr} au départ.`,
    },
    marks: [{ node: completed.client, label: { en: `total ${found.en}`, fr: `total ${found.fr}` }, isWrong: true }],
    steps: [
      ...(culprit
        ? stepsOf(violation, culprit)
        : [startStep(operationOf(violation, completed.id).invoked), ...findLostAccount(violation)]),
      { event: completed, says: joinSentences([says, ...describeErrors(miscounted.map(errorOf))]) },
    ],
    diagram: culprit && diagramOf(violation, culprit),
    limit: limitOf(violation),
  }
}

const LISTED_MAX = 4

/** The steps follow one transfer, so this accounts for the whole gap if there are several. */
function describeErrors(errors: readonly number[]): LocalizedText[] {
  if (errors.length < 2) return []
  const list = (amounts: readonly number[]) => {
    if (amounts.length > LISTED_MAX) {
      const { en, fr } = formatAmount(sum(amounts))
      return { en: `${amounts.length} transfers worth ${en}`, fr: `${amounts.length} virements, soit ${fr}` }
    }
    const { en, fr } = joinPhrases(amounts.map((amount) => formatAmount(amount)))
    return amounts.length === 1
      ? { en: `a transfer of ${en}`, fr: `un virement de ${fr}` }
      : { en: `transfers of ${en}`, fr: `des virements de ${fr}` }
  }
  const [missing, extra] = [errors.filter((error) => error < 0).map(Math.abs), errors.filter((error) => error > 0)]
  const misses = { en: `It misses ${list(missing).en}.`, fr: `Il y manque ${list(missing).fr}.` }
  const repeats = { en: `It double-counts ${list(extra).en}.`, fr: `Il compte en double ${list(extra).fr}.` }
  return [...(missing.length > 0 ? [misses] : []), ...(extra.length > 0 ? [repeats] : [])]
}

function findLostAccount(violation: Run): AccountStep[] {
  const name = { en: 'its saved balance', fr: 'le solde enregistré sur son disque' }
  return violation.topology.nodes.flatMap(({ id }) => lostRecordStep(violation, id, ACCOUNT_KEY, name)).slice(-1)
}

export function explainInconsistentCut(violation: Run): Account {
  const snapshot = required(recordIn(required(violation.evidence[0]))).snapshot
  const transfer = required(countTransfers(violation, snapshot).find(({ sent }) => violation.evidence.includes(sent)))
  const { from, to } = transfer.sent
  const { en, fr } = formatAmount(transfer.amount)
  return {
    what: {
      en: `In the snapshot, @${to} had already received ${en} that @${from} had not sent yet.`,
      fr: `Dans le snapshot, @${to} avait déjà reçu ${fr} que @${from} n’avait pas encore envoyés.`,
    },
    marks: [
      { node: to, label: { en: `received ${en}`, fr: `a reçu ${fr}` }, isWrong: true },
      { node: from, label: { en: 'not sent yet', fr: 'pas encore envoyé' } },
    ],
    steps: stepsOf(violation, transfer),
    diagram: diagramOf(violation, transfer),
    limit: violation.variant === 'chandyLamport' && violation.settings.markerFirst ? RELIABLE_CHANNELS : undefined,
  }
}

const startStep = (event: OperationInvoked<SnapshotTrace>): AccountStep => ({
  event,
  says: { en: `A snapshot is requested from @${event.client}.`, fr: `Un snapshot est demandé à @${event.client}.` },
})

const MESSAGE_NAMES: Readonly<Partial<Record<BankMessage['type'], LocalizedText>>> = {
  Marker: { en: 'The marker', fr: 'Le marqueur' },
  Report: { en: 'The report', fr: 'Le rapport' },
}

export function explainUnfinishedSnapshot(violation: Run): Account {
  const operation = operationOf(violation, required(violation.cited('operation.invoked')[0]).id)
  const { client, id, t } = operation.invoked
  const [start, wait] = [formatClockSeconds(t), formatDuration(violation.event.t - t)]
  const lost = violation.all('message.dropped').find(({ message }) => snapshotOf(message) === id)
  const reporters = violation
    .all('message.delivered')
    .filter(({ message }) => message.type === 'Report' && message.snapshot === id)
    .map(({ from }) => from)
  const suspect = lost?.message.type === 'Report' ? lost.from : lost?.to
  const awaited = violation.topology.nodes
    .map((bank) => bank.id)
    .filter((bank) => bank !== client && !reporters.includes(bank))
  const silent = awaited.find((bank) => bank === suspect) ?? awaited[0]
  const unfinished = { label: { en: 'unfinished', fr: 'inachevé' }, isWrong: true }
  const isWaiting = !operation.completed
  const end = !isWaiting
    ? {
        en: `@${client} has forgotten the snapshot in a crash, and can no longer finish it.`,
        fr: `@${client} a oublié le snapshot en plantant, et ne peut plus le terminer.`,
      }
    : silent
      ? {
          en: `@${client} is still waiting for @${silent}’s report.`,
          fr: `@${client} attend toujours le rapport de @${silent}.`,
        }
      : {
          en: `@${client} has every other report, but is still waiting for a marker.`,
          fr: `@${client} a tous les autres rapports, mais attend toujours un marqueur.`,
        }
  return {
    what: {
      en: `The snapshot that @${client} started at ${start.en} had still not finished ${wait.en} later.`,
      fr: `Le snapshot lancé par @${client} à ${start.fr} n’était toujours pas terminé ${wait.fr} plus tard.`,
    },
    marks: [
      { node: client, ...unfinished },
      ...(isWaiting && silent ? [{ node: silent, label: { en: 'report missing', fr: 'rapport manquant' } }] : []),
    ],
    steps: [
      startStep(operation.invoked),
      ...(lost ? [lostMessageStep(lost, MESSAGE_NAMES[lost.message.type])] : []),
      { event: violation.event, says: end },
    ],
    diagram: {
      kind: 'lanes',
      bars: [barOf(operation, unfinished)],
      arrows: lost ? [arrowOf(violation, lost, { label: lost.message.type, isWrong: true })] : [],
      line: deadlineAt(violation.event.t),
    },
    limit: lost || !isWaiting ? NOTHING_IS_RESENT : undefined,
  }
}

const NOTHING_IS_RESENT = {
  en: 'The algorithm never sends a message again, because it assumes reliable channels and banks that do not crash.',
  fr: 'L’algorithme ne retransmet jamais rien, car il suppose des canaux fiables et des banques qui ne plantent pas.',
}
