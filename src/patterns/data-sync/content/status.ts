// The status: which devices can sync, and how many items differ between the copies. Edits are local, and always succeed.

import { joinClauses } from '../../../pattern-api/joinClauses.ts'
import { formatMs, say } from '../../../pattern-api/say.ts'
import type { Present, Status, StatusRules } from '../../../pattern-api/status.ts'
import { type Damage, withDamage } from '../../../pattern-parts/status/damageFold.ts'
import { withFullDisk } from '../../../pattern-parts/status/fullDisk.ts'
import { describeMissing, describeOut } from '../../../pattern-parts/status/obstacles.ts'
import { findStrain, STRAINS } from '../../../pattern-parts/status/strain.ts'
import { findWrongClock, NO_CLOCKS } from '../../../pattern-parts/status/wrongClock.ts'
import { maxLatencyMs } from '../../../pattern-parts/topologies.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { mentionAll } from '../../../text/mentions.ts'
import { counted } from '../../../text/sentences.ts'
import { DEVICES, type Replicas, replicas } from '../claims/replicas.ts'
import type { SyncSettings } from '../parameters.ts'

type Now = Present<Replicas>

const NOUN = { en: 'devices', fr: 'appareils' }

const SEEN_BEFORE = { en: 'an edit that arrives twice is ignored', fr: 'une modification reçue deux fois est ignorée' }
const LOCAL = {
  en: 'edits are local, and one sync carries several',
  fr: 'les modifications sont locales, et se synchronisent par lots',
}
const ONLY_PURGES = {
  en: 'it only decides when tombstones are purged',
  fr: 'elle ne règle que la purge des tombstones',
}

/** By claim. */
const LOSSES: Readonly<Record<string, LocalizedText>> = {
  'conflict-reported': { en: 'an edit was silently overwritten', fr: 'une modification a été écrasée sans prévenir' },
  'no-lost-delete': { en: 'a deletion was lost', fr: 'une suppression a été perdue' },
}

export function statusRules(settings: SyncSettings): StatusRules<Replicas & Damage> {
  const stampers = settings.versionVectors ? [] : DEVICES
  return {
    fold: withDamage(replicas),
    examines: [...STRAINS, 'skew', 'drift', 'diskFull'],
    absorbs(kind, node = '') {
      if ((kind === 'skew' || kind === 'drift') && !stampers.includes(node))
        return node === 'server' ? ONLY_PURGES : NO_CLOCKS
      return kind === 'duplicate' ? SEEN_BEFORE : kind === 'traffic' ? LOCAL : undefined
    },
    findLoss: ({ folded }) => folded.violated.map((claim) => LOSSES[claim]).findLast(Boolean),
    status(present) {
      const ruling =
        findOffline(present, settings) ??
        findLostCounter(present) ??
        findLag(present, settings) ??
        findWrongClock(present, stampers) ??
        inStep(present, settings)
      return withFullDisk(present, ruling)
    },
  }
}

const differingItems = ({ folded }: Now) => Object.values(folded.entries).filter(({ isDivergent }) => isDivergent)

function describeGap(present: Now): LocalizedText {
  const count = differingItems(present).length
  if (count === 0) return { en: 'the copies still agree', fr: 'les copies concordent encore' }
  return counted(
    count,
    ['the copies differ on # item', 'the copies differ on # items'],
    ['les copies diffèrent d’un article', 'les copies diffèrent de # articles'],
  )
}

function findOffline(present: Now, { freshCopy }: SyncSettings): Status | undefined {
  const offline = DEVICES.filter((device) => !present.canTalk(device, 'server'))
  if (offline.length === 0) return undefined
  const out = DEVICES.filter((device) => !present.isRunning(device))
  if (out.length > 0 && !present.isRunning('server')) {
    const devices = describeMissing(present, out, DEVICES.length, NOUN)
    const { en, fr } = joinClauses([describeOut(present, 'server'), devices])
    return say(
      'behind',
      `${en}. Nothing syncs, and only a running device can edit offline.`,
      `${fr}. Rien ne se synchronise, et seul un appareil en marche peut modifier la liste hors ligne.`,
    )
  }
  const gap = describeGap(present)
  if (offline.every((device) => present.canSend(device, 'server'))) {
    const { en, fr } =
      offline.length > 1 ? { en: `${offline.length} devices`, fr: `${offline.length} appareils` } : mentionAll(offline)
    return say(
      'behind',
      `@server still receives every edit, but cannot reach ${en}. For now, ${gap.en}.`,
      `@server reçoit encore tout, mais ne peut pas joindre ${fr}. Pour l’instant, ${gap.fr}.`,
    )
  }
  if (offline.length === DEVICES.length) {
    const { en, fr } = describeOut(present, 'server')
    return say(
      'behind',
      `${en}, so nothing syncs. Editing works offline, and ${gap.en}.`,
      `${fr}, donc rien ne se synchronise. La liste reste modifiable hors ligne, et ${gap.fr}.`,
    )
  }
  const { en, fr } = describeMissing(present, offline, DEVICES.length, NOUN)
  const { disks } = present.folded
  const forgotten = disks.server?.current?.forgotten ?? 0
  if (!freshCopy && offline.some((device) => (disks[device]?.current?.place ?? 0) < forgotten))
    return say(
      'behind',
      `${en}. @server has since purged a tombstone, so a deleted item may survive.`,
      `${fr}. @server a purgé un tombstone entre-temps\u00a0: un article supprimé risque de survivre.`,
    )
  return say(
    'behind',
    `${en} and cannot sync. For now, ${gap.en}.`,
    `${fr}, ce qui bloque ${offline.length > 1 ? 'leur' : 'sa'} synchronisation. Pour l’instant, ${gap.fr}.`,
  )
}

/** A device that has lost its disk numbers its edits from 1 again, until a sync tells it where it had got to. */
function findLostCounter({ folded: { disks } }: Now): Status | undefined {
  const countAt = (node: string, device: string) => disks[node]?.current.knows[device] ?? 0
  const device = DEVICES.find((id) => countAt(id, id) < countAt('server', id))
  if (!device) return undefined
  return say(
    null,
    `@${device} lost its edit counter with its disk. Until it has synced, its edits look like duplicates, which @server discards.`,
    `@${device} a perdu son compteur avec son disque. Avant sa prochaine synchronisation, ses modifications passent pour des doublons, que @server écarte.`,
  )
}

function findLag(present: Now, settings: SyncSettings): Status | undefined {
  const gap = describeGap(present)
  const strain = findStrain(present, [...DEVICES, 'server'])
  if (strain) {
    const [en, fr] =
      strain.lossPercent > 0
        ? ['Failed syncs are retried', 'Une synchronisation ratée est relancée']
        : ['Editing never waits for a sync', 'On modifie la liste sans attendre la synchronisation']
    return say('behind', `${strain.clause.en}. ${en}, and ${gap.en}.`, `${strain.clause.fr}. ${fr}, et ${gap.fr}.`)
  }
  // An edit needs one sync to reach the server, and another to reach each device.
  const usualUs = (2 * settings.syncInterval + 6 * maxLatencyMs(settings)) * US_PER_MS
  const differing = differingItems(present)
  const isReturning = DEVICES.some((device) => present.nodes[device]?.state === 'offline')
  if (!differing.some(({ lastWrite }) => isReturning || present.t - lastWrite.t > usualUs)) return undefined
  return say(
    'behind',
    `Every device can reach @server, but ${gap.en}.`,
    `Tous les appareils peuvent joindre @server, mais ${gap.fr}.`,
  )
}

function inStep({ nodes }: Now, { syncInterval, versionVectors }: SyncSettings): Status {
  const interval = formatMs(syncInterval)
  const tell = (en: string, fr: string) =>
    say(
      'working',
      `Each device syncs at ${interval.en} intervals${en}.`,
      `Chaque appareil se synchronise à ${interval.fr} d’intervalle${fr}.`,
    )
  if (!versionVectors)
    return tell(
      '. Of two concurrent edits, the one with the later timestamp wins',
      '. De deux modifications concurrentes, celle dont l’horodatage est le plus récent l’emporte',
    )
  if (nodes.server?.state === 'conflict')
    return tell(
      '. Concurrent edits are in conflict, and are all kept until someone edits their item again',
      '. Des modifications concurrentes sont en conflit, et sont toutes gardées jusqu’à la prochaine modification de l’article',
    )
  return tell(', so edits reach the others through @server', ', et @server transmet ses modifications aux autres')
}
