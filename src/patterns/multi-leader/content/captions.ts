// Captions for concurrent writes, for a lost update, for a conflict that leaves siblings, and for a tag's tombstone.

import type { Caption, Captions } from '../../../pattern-api/caption.ts'
import { hasSeen } from '../../../pattern-parts/algorithms/causalContext.ts'
import { captionsFromFold, combineCaptions } from '../../../pattern-parts/views/folds.ts'
import type { Json } from '../../../sim/json.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import { enFormat, frFormat } from '../../../text/interfaceFormats.ts'
import { NNBSP } from '../../../text/punctuation.ts'
import { productOn } from '../claims/replicas.ts'
import type { MultiLeaderSettings } from '../parameters.ts'
import { sitesFold } from '../picture/sites.ts'
import { leaderFields } from '../protocol/leader.ts'
import { type ConflictResolution, LIKES_KEY } from '../protocol/product.ts'

/** By operation id. */
type LostValues = Readonly<Record<string, Json>>

/** By leader, the values that it lists as lost. */
const lostValuesFold: TraceFold<Readonly<Record<string, LostValues>>> = {
  start: {},
  next(before, event) {
    const { forgotten } = leaderFields.changedBy(event)
    return event.type === 'node.context' && forgotten ? { ...before, [event.node]: forgotten } : before
  },
}

const concurrentWrites = captionsFromFold(sitesFold, (_, before, after) => {
  const write = after.writes === before.writes ? undefined : after.writes.at(-1)
  if (!write || write.key === LIKES_KEY) return null
  const previous = before.writes.findLast(({ key }) => key === write.key)
  if (!previous || previous.by === write.by || hasSeen(write.seen, previous)) return null
  const value = write.value ?? '∅'
  const says = {
    en: `@${write.by} accepts “${value}” before @${previous.by}’s write has reached it.`,
    fr: `@${write.by} accepte «${NNBSP}${value}${NNBSP}» sans connaître l’écriture faite à @${previous.by}.`,
  }
  return { node: write.by, series: 'concurrent', says }
})

/** A tag's removal overtakes its addition. */
const earlyRemovals = captionsFromFold(sitesFold, (event, before, after) => {
  const node = 'node' in event ? event.node : undefined
  if (node === undefined || after.disks === before.disks) return null
  const old = productOn(before.disks, node).tags
  const { added, removed } = productOn(after.disks, node).tags
  const late = Object.keys(old.removed).find((op) => op in added && !(op in old.added))
  if (late !== undefined) {
    const says = {
      en: `The addition of #${added[late]} reaches @${node} at last, and the tombstone cancels it.`,
      fr: `L’ajout de #${added[late]} parvient enfin à @${node}, et le tombstone l’annule.`,
    }
    return { node, says }
  }
  const says = {
    en: `@${node} receives the removal of a tag before its addition, and keeps a tombstone.`,
    fr: `@${node} reçoit le retrait d’une étiquette avant son ajout, et garde un tombstone.`,
  }
  return Object.keys(removed).some((op) => !(op in added) && !(op in old.removed)) && { node, says }
})

export const captions = (settings: MultiLeaderSettings): Captions =>
  combineCaptions(resolutions(settings), earlyRemovals, concurrentWrites)

function resolutions({ conflict }: MultiLeaderSettings): Captions {
  return captionsFromFold(lostValuesFold, (event, before, after) => {
    if (event.type !== 'node.context') return null
    const { node } = event
    const lost = Object.entries(after[node] ?? {}).find(([op]) => !Object.hasOwn(before[node] ?? {}, op))
    if (lost) return lostValueCaption(node, lost, conflict)
    const siblings = siblingsIn(leaderFields.changedBy(event))
    return siblings && siblingsCaption(node, siblings, conflict)
  })
}

/** The values of the first key that has several. The tags are a list too, but not a conflict. */
function siblingsIn(changes: Readonly<Record<string, Json>>): readonly Json[] | null {
  const [field, values] = Object.entries(changes).find(([, value]) => Array.isArray(value) && value.length > 1) ?? []
  return field !== leaderFields.name('tags') && Array.isArray(values) ? values : null
}

function lostValueCaption(node: string, [op, value]: readonly [string, Json], conflict: ConflictResolution): Caption {
  // A plain like counter always uses last write wins.
  const winner =
    conflict === 'fww' && typeof value !== 'number'
      ? { en: 'an earlier', fr: 'plus ancien' }
      : { en: 'a later', fr: 'plus récent' }
  const says = {
    en: `@${node} discards the saved value “${value}”, because another write has ${winner.en} timestamp.`,
    fr: `@${node} écarte la valeur enregistrée « ${value} », car une autre écriture a un horodatage ${winner.fr}.`,
  }
  return { node, once: `lost ${op}`, says }
}

function siblingsCaption(node: string, values: readonly Json[], conflict: ConflictResolution): Caption {
  const quoted = {
    en: enFormat.list(values.map((value) => `“${value}”`)),
    fr: frFormat.list(values.map((value) => `«\u202f${value}\u202f»`)),
  }
  const outcome =
    conflict === 'manual'
      ? { en: 'Someone has to choose between them', fr: 'Il faut choisir entre ces versions' }
      : { en: 'They are kept as siblings', fr: 'Ces versions sont toutes conservées' }
  const says = {
    en: `@${node} detects that ${quoted.en} are concurrent writes. ${outcome.en}.`,
    fr: `@${node} détecte que ${quoted.fr} sont des écritures concurrentes. ${outcome.fr}.`,
  }
  return { node, once: `siblings ${values.join()}`, says }
}
