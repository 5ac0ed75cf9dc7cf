// What went wrong in a recovery, for each claim.

import { hasDamagedDisk } from '../../../pattern-parts/accounts/dataLoss.ts'
import { required } from '../../../pattern-parts/accounts/events.ts'
import { type Milestone, timelineOf } from '../../../pattern-parts/accounts/timeline.ts'
import type { MessageSent } from '../../../sim/trace.ts'
import type { Account, Mark, Violation } from '../../../sim/violation.ts'
import { withDe } from '../../../text/grammar.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { pluralize } from '../../../text/pluralize.ts'
import type { WalSettings } from '../parameters.ts'
import { pieceOf } from '../protocol/files.ts'
import type { WalTrace } from '../protocol/trace.ts'
import { historyFold } from './history.ts'
import type { Entry, LogHistory, Recovery, WrongValue } from './historyState.ts'

type WalViolation = Violation<WalSettings, WalTrace>

const STORE = 'store'
const MAX_LETTERS = 18

const ONLY_COPY = {
  en: 'A write-ahead log protects against crashes, not against a failing disk. That takes a replica or a backup.',
  fr: 'Un journal protège des crashs, pas d’un disque défaillant. Il faut pour cela un réplica ou une sauvegarde.',
}

/** A corrupt record can be long, and can hold control characters, which would be invisible. */
function formatChange(change: string): string {
  const visible = change.replace(/\p{Cc}/gu, '\ufffd')
  return visible.length > MAX_LETTERS ? `${visible.slice(0, MAX_LETTERS)}…` : visible
}

/** The recovery that violated the claim, its event, and the history just before it. */
function recoveryOf(violation: WalViolation) {
  const recovery = required(violation.fold(historyFold).restart)
  const before = violation.fold(historyFold, violation.trace[recovery.id - 1])
  return { recovery, before, event: required(violation.trace[recovery.id]) }
}

/** "a=8 instead of a=8000", as the object of "recovers". */
function describeValue({ key, found, expected }: WrongValue): LocalizedText {
  const [is, was] = [formatChange(`${key}=${found}`), formatChange(`${key}=${expected}`)]
  if (found === undefined) return { en: `a table without ${was}`, fr: `une table sans ${was}` }
  if (expected === undefined)
    return { en: `${is}, a key that should not exist`, fr: `${is}, une clé qui ne devrait pas exister` }
  return { en: `${is} instead of ${was}`, fr: `${is} au lieu ${withDe(was)}` }
}

function wrongValueMilestone(event: Milestone['event'], wrong: WrongValue, how: LocalizedText): Milestone & Mark {
  const { en, fr } = describeValue(wrong)
  const label =
    wrong.found === undefined
      ? { en: 'value missing', fr: 'valeur manquante' }
      : formatChange(`${wrong.key}=${wrong.found}`)
  return {
    event,
    node: STORE,
    label,
    says: { en: `${how.en}, and produces ${en}.`, fr: `${how.fr}, et aboutit à ${fr}.` },
  }
}

const affects = ({ change }: Entry, { key }: WrongValue) =>
  change === `!${key}` || change.startsWith(`${key}=`) || change.startsWith(`${key}+=`)

/** The append of this record, followed by what a crash left of it if it is torn. */
function appendMilestones({ all }: WalViolation, { key, change, status }: Entry): Milestone[] {
  const writes = all('disk.written').filter((write) => write.key === key)
  const text = formatChange(change)
  const append = {
    event: required(writes.at(status === 'torn' ? -2 : -1)),
    node: STORE,
    label: text,
    says: { en: `@store appends ${text} to its log.`, fr: `@store ajoute ${text} à son journal.` },
  }
  const torn = {
    event: required(writes.at(-1)),
    node: STORE,
    label: { en: 'torn write', fr: 'écriture partielle' },
    says: {
      en: 'Only part of that record reaches the disk, so recovery should discard it.',
      fr: 'Seule une partie de cet enregistrement atteint le disque : la reprise devrait l’écarter.',
    },
  }
  return status === 'torn' ? [append, torn] : [append]
}

/** The record that is torn or corrupt and affects the value. Failing that, the last one that should have given it. */
function findSource(violation: WalViolation, { entries, badKeys }: LogHistory, wrong: WrongValue): Milestone[] {
  const inLog = entries.values().filter(({ status }) => status !== 'lost' && status !== 'misread')
  const bad = inLog.filter(({ key }) => badKeys.includes(key))
  const isRelated = (entry: Entry) => affects(entry, wrong)
  const source = bad.findLast(isRelated) ?? inLog.findLast(isRelated) ?? bad.at(-1)
  return source ? appendMilestones(violation, source) : []
}

export function explainLostWrite(violation: WalViolation): Account {
  const { recovery, before, event } = recoveryOf(violation)
  const limit = hasDamagedDisk(violation) ? ONLY_COPY : undefined
  const [ack] = violation.cited('message.sent')
  if (ack?.message.type !== 'saved') {
    const altered = recovery.wrongValues.filter(({ expected }) => expected !== undefined)
    const wrong = required(altered.find(({ isDoubled }) => !isDoubled) ?? altered[0])
    const { en, fr } = describeValue(wrong)
    const end = wrongValueMilestone(event, wrong, {
      en: 'Recovery rebuilds the table',
      fr: 'La reprise reconstruit la table',
    })
    return {
      what: { en: `After its restart, @store recovered ${en}.`, fr: `Après son redémarrage, @store a récupéré ${fr}.` },
      ...timelineOf(violation, findSource(violation, before, wrong), end),
      limit,
    }
  }
  const { call, record } = ack.message
  const request = required(
    violation.all('message.sent').find(({ message }) => message.type === 'write' && message.call === call),
  )
  const change = formatChange(required(request.message.type === 'write' ? request.message.change : null))
  const steps = [
    { event: request, label: change, says: { en: `@client writes ${change}.`, fr: `@client écrit ${change}.` } },
    {
      event: ack,
      label: { en: 'ack', fr: 'acquittement' },
      says: describeAcknowledgement(violation, ack, record, before),
    },
  ]
  const end = { event, node: STORE, label: { en: 'write lost', fr: 'écriture perdue' }, says: describeLoss(recovery) }
  return {
    what: {
      en: `@store had acknowledged the write ${change}, but did not recover it after its restart.`,
      fr: `@store avait acquitté l’écriture ${change}, mais ne l’a pas récupérée après son redémarrage.`,
    },
    ...timelineOf(violation, steps, end),
    limit,
  }
}

/** `later` is the history just before the recovery. */
function describeAcknowledgement(
  { all, fold }: WalViolation,
  ack: MessageSent<WalTrace>,
  record: number,
  later: LogHistory,
): LocalizedText {
  const then = fold(historyFold, ack)
  const crashedAt = required(all('node.crashed').find(({ node, t }) => node === STORE && t >= ack.t)).t
  if (then.atRisk.has(record) && !all('disk.synced').some(({ t }) => t > ack.t && t < crashedAt))
    return {
      en: '@store acknowledges the write before an fsync has put it on the disk.',
      fr: '@store acquitte l’écriture avant qu’un fsync l’ait mise sur le disque.',
    }
  if (then.badKeys.some((key) => pieceOf(key) && later.badKeys.includes(key)))
    return {
      en: '@store acknowledges the write, which it has appended after an unreadable record.',
      fr: '@store acquitte l’écriture, qu’elle a ajoutée à la suite d’un enregistrement illisible.',
    }
  return { en: '@store acknowledges the write.', fr: '@store acquitte l’écriture.' }
}

function describeLoss({ isDamaged, lost: { length } }: Recovery): LocalizedText {
  const how = isDamaged
    ? {
        en: 'Recovery stops at a corrupt or missing record',
        fr: 'La reprise bute sur un enregistrement corrompu ou manquant',
      }
    : { en: 'Recovery replays everything that it can read', fr: 'La reprise rejoue tout ce qu’elle peut lire' }
  return {
    en: `${how.en}, which leaves ${length} acknowledged ${pluralize('en', length, 'write', 'writes')} missing.`,
    fr: `${how.fr} : il manque ${length} ${pluralize('fr', length, 'écriture acquittée', 'écritures acquittées')}.`,
  }
}

export function explainMisread(violation: WalViolation): Account {
  const { recovery, before, event } = recoveryOf(violation)
  const wrong = required(recovery.wrongValues.find(({ isDoubled }) => !isDoubled))
  const { en, fr } = describeValue(wrong)
  const how = violation.settings.crc
    ? { en: 'Recovery reports no corruption', fr: 'La reprise ne signale aucune corruption' }
    : { en: 'Recovery does not verify checksums', fr: 'La reprise ne vérifie pas les sommes de contrôle' }
  return {
    what: {
      en: `@store did not detect the bad data on its disk, and recovered ${en}.`,
      fr: `@store n’a pas détecté les données corrompues sur son disque, et a récupéré ${fr}.`,
    },
    ...timelineOf(violation, findSource(violation, before, wrong), wrongValueMilestone(event, wrong, how)),
  }
}

export function explainDoubleReplay(violation: WalViolation): Account {
  const { recovery, before, event } = recoveryOf(violation)
  const wrong = required(recovery.wrongValues.find(({ isDoubled }) => isDoubled))
  const { en, fr } = describeValue(wrong)
  const { entries, checkpoint } = before.unrepaired ?? before
  const included = entries
    .values()
    .findLast((entry) => entry.status === 'kept' && entry.number <= checkpoint.last && affects(entry, wrong))
  const sync = violation.all('disk.synced').findLast(({ keys }) => keys.some((key) => !pieceOf(key)))
  const without = violation.settings.numbered
    ? { en: '', fr: '' }
    : { en: ', without noting which records it includes', fr: ', sans noter quels enregistrements il inclut' }
  const saved = sync && {
    event: sync,
    node: STORE,
    label: 'checkpoint',
    says: {
      en: `@store saves its table in a checkpoint${without.en}.`,
      fr: `@store sauvegarde sa table dans un checkpoint${without.fr}.`,
    },
  }
  const how = {
    en: 'Recovery replays older records on top of the checkpoint',
    fr: 'La reprise rejoue d’anciens enregistrements par-dessus le checkpoint',
  }
  return {
    what: {
      en: `@store replayed writes that its checkpoint already included, and recovered ${en}.`,
      fr: `@store a rejoué des écritures déjà incluses dans son checkpoint, et a récupéré ${fr}.`,
    },
    ...timelineOf(
      violation,
      [...(included ? appendMilestones(violation, included) : []), saved],
      wrongValueMilestone(event, wrong, how),
    ),
  }
}
