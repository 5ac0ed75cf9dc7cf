// The status: whether the database is open, whether its disk keeps up, and what its log has saved or lost.
import type { Present, Status, StatusRules } from '../../../pattern-api/status.ts'
import { strainStatus } from '../../../pattern-parts/status/formulas.ts'
import { findObstacle } from '../../../pattern-parts/status/obstacles.ts'
import { trafficOf } from '../../../pattern-parts/status/routes.ts'
import { formatMs, say } from '../../../pattern-parts/status/say.ts'
import { findStrain, STRAINS } from '../../../pattern-parts/status/strain.ts'
import { NEAR_CAPACITY } from '../../../pattern-parts/status/trouble.ts'
import { handlingUs } from '../../../sim/interventions/slowdown.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { counted, joinPhrases } from '../../../text/sentences.ts'
import type { WalSettings } from '../parameters.ts'
import { type Writes, writesFold } from '../picture/writes.ts'
import { storeFields } from '../protocol/store.ts'
import type { WalTrace } from '../protocol/trace.ts'
import { FSYNC_MS } from './roles.ts'

type Now = Present<Writes, WalTrace>

/** The client's. */
const TIMEOUT_MS = 1000
/** A shorter wait happens by chance. */
const BACKLOG_MS = 200
/** A backlog that takes longer to clear makes requests time out for long. */
const CATCH_UP_MS = 8000

const FSYNC_RULES: Readonly<Record<string, LocalizedText>> = {
  everyWrite: { en: 'each write waits for its own', fr: 'chaque écriture attend le sien' },
  group: { en: 'writes that arrive together share one', fr: 'les écritures qui arrivent ensemble se le partagent' },
  background: {
    en: 'only writes that arrive during one must wait',
    fr: 'seules les écritures qui arrivent pendant ce temps attendent',
  },
}

export function statusRules(settings: WalSettings, variant: string): StatusRules<Writes, WalTrace> {
  return {
    fold: writesFold,
    examines: [...STRAINS, 'traffic', 'skew', 'diskSlow', 'diskFull', 'diskCorrupt', 'diskLose'],
    status: (present) =>
      findStop(present, variant) ??
      findDelay(present, settings, variant) ??
      findDamage(present) ??
      keepingUp(present, variant),
  }
}

const describeAcknowledged = (count: number): LocalizedText =>
  counted(count, ['# acknowledged write', '# acknowledged writes'], ['# écriture acquittée', '# écritures acquittées'])

function findStop(present: Now, variant: string): Status | undefined {
  const { nodes, faults, folded } = present
  const isFull = faults.diskFull.includes('store')
  if (nodes.store?.status === 'crashed') {
    const down = { en: '@store is down', fr: '@store est en panne' }
    const { en, fr } = joinPhrases([down, isFull && { en: 'its disk is full', fr: 'son disque est plein' }])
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
  const obstacle = findObstacle(present, 'client', 'store')
  if (obstacle)
    return say(
      'stopped',
      `${obstacle.en}, and no replica can take over.`,
      `${obstacle.fr}, et aucun réplica ne peut prendre le relais.`,
    )
  if (nodes.store?.state === 'damaged')
    return say(
      'stopped',
      'Recovery found a corrupt record, so @store refuses all requests until an operator truncates the log.',
      'La reprise a trouvé un enregistrement corrompu\u00a0: @store refuse tout tant qu’un opérateur n’a pas tronqué le journal.',
    )
  if (!isFull) return undefined
  // With a periodic fsync, writes are acknowledged until then.
  return say(
    variant === 'background' ? 'degraded' : 'stopped',
    'The disk is full, so the next fsync will fail, and stop @store.',
    'Le disque est plein\u00a0: le prochain fsync va échouer, et arrêter @store.',
  )
}

function findDelay(present: Now, settings: WalSettings, variant: string): Status | undefined {
  const { faults, folded } = present
  const strain = findStrain(present, ['client', 'store'])
  const fsyncMs = FSYNC_MS * (faults.diskSlow.store ?? 1)
  const writeMs = handlingUs(strain?.slowdown ?? 1) / US_PER_MS + (variant === 'everyWrite' ? fsyncMs : 0)
  const arriving = Math.round(settings.requestRate * trafficOf(present))
  const load = (arriving * writeMs) / 1000
  const waitMs = folded.waiting.size * writeMs
  const waiting = counted(
    folded.waiting.size,
    ['# write is waiting', '# writes are waiting'],
    ['# écriture attend', '# écritures attendent'],
  )
  if (load > NEAR_CAPACITY) {
    const capacity = Math.floor(1000 / writeMs)
    const cause =
      (strain?.slowdown ?? 1) === 1
        ? { en: 'each write waits for its own fsync', fr: 'chaque écriture attend son propre fsync' }
        : { en: 'a node is slow', fr: 'un nœud tourne au ralenti' }
    const backlog = folded.waiting.size > 0 ? { en: ` ${waiting.en}.`, fr: ` ${waiting.fr}.` } : { en: '', fr: '' }
    return say(
      load > 1.2 && waitMs > TIMEOUT_MS ? 'stopped' : null,
      `${cause.en}, which allows ${capacity} writes a second, while ${arriving} arrive.${backlog.en}`,
      `${cause.fr}, ce qui limite le débit à ${capacity} écritures par seconde, alors qu’il en arrive ${arriving}.${backlog.fr}`,
    )
  }
  const roundTripMs = 2 * (settings.latency + (strain?.delayMs ?? 0))
  const isNearTimeout = roundTripMs + 2 * fsyncMs > TIMEOUT_MS || waitMs / (1 - load) > CATCH_UP_MS
  if (strain) return strainStatus(strain, isNearTimeout)
  const status = isNearTimeout ? null : 'degraded'
  if (waitMs > BACKLOG_MS)
    return say(status, `${waiting.en}, and @store is catching up.`, `${waiting.fr}, et @store rattrape son retard.`)
  if (fsyncMs <= FSYNC_MS && faults.traffic <= 1 && !isNearTimeout) return undefined
  const { en, fr } = formatMs(fsyncMs)
  const surge =
    faults.traffic > 1 && arriving > 1
      ? { en: `${arriving} writes arrive a second. `, fr: `Il arrive ${arriving} écritures par seconde. ` }
      : { en: '', fr: '' }
  const rule = FSYNC_RULES[variant] as LocalizedText
  return say(
    status,
    `${surge.en}An fsync takes ${en}, and ${rule.en}.`,
    `${surge.fr}Un fsync prend ${fr}, et ${rule.fr}.`,
  )
}

function findDamage({ folded: { history } }: Now): Status | undefined {
  const { restart, badKeys } = history
  if (restart?.lost.length) {
    const { en, fr } = describeAcknowledged(restart.lost.length)
    return say(
      'working',
      `@store is running again, but its recovery lost ${en}.`,
      `@store est de nouveau en marche, mais sa reprise a perdu ${fr}.`,
    )
  }
  if (restart?.wrongValues.length) {
    const { en, fr } = counted(
      restart.wrongValues.length,
      ['# wrong value', '# wrong values'],
      ['# valeur fausse', '# valeurs fausses'],
    )
    return say(
      'working',
      `@store is running again, but its recovery produced ${en}.`,
      `@store est de nouveau en marche, mais sa reprise a produit ${fr}.`,
    )
  }
  if (badKeys.length === 0) return undefined
  return say(
    'working',
    '@store works from memory, but its disk holds a damaged record, which only a recovery would read.',
    '@store travaille en mémoire, mais son disque contient un enregistrement abîmé, que seule une reprise lirait.',
  )
}

function keepingUp({ nodes, folded }: Now, variant: string): Status {
  if (folded.history.restart) {
    const { replayed = 0 } = storeFields.of(nodes.store)
    const { en, fr } = counted(replayed, ['# log record', '# log records'], ['# enregistrement', '# enregistrements'])
    return say(
      'working',
      `@store is running again. Its last recovery replayed ${en}, and lost no acknowledged write.`,
      `@store est de nouveau en marche. Sa dernière reprise a rejoué ${fr}, sans perdre d’écriture acquittée.`,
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
