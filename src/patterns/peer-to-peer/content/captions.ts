// Captions for four moments: an update is published, and reaches a second node, half of the nodes, and all of them.
import type { Captions } from '../../../pattern-api/caption.ts'
import { captionsFromFold } from '../../../pattern-parts/views/folds.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import type { GossipSettings } from '../parameters.ts'
import { type Cost, type Spread, spreadFold } from '../picture/spread.ts'

export function captions(settings: GossipSettings, variant: string): Captions {
  return captionsFromFold(spreadFold(settings, variant), (event, before, after) => {
    if (event.type !== 'node.context') return null
    const says = describeMilestone(event.node, before, after, settings, variant)
    return says && { node: event.node, says }
  })
}

function describeMilestone(
  node: string,
  before: Spread,
  after: Spread,
  { nodes }: GossipSettings,
  variant: string,
): LocalizedText | null {
  if (after.knowledge.latest !== before.knowledge.latest) return describePublication(node)
  if (after.completion && !before.completion) return describeCompletion(node, after.completion, variant)
  if (variant === 'flooding') return null
  const [was, now] = [before.knowledge.informed, after.knowledge.informed]
  if (was === 1 && now === 2 && after.deliveries.length === 1) return SECOND_NODE
  return was < nodes / 2 && now >= nodes / 2 ? HALF_INFORMED : null
}

const describePublication = (node: string): LocalizedText => ({
  en: `@${node} publishes an update that no other node has yet.`,
  fr: `@${node} publie une mise à jour qu’aucun autre nœud ne possède encore.`,
})

function describeCompletion(node: string, { round, messages }: Cost, variant: string): LocalizedText {
  const cost =
    variant === 'flooding'
      ? { en: `${messages} messages`, fr: `${messages} messages` }
      : { en: `${round} rounds and ${messages} messages`, fr: `${round} tours et ${messages} messages` }
  return {
    en: `@${node} is the last node to receive the update, after ${cost.en}.`,
    fr: `@${node} est le dernier nœud à recevoir la mise à jour, après ${cost.fr}.`,
  }
}

const SECOND_NODE: LocalizedText = {
  en: 'The update has begun to spread. Each node that receives it helps to pass it on.',
  fr: 'La mise à jour commence à se propager. Chaque nœud qui la reçoit aide ensuite à la diffuser.',
}

const HALF_INFORMED: LocalizedText = {
  en: 'The update reaches half of the nodes, so more and more calls reach a node that already has it.',
  fr: 'La mise à jour atteint la moitié des nœuds : de plus en plus d’appels tombent sur un nœud déjà informé.',
}
