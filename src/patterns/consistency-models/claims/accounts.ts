// The account of an anomaly: the transactions that prove it, and the update that came too late.

import { hasDamagedDisk } from '../../../pattern-parts/accounts/dataLoss.ts'
import { arrowOf, barOf, operationsDiagram } from '../../../pattern-parts/accounts/diagrams.ts'
import { operationOf, required } from '../../../pattern-parts/accounts/events.ts'
import { lostMessageStep } from '../../../pattern-parts/accounts/lostMessage.ts'
import { entryLabel, formatEntry } from '../../../pattern-parts/accounts/typedValues.ts'
import { type Check, type Finding, findingOf, isViolation } from '../../../sim/history/consistencyModels.ts'
import { accessesOf, type History, NO_HISTORY, nextHistory } from '../../../sim/history/transactions.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import type { MessageSent } from '../../../sim/trace.ts'
import { type Account, type AccountStep, MAX_ACCOUNT_STEPS, type Violation } from '../../../sim/violation.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { joinSentences } from '../../../text/sentences.ts'
import type { ConsistencySettings } from '../parameters.ts'
import type { Data } from '../protocol/store.ts'
import type { ConsistencyTrace } from '../protocol/trace.ts'
import { convergenceMonitor } from './convergence.ts'
import { describeAnomaly, type Story, valuesOf, type Write } from './headlines.ts'

type StoreViolation = Violation<ConsistencySettings, ConsistencyTrace>

const historyFold: TraceFold<History, ConsistencyTrace> = { start: NO_HISTORY, next: nextHistory }

export const explainAnomaly = (check: Check) => (violation: StoreViolation) => {
  const history = violation.fold(historyFold)
  return explainFinding(violation, history, findingOf(check, history))
}

export function explainDivergentRead(violation: StoreViolation): Account {
  const { history, finding } = violation.fold(convergenceMonitor(violation.settings))
  return explainFinding(violation, history, finding)
}

const MAX_OPERATIONS = 5

const DISK_LOSS = {
  en: 'Even the strong store has a single primary, and assumes that its disk keeps the data.',
  fr: 'Même le stockage à cohérence forte n’a qu’un primaire, et suppose que son disque conserve les données.',
}

const LOWER_VERSION = {
  en: 'Its replica numbers the write with a Lamport clock, which has not seen the earlier one.',
  fr: 'Son réplica numérote cette écriture avec une horloge de Lamport, qui n’a pas vu la précédente.',
}

const NEVER_RESENT = {
  en: 'Without anti-entropy, nothing resends it.',
  fr: 'Sans anti-entropie, rien ne la renvoie.',
}

function explainFinding(violation: StoreViolation, history: History, finding: Finding): Account {
  const story = describeAnomaly(required(isViolation(finding) ? finding : null), history, writesOf(violation))
  const update = findLateUpdate(violation, story)
  const room = MAX_ACCOUNT_STEPS - (update ? 1 : 0)
  const operations = story.ops.slice(-MAX_OPERATIONS).map((op) => accessOf(violation, op))
  const culprit = required(operations.at(-1))
  const items = operations.map((access) => ({
    ...barOf(access, { label: labelOf(access) }),
    isWrong: access === culprit,
  }))
  const hasRoomForReads = 2 * operations.length <= room
  const steps = operations.slice(-room).flatMap((access) => stepsOf(access, hasRoomForReads))
  const isStaleWrite = isViolation(finding) && finding.anomaly === 'staleWrite' && violation.variant !== 'strong'
  const last = required(steps.at(-1))
  return {
    what: story.what,
    marks: items
      .toReversed()
      .filter(({ node }, index, marks) => marks.findIndex((mark) => mark.node === node) === index)
      .slice(0, 2)
      .map(({ node, label, isWrong }) => ({ node, label, isWrong })),
    steps: [
      ...steps.slice(0, -1),
      { ...last, says: joinSentences([last.says, isStaleWrite && LOWER_VERSION]) },
      ...(update ? [update.step] : []),
    ],
    diagram: {
      ...operationsDiagram(items),
      arrows: update ? [arrowOf(violation, update.sent, { label: '' })] : [],
    },
    limit: hasDamagedDisk(violation) ? DISK_LOSS : undefined,
  }
}

/** Every write that a client has made or seen, by operation id. */
function writesOf({ all }: StoreViolation): ReadonlyMap<number, Write> {
  const clients = new Map(all('operation.invoked').map(({ id, client }) => [id, client]))
  const writes = new Map<number, Write>()
  for (const accesses of all('operation.completed').map((event) => accessesOf(event)))
    for (const [key, { op, value }] of [...Object.entries(accesses.reads), ...Object.entries(accesses.writes)])
      writes.set(op, { op, key, value, client: clients.get(op) ?? '' })
  return writes
}

function accessOf(violation: StoreViolation, op: number) {
  const operation = operationOf(violation, op)
  return { ...operation, ...accessesOf(operation.completed) }
}

type Access = ReturnType<typeof accessOf>

/** Keys that were never written are left out, unless there is nothing else. */
function entriesOf(data: Data, format: typeof formatEntry): string[] {
  const all = Object.entries(data)
  const written = all.filter(([, { op }]) => op >= 0)
  return (written.length > 0 ? written : all).map(([key, { value }]) => format(key, valuesOf(value)))
}

function labelOf({ reads, writes }: Access): LocalizedText {
  const [written] = entriesOf(writes, entryLabel)
  if (written) return { en: `write ${written}`, fr: `écrit ${written}` }
  const [read, second] = entriesOf(reads, entryLabel)
  if (!read) return { en: 'write', fr: 'écrit' }
  const shown = second && read.length + second.length < 16 ? `${read} ${second}` : read
  return { en: `read ${shown}`, fr: `lit ${shown}` }
}

function stepsOf({ invoked, completed, reads, writes }: Access, hasRoomForReads: boolean): AccountStep[] {
  const client = `@${invoked.client}`
  if (completed?.outcome !== 'ok') {
    const says = {
      en: `${client} starts a write, which takes effect although it is not confirmed.`,
      fr: `${client} lance une écriture, qui prend effet sans être confirmée.`,
    }
    return [{ event: invoked, says }]
  }
  const read = Object.entries(reads)
    .map(([key, { value }]) => formatEntry(key, valuesOf(value)))
    .join(', ')
  const [written] = entriesOf(writes, formatEntry)
  if (!written) return [{ event: completed, says: { en: `${client} reads ${read}.`, fr: `${client} lit ${read}.` } }]
  if (read && !hasRoomForReads)
    return [
      {
        event: completed,
        says: {
          en: `${client} writes ${written}, after reading ${read}.`,
          fr: `${client} écrit ${written}, après avoir lu ${read}.`,
        },
      },
    ]
  const start = {
    en: `${client} starts a transaction, which reads ${read}.`,
    fr: `${client} commence une transaction, qui lit ${read}.`,
  }
  const end = { event: completed, says: { en: `${client} writes ${written}.`, fr: `${client} écrit ${written}.` } }
  return read ? [{ event: invoked, says: start }, end] : [end]
}

/** The update that should have brought the missed write to the culprit's replica, if it had not arrived in time. */
function findLateUpdate(violation: StoreViolation, { missed, ops }: Story) {
  if (!missed || violation.variant === 'strong') return undefined
  const { invoked } = operationOf(violation, required(ops.at(-1)))
  const isUpdate = ({ to, message }: Pick<MessageSent<ConsistencyTrace>, 'to' | 'message'>) =>
    to === invoked.client && message.type === 'update' && message.writes[missed.key]?.op === missed.op
  const sent = violation.all('message.sent').find(isUpdate)
  if (
    !sent ||
    sent.t > invoked.t ||
    violation.all('message.delivered').some((event) => isUpdate(event) && event.t <= invoked.t)
  )
    return undefined
  const entry = formatEntry(missed.key, valuesOf(missed.value))
  const lost = violation.all('message.dropped').find(isUpdate)
  if (lost) {
    const { says } = lostMessageStep(lost, { en: `The update ${entry}`, fr: `La mise à jour ${entry}` })
    return { sent, step: { event: lost, says: joinSentences([says, !violation.settings.antiEntropy && NEVER_RESENT]) } }
  }
  const says = {
    en: `The update ${entry} has not reached @${invoked.client}’s replica yet.`,
    fr: `La mise à jour ${entry} n’a pas encore atteint le réplica de @${invoked.client}.`,
  }
  return { sent, step: { event: invoked, says } }
}
