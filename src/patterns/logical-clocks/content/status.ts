// The status: whether timestamps respect causality, and whether broadcasts get delivered. A request is a local event, so
// it succeeds whatever happens to its messages.
import type { Present, Status, StatusRules } from '../../../pattern-api/status.ts'
import { findPeerObstacle } from '../../../pattern-parts/status/peerObstacle.ts'
import { type Outlook, say } from '../../../pattern-parts/status/say.ts'
import { findStrain, STRAINS } from '../../../pattern-parts/status/strain.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import { counted } from '../../../text/sentences.ts'
import { type ClockSettings, isBroadcast, nodesOf } from '../parameters.ts'
import { memberFields } from '../protocol/member.ts'
import type { ClockTrace } from '../protocol/trace.ts'

/** What no repair undoes in a broadcast group: the first node to miss a message, and the last to forget its past. */
type Gaps = { readonly hasBegun: boolean; readonly missedBy?: string; readonly forgottenBy?: string }
type Now = Present<Gaps, ClockTrace>

const NODES = { en: 'nodes', fr: 'nœuds' }

const gapsFold: TraceFold<Gaps, ClockTrace> = {
  start: { hasBegun: false },
  next(gaps, event) {
    if (event.type === 'message.sent' && !gaps.hasBegun) return { hasBegun: true }
    if (event.type === 'message.dropped' && !gaps.missedBy) return { ...gaps, missedBy: event.to }
    return event.type === 'node.restarted' && gaps.hasBegun ? { ...gaps, forgottenBy: event.node } : gaps
  },
}

export function statusRules(settings: ClockSettings, variant: string): StatusRules<Gaps, ClockTrace> {
  return {
    fold: gapsFold,
    examines: [
      ...STRAINS,
      'traffic',
      'skew',
      'drift',
      'duplicate',
      ...(variant === 'totalOrderBroadcast' ? [] : ['reorder' as const]),
    ],
    status(present) {
      if (!nodesOf(settings).some(present.isRunning))
        return say(
          'stopped',
          'No node is running, so nothing happens.',
          'Aucun nœud n’est en marche, donc il ne se passe rien.',
        )
      return isBroadcast(variant)
        ? describeDeliveries(present, settings, variant === 'totalOrderBroadcast')
        : describeClocks(present, settings, variant)
    },
  }
}

function describeClocks(present: Now, settings: ClockSettings, variant: string): Status {
  const { faults, isRunning } = present
  const nodes = nodesOf(settings)
  const obstacle = findPeerObstacle(present, nodes, NODES)
  if (obstacle && !nodes.every(isRunning))
    return say(
      'partly-down',
      `${obstacle.en}, but each running node timestamps its events without waiting for the others.`,
      `${obstacle.fr}, mais chaque nœud en marche estampille ses événements sans attendre les autres.`,
    )
  const strain = findStrain(present, nodes)
  const loss = obstacle ?? (strain?.lossPercent ? strain.clause : undefined)
  if (loss)
    return say(
      obstacle ? 'partly-down' : 'degraded',
      `${loss.en}. A lost message is never resent, but the clocks carry on without it.`,
      `${loss.fr}. Un message perdu n’est jamais renvoyé, mais les horloges continuent sans lui.`,
    )
  if (variant === 'wallClock') {
    const clocks = new Set(nodes.map((id) => `${faults.skewUs[id] ?? 0} ${faults.drift[id] ?? 1}`))
    if (clocks.size > 1)
      return say(
        'degraded',
        'The clocks disagree, so a message can seem to arrive before it was sent.',
        'Les horloges ne concordent pas, donc un message peut sembler arriver avant son envoi.',
      )
    const [en, fr] = [
      'the clocks agree, so timestamps follow real time.',
      'les horloges concordent, donc les estampilles suivent le temps réel.',
    ]
    return strain
      ? say('working', `${strain.clause.en}, but ${en}`, `${strain.clause.fr}, mais ${fr}`)
      : say('working', en, fr)
  }
  if (!settings.mergeOnReceive)
    return say(
      'degraded',
      'Nodes ignore the timestamps that they receive, so an effect may not be ordered after its cause.',
      'Les nœuds ignorent les estampilles reçues, donc un effet risque de ne pas être classé après sa cause.',
    )
  if (strain)
    return say(
      strain.slowdown > 1 ? 'degraded' : 'working',
      `${strain.clause.en}, but a logical clock counts events, however long they take.`,
      `${strain.clause.fr}, mais une horloge logique compte les événements, quelle que soit leur durée.`,
    )
  return say(
    'working',
    'Every node counts its events, and an effect always gets a larger timestamp than its cause.',
    'Chaque nœud compte ses événements, et un effet a toujours une estampille plus grande que sa cause.',
  )
}

/** Ends a status with the longest hold-back queue. */
function withQueue({ nodes }: Now, status: Outlook, en: string, fr: string): Status {
  const [fullest] = Object.values(nodes)
    .map((node) => ({ id: node.id, length: memberFields.of(node).queueLength ?? 0 }))
    .sort((a, b) => b.length - a.length)
  if (!fullest?.length) return say(status, en, fr)
  const held = counted(fullest.length, ['# message', '# messages'], ['# message', '# messages'])
  return say(status, `${en} @${fullest.id} holds back ${held.en}.`, `${fr} @${fullest.id} retient ${held.fr}.`)
}

function describeDeliveries(present: Now, settings: ClockSettings, isTotal: boolean): Status {
  const say = (status: Outlook, en: string, fr: string) => withQueue(present, status, en, fr)
  const { missedBy, forgottenBy } = present.folded
  const obstacle = findPeerObstacle(present, nodesOf(settings), NODES)
  if (obstacle && isTotal && settings.holdBack)
    return say(
      'behind',
      `${obstacle.en}, so deliveries stall: total order needs every node’s acknowledgement.`,
      `${obstacle.fr}, donc les livraisons se bloquent\u00a0: l’ordre total exige l’acquittement de chaque nœud.`,
    )
  if (obstacle)
    return say(
      'behind',
      `${obstacle.en}, so broadcasts do not reach every node.`,
      `${obstacle.fr}, donc les diffusions n’atteignent pas tous les nœuds.`,
    )
  const strain = findStrain(present, nodesOf(settings))
  if (strain?.lossPercent)
    return say(
      'behind',
      `${strain.clause.en}, and none is ever resent.`,
      `${strain.clause.fr}, et aucun n’est jamais renvoyé.`,
    )
  if (!settings.holdBack)
    return say(
      'degraded',
      'Without a hold-back queue, messages are delivered as they arrive, possibly out of order.',
      'Sans file de rétention, les messages sont livrés dès leur arrivée, parfois dans le désordre.',
    )
  if (forgottenBy)
    return say(
      isTotal && !missedBy ? null : 'behind',
      `@${forgottenBy} has restarted with its clock at zero, and earlier messages are never resent.`,
      `@${forgottenBy} a redémarré avec son horloge à zéro, et les anciens messages ne sont jamais renvoyés.`,
    )
  if (missedBy)
    return say(
      'behind',
      `@${missedBy} has missed a message, which is never resent.`,
      `@${missedBy} a manqué un message, qui ne sera jamais renvoyé.`,
    )
  if (strain)
    return say(
      'behind',
      `${strain.clause.en}, so deliveries can be late.`,
      `${strain.clause.fr}, donc les livraisons peuvent tarder.`,
    )
  return isTotal
    ? say(
        'working',
        'Every node delivers the broadcasts in the same order, once they are acknowledged.',
        'Tous les nœuds livrent les diffusions dans le même ordre, une fois celles-ci acquittées.',
      )
    : say(
        'working',
        'Every node delivers each broadcast, after those that it depends on.',
        'Tous les nœuds livrent chaque diffusion, après celles dont elle dépend.',
      )
}
