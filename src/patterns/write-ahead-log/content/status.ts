// The status: whether the database is open, whether its disk keeps up, and what its log has saved or lost.

import { describeFault } from '../../../pattern-api/faultClauses.ts'
import { joinClauses } from '../../../pattern-api/joinClauses.ts'
import { counting, formatMs, say } from '../../../pattern-api/say.ts'
import type { Present, Ruling, Status, StatusRules } from '../../../pattern-api/status.ts'
import { SECOND_RESPONSE } from '../../../pattern-parts/status/absorbed.ts'
import { describeLostWrites, explainDamagedDisk } from '../../../pattern-parts/status/damageFold.ts'
import { findRepeats } from '../../../pattern-parts/status/duplicates.ts'
import { findNoReply } from '../../../pattern-parts/status/obstacles.ts'
import { trafficOf } from '../../../pattern-parts/status/routes.ts'
import { findStrain, STRAINS } from '../../../pattern-parts/status/strain.ts'
import { NEAR_CAPACITY } from '../../../pattern-parts/status/trouble.ts'
import { handlingUs } from '../../../sim/interventions/slowdown.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { counted, joinPhrases, toSentence } from '../../../text/sentences.ts'
import type { WalSettings } from '../parameters.ts'
import { storeFields } from '../protocol/store.ts'
import type { WalTrace } from '../protocol/trace.ts'
import { type Losses, lossesFold } from './losses.ts'
import { FSYNC_MS } from './roles.ts'

type Now = Present<Losses, WalTrace>

/** A shorter wait happens by chance. */
const BACKLOG_MS = 200

const FSYNC_RULES: Readonly<Record<string, LocalizedText>> = {
  everyWrite: { en: 'each write waits for its own fsync', fr: 'chaque écriture attend son propre fsync' },
  group: {
    en: 'writes that arrive together share one fsync',
    fr: 'les écritures qui arrivent ensemble se partagent un fsync',
  },
  background: {
    en: 'only writes that arrive during an fsync must wait',
    fr: 'seules les écritures qui arrivent pendant un fsync attendent',
  },
}
const QUICK_FSYNC = {
  en: `an fsync takes only ${formatMs(FSYNC_MS).en}`,
  fr: `un fsync ne prend que ${formatMs(FSYNC_MS).fr}`,
}
const SAME_VALUE = {
  en: 'an assignment that is logged twice sets the same value',
  fr: 'une affectation journalisée deux fois donne la même valeur',
}
const BY_NUMBER = {
  en: 'the log numbers its records, and needs no clock',
  fr: 'le journal numérote ses enregistrements, et se passe d’horloge',
}
const TWICE = { en: '@store applies some increments twice', fr: '@store applique certains incréments deux fois' }
const NOT_NEEDED = {
  en: 'recovery did not need the damaged part',
  fr: 'la reprise n’a pas eu besoin de la partie abîmée',
}

export function statusRules(settings: WalSettings, variant: string): StatusRules<Losses, WalTrace> {
  const isIdempotent = settings.changes === 'set'
  const rule = FSYNC_RULES[variant] as LocalizedText
  return {
    fold: lossesFold,
    examines: [...STRAINS, 'skew', 'diskSlow', 'diskFull', 'diskCorrupt', 'diskLose'],
    absorbs(kind, _, present) {
      if (kind === 'diskLose' || kind === 'diskCorrupt')
        return explainDamagedDisk(present.folded, 'store', findLoss(present) ? undefined : NOT_NEEDED)
      if (kind === 'duplicate') return isIdempotent ? SAME_VALUE : SECOND_RESPONSE
      if (kind === 'traffic') return variant === 'everyWrite' ? QUICK_FSYNC : rule
      return kind === 'drift' ? BY_NUMBER : undefined
    },
    findLoss,
    status: (present) =>
      findStop(present, variant) ??
      findDelay(present, settings, variant) ??
      findRepeats(present, isIdempotent ? [] : [['client', 'store']], TWICE) ??
      keepingUp(present, variant),
  }
}

function findLoss({ folded: { lost, wrongValues } }: Now): LocalizedText | undefined {
  if (lost.size > 0) return describeLostWrites(lost.size)
  if (wrongValues === 0) return undefined
  return counted(
    wrongValues,
    ['recovery produced # wrong value', 'recovery produced # wrong values'],
    ['la reprise a produit # valeur fausse', 'la reprise a produit # valeurs fausses'],
  )
}

const describeAcknowledged = (count: number): LocalizedText =>
  counted(count, ['# acknowledged write', '# acknowledged writes'], ['# écriture acquittée', '# écritures acquittées'])

function findStop(present: Now, variant: string): Status | undefined {
  const { nodes, faults, folded } = present
  const disk = folded.damagedDisks.store
  if (nodes.store?.status === 'crashed') {
    const down = { en: '@store is down', fr: '@store est en panne' }
    const { en, fr } = joinPhrases([
      down,
      disk?.isWiped && !disk.readAt && { en: 'its disk was wiped', fr: 'son disque a été effacé' },
    ])
    const { atRisk, badKeys } = folded.history
    const risk = describeAcknowledged(atRisk.size)
    if (atRisk.size > 0)
      return say(
        'stopped',
        `${en}. Its recovery may not find ${risk.en}.`,
        `${fr}. Sa reprise risque de ne pas retrouver ${risk.fr}.`,
      )
    if (badKeys.length > 0)
      return say(
        'stopped',
        `${en}. Its recovery will have to deal with a torn or corrupt record.`,
        `${fr}. Sa reprise devra composer avec un enregistrement incomplet ou corrompu.`,
      )
    return say(
      'stopped',
      `${en}. No replica can take over, but a restart replays its log.`,
      `${fr}. Aucun réplica ne prend le relais, mais un redémarrage rejoue son journal.`,
    )
  }
  const obstacle = findNoReply(present, 'client', 'store')
  if (obstacle)
    return say(
      'stopped',
      `${obstacle.en}, and no replica can take over.`,
      `${obstacle.fr}, et aucun réplica ne peut prendre le relais.`,
    )
  if (nodes.store?.state === 'damaged') {
    const [en, fr] = disk?.isWiped
      ? ['Wiping the disk left a gap', 'L’effacement du disque a laissé un trou']
      : ['Recovery found a corrupt record', 'La reprise a trouvé un enregistrement corrompu']
    return say(
      'stopped',
      `${en}, so @store refuses all requests until an operator truncates the log.`,
      `${fr}\u00a0: @store refuse tout tant qu’un opérateur n’a pas tronqué le journal.`,
    )
  }
  if (!faults.diskFull.includes('store')) return undefined
  // With a periodic fsync, writes are acknowledged until then.
  return say(
    variant === 'background' ? 'degraded' : 'stopped',
    'The disk is full, so the next fsync will fail, and stop @store.',
    'Le disque est plein\u00a0: le prochain fsync va échouer, et arrêter @store.',
  )
}

function findDelay(present: Now, settings: WalSettings, variant: string): Ruling | undefined {
  const { faults, folded, wasWorking } = present
  const strain = findStrain(present, ['client', 'store'])
  const rule = FSYNC_RULES[variant] as LocalizedText
  const factor = faults.diskSlow.store ?? 1
  const slowDisk = factor > 1 && describeFault({ kind: 'diskSlow', node: 'store', factor, from: 0 })
  const writeMs = handlingUs(faults.slow.store ?? 1) / US_PER_MS + (variant === 'everyWrite' ? FSYNC_MS * factor : 0)
  const arriving = Math.round(settings.requestRate * trafficOf(present))
  const waiting = counted(
    folded.waiting.size,
    ['# write is waiting', '# writes are waiting'],
    ['# écriture attend', '# écritures attendent'],
  )
  // Under loss, fewer writes arrive than the client sends.
  if (!strain?.lossPercent && (arriving * writeMs) / 1000 > NEAR_CAPACITY) {
    const capacity = Math.floor(1000 / writeMs)
    const cause = slowDisk || (faults.slow.store ? { en: '@store is slow', fr: '@store tourne au ralenti' } : rule)
    const limit = {
      en: `${cause.en}, allowing ${capacity} writes a second while ${arriving} arrive`,
      fr: `${cause.fr}, ce qui limite le débit à ${capacity} écritures par seconde, alors qu’il en arrive ${arriving}`,
    }
    return counting(limit, folded.waiting.size > 0 ? toSentence(waiting) : undefined)
  }
  if (slowDisk) return counting(joinClauses([slowDisk, strain?.brief]), toSentence(rule))
  if (strain) return counting(strain.clause)
  if (folded.waiting.size * writeMs <= (wasWorking ? BACKLOG_MS : BACKLOG_MS / 4)) return undefined
  return counting(joinClauses([waiting, { en: '@store is catching up', fr: '@store rattrape son retard' }]))
}

function keepingUp(present: Now, variant: string): Status {
  const { history, damagedDisks, lost } = present.folded
  if (history.badKeys.length > 0)
    return say(
      'working',
      '@store works from memory, but its disk holds a damaged record, which only a recovery would read.',
      '@store travaille en mémoire, mais son disque contient un enregistrement abîmé, que seule une reprise lirait.',
    )
  if (damagedDisks.store?.isWiped && lost.size > 0)
    return say(
      'working',
      '@store is running again, but its disk was wiped, and no replica has a copy.',
      '@store est de nouveau en marche, mais son disque a été effacé, et aucun réplica n’en a de copie.',
    )
  if (history.restart) {
    const { replayed = 0 } = storeFields.of(present.nodes.store)
    const { en, fr } = counted(replayed, ['# log record', '# log records'], ['# enregistrement', '# enregistrements'])
    const [intact, sansPerte] = findLoss(present)
      ? ['', '']
      : [', and lost no acknowledged write', ', sans perdre d’écriture acquittée']
    return say(
      'working',
      `@store is running again. Its last recovery replayed ${en}${intact}.`,
      `@store est de nouveau en marche. Sa dernière reprise a rejoué ${fr}${sansPerte}.`,
    )
  }
  return variant === 'background'
    ? say(
        'working',
        '@store acknowledges writes before their fsync, so a crash could lose the latest ones.',
        '@store acquitte les écritures avant leur fsync\u00a0: un crash pourrait faire perdre les plus récentes.',
      )
    : say(
        'working',
        '@store acknowledges each write only once an fsync has put it on disk.',
        '@store n’acquitte une écriture qu’une fois qu’un fsync l’a mise sur le disque.',
      )
}
