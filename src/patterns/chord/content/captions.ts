// Captions for the start and the result of a lookup, for every change of successor, and for a ring that fails to converge.

import type { Caption, Captions } from '../../../pattern-api/caption.ts'
import { captionsFromFold } from '../../../pattern-parts/views/folds.ts'
import { aboutHeldRequest } from '../../../pattern-parts/views/heldRequest.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { pluralize } from '../../../text/pluralize.ts'
import { type Convergence, convergenceFold, findBrokenNode } from '../claims/convergence.ts'
import { hopsOf, misdirectedNodes, type ObservedLookup, type RingView, ringsOf } from '../claims/ringView.ts'
import type { ChordSettings } from '../parameters.ts'
import { isBetween, successorAmong } from '../protocol/ring.ts'

export function captions(settings: ChordSettings): Captions {
  const all = captionsFromFold(convergenceFold, (event, { ring: before }, convergence) => {
    if (event.type === 'claim.violated' && event.claim === 'ring-converges')
      return explainBrokenRing(convergence, settings)
    const after = convergence.ring
    if (event.type === 'node.context' && after.successors !== before.successors)
      return describeNewSuccessor(event.node, before, after)
    if (event.type === 'operation.invoked')
      return after.held?.id === event.id && after.latest && describeLookup(after.latest)
    return after.ended !== before.ended && describeEndedLookup(after, settings)
  })
  return aboutHeldRequest(all, settings)
}

function describeEndedLookup(ring: RingView, { requestRate }: ChordSettings): Caption | null {
  const { ended, latest, live, joining } = ring
  if (!ended || !live.includes(ended.origin)) return null
  if (joining.includes(ended.origin)) return describeRefusal(ended)
  const caption = describeLookup(ended)
  // The picture may have moved on to a later lookup. A wrong result is told all the same.
  if (requestRate === 0) return ended === latest || caption.explains ? caption : null
  // Under steady traffic, a caption for every lookup would keep the playback slow.
  return { ...caption, once: `${ended.status} ${ended.status === 'wrong' && ended.result?.owner}` }
}

function describeRefusal({ origin: node, key }: ObservedLookup): Caption {
  const en = `@${node} cannot look up key ${key}, because it has not finished joining the ring.`
  const fr = `@${node} ne peut pas chercher la clé ${key}, car il n’a pas fini de rejoindre l’anneau.`
  return { node, says: { en, fr } }
}

export function describeLookup(lookup: ObservedLookup): Caption {
  const { origin: node, key, result } = lookup
  if (lookup.status === 'running') {
    const en = `@${node} looks up key ${key}. Each hop goes to the closest known node before the key.`
    const fr = `@${node} cherche la clé ${key}. Chaque saut mène au nœud connu le plus proche avant la clé.`
    return { node, says: { en, fr } }
  }
  if (!result) {
    const en = `The lookup for key ${key} fails, because it has reached a node with no usable successor.`
    const fr = `La recherche de la clé ${key} échoue, car elle est arrivée à un nœud sans successeur utilisable.`
    return { node, says: { en, fr } }
  }
  const { returned, owner } = result
  if (returned !== owner) {
    const en = `The lookup for key ${key} returns @${returned}, but the key belongs to @${owner}.`
    const fr = `La recherche de la clé ${key} renvoie @${returned}, alors que cette clé appartient à @${owner}.`
    return { node, says: { en, fr }, explains: ['lookup-correct'] }
  }
  if (hopsOf(lookup) === 0) {
    const en = `@${node} needs no hops to find key ${key}, which belongs to its successor, @${owner}.`
    const fr = `@${node} trouve la clé ${key} sans aucun saut, car elle appartient à son successeur, @${owner}.`
    return { node, says: { en, fr } }
  }
  const hops = hopsOf(lookup)
  const en = `After ${hops} ${pluralize('en', hops, 'hop', 'hops')}, @${node} learns that key ${key} belongs to @${owner}.`
  const fr = `Après ${hops} ${pluralize('fr', hops, 'saut', 'sauts')}, @${node} apprend que la clé ${key} appartient à @${owner}.`
  return { node, says: { en, fr } }
}

function describeNewSuccessor(node: string, before: RingView, after: RingView): Caption<Convergence> {
  const previous = before.successors[node]
  const successor = after.successors[node]
  if (!successor) {
    const en = `Every node in @${node}’s successor list has timed out, so the ring is broken.`
    const fr = `Aucun des successeurs de @${node} n’a répondu à temps : l’anneau est rompu.`
    return { node, says: { en, fr } }
  }
  const rings = ringsOf(after).length
  if (rings > 1 && rings > ringsOf(before).length) {
    const en = `The nodes now form ${rings} separate rings, and each ring claims all the keys.`
    const fr = `Les nœuds forment maintenant ${rings} anneaux distincts, dont chacun se croit responsable de toutes les clés.`
    return { node, says: { en, fr }, staysTrue: ({ ring }) => ringsOf(ring).length === rings }
  }
  const { en, fr } = describeSwitch(node, previous, successor)
  const isRepaired = misdirectedNodes(after).length === 0
  return {
    node,
    says: isRepaired ? { en: `${en} The ring is repaired.`, fr: `${fr} L’anneau est réparé.` } : { en, fr },
    staysTrue: ({ ring }) => !isRepaired || misdirectedNodes(ring).length === 0,
  }
}

function describeSwitch(node: string, previous: string | null | undefined, successor: string): LocalizedText {
  if (!previous)
    return {
      en: `@${node} has found its successor, @${successor}.`,
      fr: `@${node} a trouvé son successeur, @${successor}.`,
    }
  if (isBetween(successor, node, previous))
    return {
      en: `@${node} discovers a closer successor, @${successor}.`,
      fr: `@${node} découvre un successeur plus proche, @${successor}.`,
    }
  return {
    en: `@${previous} does not respond, so @${node} switches to @${successor}, the next node in its list.`,
    fr: `@${previous} ne répond pas : @${node} passe à @${successor}, le suivant dans sa liste.`,
  }
}

function explainBrokenRing(convergence: Convergence, settings: ChordSettings): Caption | undefined {
  const node = findBrokenNode(convergence, settings)
  return node ? { node, says: describeBreak(node, convergence.ring), explains: ['ring-converges'] } : undefined
}

function describeBreak(node: string, ring: RingView): Caption['says'] {
  const successor = ring.successors[node]
  const next = successorAmong(ring.live, node)
  if (ring.joining.includes(node))
    return {
      en: `@${node} has still not found a successor, so it has not joined the ring.`,
      fr: `@${node} n’a toujours pas trouvé de successeur : il n’a donc pas rejoint l’anneau.`,
    }
  if (!successor)
    return {
      en: `The ring is still broken, because @${node} has lost every node in its successor list.`,
      fr: `L’anneau est toujours rompu, car @${node} a perdu tous les nœuds de sa liste de successeurs.`,
    }
  if (successor === next)
    return {
      en: `@${node} has the right successor, @${successor}, but has not confirmed it with a Notify message in time.`,
      fr: `@${node} a le bon successeur, @${successor}, mais ne l’a pas confirmé à temps par un message Notify.`,
    }
  const rings = ringsOf(ring).length
  const summary =
    rings > 1
      ? {
          en: `The nodes still form ${rings} separate rings.`,
          fr: `Les nœuds forment toujours ${rings} anneaux distincts.`,
        }
      : { en: 'The ring has not been repaired.', fr: 'L’anneau n’a pas été réparé.' }
  return {
    en: `${summary.en} @${node}’s successor is @${successor}, but the next live node is @${next}.`,
    fr: `${summary.fr} Le successeur de @${node} est @${successor}, alors que le nœud actif suivant est @${next}.`,
  }
}
