// The status: which devices can sync, and how many items differ between the copies. Edits are local, and always succeed.
import type { Present, Status, StatusRules } from '../../../pattern-api/status.ts'
import { joinClauses } from '../../../pattern-parts/status/joinClauses.ts'
import { describeMissing, describeOut } from '../../../pattern-parts/status/obstacles.ts'
import { formatMs, say } from '../../../pattern-parts/status/say.ts'
import { findStrain, STRAINS } from '../../../pattern-parts/status/strain.ts'
import { maxLatencyMs } from '../../../pattern-parts/topologies.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { counted } from '../../../text/sentences.ts'
import { DEVICES, type Replicas, replicas } from '../claims/replicas.ts'
import type { SyncSettings } from '../parameters.ts'

type Now = Present<Replicas>

const NOUN = { en: 'devices', fr: 'appareils' }

export function statusRules(settings: SyncSettings): StatusRules<Replicas> {
  return {
    fold: replicas,
    examines: [...STRAINS, 'duplicate', 'skew'],
    status: (present) =>
      findOffline(present, settings) ??
      findLostCounter(present) ??
      findLag(present, settings) ??
      inStep(present, settings),
  }
}

const differingItems = ({ folded }: Now) => Object.values(folded.entries).filter(({ isDivergent }) => isDivergent)

function describeGap(present: Now): LocalizedText {
  const count = differingItems(present).length
  if (count === 0) return { en: 'the copies still agree', fr: 'les copies concordent encore' }
  return counted(
    count,
    ['the copies differ on # item', 'the copies differ on # items'],
    ['les copies diffèrent sur # article', 'les copies diffèrent sur # articles'],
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
  if (strain)
    return say(
      strain.lossPercent > 0 || strain.delayMs > 0 ? 'behind' : 'degraded',
      `${strain.clause.en}, so syncing can take longer. For now, ${gap.en}.`,
      `${strain.clause.fr}, donc la synchronisation peut tarder. Pour l’instant, ${gap.fr}.`,
    )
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
      '. Of two concurrent edits, the one with the earlier timestamp is silently lost',
      '. De deux modifications concurrentes, celle dont l’horodatage est le plus ancien se perd en silence',
    )
  if (nodes.server?.state === 'conflict')
    return tell(
      '. Concurrent edits are in conflict, and are all kept until someone edits their item again',
      '. Des modifications concurrentes sont en conflit, et sont toutes gardées jusqu’à la prochaine modification de l’article',
    )
  return tell(', so edits reach the others through @server', ', et @server transmet ses modifications aux autres')
}
