// Captions for fsync calls, crashes, recoveries and checkpoints.

import type { Captions } from '../../../pattern-api/caption.ts'
import { captionsFromFold, combineCaptions, eventCaptions } from '../../../pattern-parts/views/folds.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import { formatDuration } from '../../../text/durations.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { pluralize } from '../../../text/pluralize.ts'
import { historyFold } from '../claims/history.ts'
import type { LogHistory, Recovery } from '../claims/historyState.ts'
import type { WalSettings } from '../parameters.ts'
import { storeFields } from '../protocol/store.ts'

export function captions(settings: WalSettings, variant: string): Captions {
  return combineCaptions(fsyncCaptions(settings, variant), storeCaptions)
}

function fsyncCaptions({ flushInterval }: WalSettings, variant: string): Captions {
  return eventCaptions((event) => {
    if (event.type !== 'disk.synced' || event.node !== 'store') return null
    const caption = { node: 'store', once: 'forced' }
    const count = event.keys.length
    if (variant === 'background') return { ...caption, says: periodicFsync(flushInterval, count) }
    if (variant === 'everyWrite') return { ...caption, says: SYNCED }
    return count > 1 && { ...caption, says: groupCommit(count) }
  })
}

const storeCaptions = captionsFromFold(historyFold, (event, before, history) => {
  if (!('node' in event) || event.node !== 'store') return null
  const { node } = event
  if (event.type === 'node.crashed') return { node, says: event.reason === undefined ? afterCrash(history) : DISK_FULL }
  const { mark, replayed = 0 } = storeFields.changedBy(event)
  if (history.restart && history.restart !== before.restart)
    return { node, isAboutRestart: true, says: afterRecovery(history.restart, replayed) }
  return mark ? { node, once: 'checkpoint', says: afterCheckpoint(mark) } : null
})

const SYNCED: LocalizedText = {
  en: 'The fsync has finished, so the write is on disk and the database acknowledges it.',
  fr: 'Le fsync est terminé : l’écriture est sur le disque, et la base peut l’acquitter.',
}

const DISK_FULL: LocalizedText = {
  en: 'The disk cannot store the write, so the database stops rather than acknowledge it.',
  fr: 'Le disque ne peut pas stocker l’écriture : la base s’arrête plutôt que de l’acquitter.',
}

function periodicFsync(intervalMs: number, count: number): LocalizedText {
  const { en, fr } = formatDuration(intervalMs * US_PER_MS)
  return {
    en: `The database calls fsync every ${en}. This time, it flushes ${writesEn(count)} that it had already acknowledged.`,
    fr: `La base appelle fsync toutes les ${fr}. Cet appel met sur le disque ${writesFr(count)} déjà ${pluralize('fr', count, 'acquittée', 'acquittées')}.`,
  }
}

const groupCommit = (count: number): LocalizedText => ({
  en: `A single fsync commits a group of ${count} writes.`,
  fr: `Un seul fsync valide un groupe de ${count} écritures.`,
})

function afterCrash({ entries, atRisk }: LogHistory): LocalizedText {
  const count = atRisk.size
  if (count > 0)
    return {
      en: `The database crashes after acknowledging ${writesEn(count)} that had not reached the disk.`,
      fr: `La base plante après avoir acquitté ${writesFr(count)} que le disque n’a pas encore ${pluralize('fr', count, 'reçue', 'reçues')}.`,
    }
  if (entries.values().some(({ status }) => status === 'torn'))
    return {
      en: 'The database crashes during an fsync and leaves a torn write, which it had not acknowledged.',
      fr: 'La base plante pendant un fsync. Elle laisse une écriture partielle, qu’elle n’avait pas acquittée.',
    }
  return {
    en: 'The database crashes, but every acknowledged write is on disk.',
    fr: 'La base plante, mais toutes les écritures acquittées sont sur le disque.',
  }
}

function afterRecovery({ isDamaged, isMisread, isReplayedTwice, lost }: Recovery, replayed: number): LocalizedText {
  if (isDamaged)
    return {
      en: 'Recovery finds a corrupt record, so the database refuses to open.',
      fr: 'La reprise découvre un enregistrement corrompu : la base refuse de s’ouvrir.',
    }
  if (isMisread)
    return {
      en: 'Recovery has accepted a bad record, so the table holds a value that nobody wrote.',
      fr: 'La reprise a accepté un enregistrement invalide : la table contient une valeur que personne n’a écrite.',
    }
  if (isReplayedTwice)
    return {
      en: 'Recovery has replayed writes that the checkpoint already included, so they count twice.',
      fr: 'La reprise a rejoué des écritures déjà incluses dans le checkpoint : elles comptent deux fois.',
    }
  if (lost.length > 0)
    return {
      en: `The database has replayed its log, but has lost ${writesEn(lost.length)} that it had acknowledged.`,
      fr: `La base a rejoué son journal, mais elle a perdu ${writesFr(lost.length)} malgré l’acquittement.`,
    }
  return {
    en: `The database has replayed ${writesEn(replayed)} from its log. No acknowledged write is missing.`,
    fr: `La base a rejoué ${writesFr(replayed)} de son journal. Aucune écriture acquittée ne manque.`,
  }
}

const afterCheckpoint = (mark: number): LocalizedText => ({
  en: `A checkpoint saves the table up to record ${mark}, so older log segments can be deleted.`,
  fr: `Un checkpoint sauvegarde la table jusqu’à l’enregistrement ${mark} : les anciens segments peuvent être supprimés.`,
})

const writesEn = (count: number) => `${count} ${pluralize('en', count, 'write', 'writes')}`
const writesFr = (count: number) => `${count} ${pluralize('fr', count, 'écriture', 'écritures')}`
