// What went wrong in each violation: a deleted item that came back, a write that was dropped, or copies that still differ.

import { hasDamagedDisk } from '../../../pattern-parts/accounts/dataLoss.ts'
import { type DivergentCopy, explainDivergence } from '../../../pattern-parts/accounts/divergence.ts'
import { required } from '../../../pattern-parts/accounts/events.ts'
import { compareTimestamps } from '../../../pattern-parts/accounts/timestamps.ts'
import { entryLabel, formatEntry, formatTyped } from '../../../pattern-parts/accounts/typedValues.ts'
import { hasSameJson } from '../../../sim/json.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import type { DiskWritten } from '../../../sim/trace.ts'
import type { Account, AccountStep, Violation } from '../../../sim/violation.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import type { SyncSettings } from '../parameters.ts'
import { listRecord } from '../protocol/storedList.ts'
import type { SyncTrace } from '../protocol/trace.ts'
import { isDeleted, type Version, type Versions, valuesOf } from '../protocol/versions.ts'
import { conflictsAreDetected, type ItemVersion, noResurrection } from './monitors.ts'
import { DEVICES, includes, originOf, type Replicas, replicas, storedOn } from './replicas.ts'

type SyncViolation = Violation<SyncSettings, SyncTrace>

const versionsIn = (event: DiskWritten, key: string): Versions => listRecord.writtenBy(event)?.entries[key] ?? []

const isSameWrite = (a: Version, b: Version) => a.at === b.at && hasSameJson(a.knew, b.knew) && a.value === b.value

const stampsOf = (a: Version, b: Version) => compareTimestamps(a.at * US_PER_MS, b.at * US_PER_MS)

/** The disk write by which a device made this version. */
const creationOf = ({ all }: SyncViolation, { key, version }: ItemVersion) =>
  required(all('disk.written').find((event) => versionsIn(event, key).some((one) => isSameWrite(one, version))))

/** A noun phrase, which is feminine in French. */
function nameOf({ key, version: { value } }: ItemVersion): LocalizedText {
  if (value === null) return { en: `the deletion of ${formatTyped(key)}`, fr: `la suppression de ${formatTyped(key)}` }
  return { en: `the write ${formatEntry(key, [value])}`, fr: `l’écriture ${formatEntry(key, [value])}` }
}

function creationStep(violation: SyncViolation, item: ItemVersion) {
  const event = creationOf(violation, item)
  const { node, t } = event
  const { key, version } = item
  const entry = formatEntry(key, [version.value])
  const says =
    version.value === null
      ? {
          en: `@${node} deletes ${formatTyped(key)}, and stores a tombstone.`,
          fr: `@${node} supprime ${formatTyped(key)}, et enregistre un tombstone.`,
        }
      : { en: `@${node} writes ${entry}.`, fr: `@${node} écrit ${entry}.` }
  const label = version.value === null ? { en: 'deletion', fr: 'suppression' } : entryLabel(key, [version.value])
  return { step: { event, says }, point: { node, t, label } }
}

/** The server's latest purge of the item's tombstone, after `sinceUs`. */
function purgeStep({ all }: SyncViolation, key: string, sinceUs: number): AccountStep | undefined {
  const writes = all('disk.written').filter(({ node }) => node === 'server')
  const forgottenIn = (event: DiskWritten) => listRecord.writtenBy(event)?.forgotten ?? 0
  const event = writes.findLast((write, index) => {
    const previous = writes[index - 1]
    if (!previous || write.t < sinceUs || forgottenIn(write) <= forgottenIn(previous)) return false
    return (
      versionsIn(previous, key).length > 0 &&
      isDeleted(versionsIn(previous, key)) &&
      versionsIn(write, key).length === 0
    )
  })
  const says = {
    en: `The grace period ends, so @server purges the tombstone for ${formatTyped(key)}.`,
    fr: `Le délai de grâce expire : @server purge le tombstone de l’article ${formatTyped(key)}.`,
  }
  return event && { event, says }
}

function diskLimitOf(violation: SyncViolation): LocalizedText | undefined {
  if (!hasDamagedDisk(violation)) return undefined
  return {
    en: 'Version vectors and sync tokens assume that every node keeps its counters on disk.',
    fr: 'Les vecteurs de versions et les jetons de synchronisation supposent que chaque nœud conserve ses compteurs sur disque.',
  }
}

/** A tombstone whose author had seen the version. */
function findTombstone({ all }: SyncViolation, stored: Replicas, { key, version }: ItemVersion): Version {
  const origin = originOf(stored, key, version)
  const tombstones = all('disk.written').flatMap((event) =>
    versionsIn(event, key).filter(({ value }) => value === null),
  )
  // A tombstone that was never synced has no origin.
  return required(tombstones.find((tombstone) => includes(originOf(stored, key, tombstone)?.history, origin)))
}

export function explainResurrection(violation: SyncViolation): Account {
  const { zombie, replicas: stored } = violation.fold(noResurrection()).state.state
  const { key, version } = required(zombie)
  const event = required(violation.evidence.at(-1))
  const node = required('node' in event ? event.node : undefined)
  const tombstone = findTombstone(violation, stored, { key, version })
  const deletion = creationStep(violation, { key, version: tombstone })
  const deleter = deletion.point.node
  const entry = formatEntry(key, [version.value])
  const purge = purgeStep(violation, key, deletion.point.t)
  const isBack = event.type === 'disk.synced'
  const rival = !violation.settings.versionVectors &&
    version.at > tombstone.at && {
      event: deletion.step.event,
      says: {
        en: `This tombstone has an earlier timestamp than ${entry} (${stampsOf(tombstone, version).en}), so last write wins prefers the value.`,
        fr: `Ce tombstone a un horodatage antérieur à celui de ${entry} (${stampsOf(tombstone, version).fr}) : la règle last write wins préfère donc la valeur.`,
      },
    }
  const cause = violation.trace[event.cause ?? -1]
  const says =
    isBack && cause?.type === 'message.delivered'
      ? {
          en: `@${node} receives the old ${entry} from @${cause.from}, and stores it.`,
          fr: `@${node} reçoit de @${cause.from} l’ancienne version ${entry}, et l’enregistre.`,
        }
      : {
          en: `@${node} finishes a sync, and ${entry} is on its list.`,
          fr: `@${node} termine une synchronisation, et ${entry} figure sur sa liste.`,
        }
  const author = deleter === node ? { en: 'that device', fr: 'cet appareil' } : { en: `@${deleter}`, fr: `@${deleter}` }
  const what = isBack
    ? {
        en: `The item ${entry} came back on @${node}, although ${author.en} had deleted it.`,
        fr: `L’article ${entry} est réapparu sur @${node}, alors que ${author.fr} l’avait supprimé.`,
      }
    : {
        en: `@${node} listed ${entry} after a sync, although ${author.en} had deleted it and @server had been told.`,
        fr: `Après une synchronisation, @${node} affichait ${entry}, alors que ${author.fr} avait supprimé cet article et que @server l’avait appris.`,
      }
  const mark = { node, label: entryLabel(key, [version.value]), isWrong: true }
  const purged = purge ? [{ node: 'server', t: purge.event.t, label: 'purge' }] : []
  return {
    what,
    marks: [mark],
    steps: [
      creationStep(violation, { key, version }).step,
      deletion.step,
      ...[rival || purge || []].flat(),
      { event, says },
    ],
    diagram: { kind: 'lanes', points: [deletion.point, ...purged, { ...mark, t: event.t }] },
    limit: diskLimitOf(violation),
  }
}

export function explainSilentOverwrite(violation: SyncViolation): Account {
  const { dropped, replicas: stored } = violation.fold(conflictsAreDetected()).state.state
  const item = required(dropped)
  const { key } = item
  const event = required(violation.cited('disk.synced')[0])
  const { node } = event
  const kept = storedOn(stored, node)[key]?.at(-1)
  const creations = [item, ...(kept ? [{ key, version: kept }] : [])].map((one) => creationStep(violation, one))
  const lost = nameOf(item)
  const winner =
    kept &&
    (kept.value === item.version.value
      ? { en: 'an identical one', fr: 'une autre, identique' }
      : nameOf({ key, version: kept }))
  const isByTimestamp = kept && !violation.settings.versionVectors && kept.at > item.version.at
  const says = isByTimestamp
    ? {
        en: `@${node} keeps the version with the later timestamp (${stampsOf(kept, item.version).en}), and reports no conflict.`,
        fr: `@${node} garde la version dont l’horodatage est le plus récent (${stampsOf(kept, item.version).fr}), sans signaler de conflit.`,
      }
    : {
        en: `@${node} drops ${lost.en}, and reports no conflict.`,
        fr: `@${node} écarte ${lost.fr}, sans signaler de conflit.`,
      }
  const hadSeenWinner = kept && includes(originOf(stored, key, item.version).history, originOf(stored, key, kept))
  const relation = hadSeenWinner
    ? { en: 'which it was meant to replace', fr: 'qu’elle devait pourtant remplacer' }
    : { en: 'whose author had not seen it', fr: 'dont l’auteur ne l’avait pas vue' }
  const mark = { node, label: { en: 'write discarded', fr: 'écriture écartée' }, isWrong: true }
  return {
    what: winner
      ? {
          en: `@${node} discarded ${lost.en} and kept ${winner.en}, ${relation.en}.`,
          fr: `@${node} a écarté ${lost.fr} et gardé ${winner.fr}, ${relation.fr}.`,
        }
      : {
          en: `@${node} discarded ${lost.en}, without any newer version to replace it.`,
          fr: `@${node} a écarté ${lost.fr}, sans aucune version plus récente pour la remplacer.`,
        },
    marks: [mark],
    steps: [...creations.map(({ step }) => step), { event, says }],
    diagram: { kind: 'lanes', points: [...creations.map(({ point }) => point), { ...mark, t: event.t }] },
    limit: diskLimitOf(violation),
  }
}

export function explainDivergentItem(violation: SyncViolation): Account {
  const stored = violation.fold(replicas)
  const [lastWrite] = violation.event.evidence
  const [key] = required(
    Object.entries(stored.entries).find(([, entry]) => entry.isDivergent && entry.lastWrite.id === lastWrite),
  )
  const valuesOn = (node: string) => valuesOf(storedOn(stored, node)[key] ?? [])
  const copyOn = (node: string): DivergentCopy => {
    const values = valuesOn(node)
    const writes = violation.all('disk.written').filter((event) => event.node === node)
    const previous = writes.findLastIndex((event) => !hasSameJson(valuesOf(versionsIn(event, key)), values))
    return { node, values, stored: writes[previous + 1] }
  }
  const device = copyOn(required(DEVICES.find((node) => !hasSameJson(valuesOn(node), valuesOn('server')))))
  const purge = valuesOn('server').length === 0 ? purgeStep(violation, key, device.stored?.t ?? 0) : undefined
  return { ...explainDivergence(violation, key, [device, copyOn('server')], purge), limit: diskLimitOf(violation) }
}
