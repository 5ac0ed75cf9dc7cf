// The status: whether timestamps respect causality, and whether broadcasts get delivered. A request is a local event, so
// it succeeds whatever happens to its messages.

import { explain, type Outlook, say, tolerating } from '../../../pattern-api/say.ts'
import type { Present, Ruling, StatusRules } from '../../../pattern-api/status.ts'
import { absorbing } from '../../../pattern-parts/status/absorbed.ts'
import { findPeerObstacle } from '../../../pattern-parts/status/peerObstacle.ts'
import { combineFolds, sinceLatestAction } from '../../../pattern-parts/status/statusFolds.ts'
import { findStrain, STRAINS } from '../../../pattern-parts/status/strain.ts'
import { formatDuration } from '../../../text/durations.ts'
import { counted } from '../../../text/sentences.ts'
import { type ClockSettings, isBroadcast, nodesOf } from '../parameters.ts'
import { memberFields } from '../protocol/member.ts'
import type { ClockTrace } from '../protocol/trace.ts'
import { deliveryTimeFold, gapsFold } from './broadcastFolds.ts'

const fold = combineFolds({ gaps: gapsFold, times: sinceLatestAction(deliveryTimeFold) })

type Now = Present<typeof fold.start, ClockTrace>

const NODES = { en: 'nodes', fr: 'nœuds' }
const COUNTS_EVENTS = {
  en: 'a logical clock counts events, however long they take',
  fr: 'une horloge logique compte les événements, quelle que soit leur durée',
}
const NO_WAIT = {
  en: 'a node timestamps its events without waiting for the others',
  fr: 'un nœud estampille ses événements sans attendre les autres',
}
const CLOCK_REASONS = {
  duplicate: { en: 'receiving a copy is just one more event', fr: 'recevoir une copie n’est qu’un événement de plus' },
}
const BROADCAST_REASONS = {
  duplicate: { en: 'a node ignores a broadcast that it already has', fr: 'un nœud ignore une diffusion déjà reçue' },
  diskFull: {
    en: 'a node keeps its clock and its queue in memory',
    fr: 'un nœud garde son horloge et sa file en mémoire',
  },
}

export function statusRules(settings: ClockSettings, variant: string): StatusRules<typeof fold.start, ClockTrace> {
  return {
    fold,
    examines: [...STRAINS, 'skew', 'drift', ...(variant === 'totalOrderBroadcast' ? [] : ['reorder' as const])],
    absorbs: absorbing({
      traffic: NO_WAIT,
      ...(variant !== 'wallClock' && { skew: COUNTS_EVENTS, drift: COUNTS_EVENTS }),
      ...(isBroadcast(variant) ? BROADCAST_REASONS : CLOCK_REASONS),
    }),
    findLoss: ({ folded: { gaps } }) =>
      gaps.lost > 0
        ? counted(
            gaps.lost,
            ['# message was lost', '# messages were lost'],
            ['# message a été perdu', '# messages ont été perdus'],
          )
        : undefined,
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

function describeClocks(present: Now, settings: ClockSettings, variant: string): Ruling {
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
    return explain(
      { level: obstacle ? 'partly-down' : 'degraded', cause: loss },
      { en: 'Nothing is resent, but the clocks carry on.', fr: 'Rien n’est renvoyé, mais les horloges continuent.' },
    )
  if (variant === 'wallClock') {
    const clocks = new Set(nodes.map((id) => `${faults.skewUs[id] ?? 0} ${faults.drift[id] ?? 1}`))
    if (clocks.size > 1)
      return say(
        'degraded',
        'The clocks disagree, so a message can seem to arrive before it was sent.',
        'Les horloges ne concordent pas, donc un message peut sembler arriver avant son envoi.',
      )
    const reason = {
      en: 'the clocks agree, so timestamps follow real time',
      fr: 'les horloges concordent, donc les estampilles suivent le temps réel',
    }
    return strain ? tolerating(strain.clause, reason) : say('working', `${reason.en}.`, `${reason.fr}.`)
  }
  if (!settings.mergeOnReceive)
    return say(
      'degraded',
      'Nodes ignore the timestamps that they receive, so an effect may not be ordered after its cause.',
      'Les nœuds ignorent les estampilles reçues, donc un effet risque de ne pas être classé après sa cause.',
    )
  if (strain)
    return { ...tolerating(strain.clause, COUNTS_EVENTS), level: strain.slowdown > 1 ? 'degraded' : 'working' }
  return say(
    'working',
    'Every node counts its events, and an effect always gets a larger timestamp than its cause.',
    'Chaque nœud compte ses événements, et un effet a toujours une estampille plus grande que sa cause.',
  )
}

/** Ends a status with the longest hold-back queue. */
function withQueue({ nodes }: Now, level: Outlook, en: string, fr: string): Ruling {
  const [fullest] = Object.values(nodes)
    .map((node) => ({ id: node.id, length: memberFields.of(node).queueLength ?? 0 }))
    .sort((a, b) => b.length - a.length)
  if (!fullest?.length) return say(level, en, fr)
  const held = counted(fullest.length, ['# message', '# messages'], ['# message', '# messages'])
  const mechanism = { en: `@${fullest.id} holds back ${held.en}.`, fr: `@${fullest.id} retient ${held.fr}.` }
  return { ...say(level, en, fr), mechanism }
}

function describeDeliveries(present: Now, settings: ClockSettings, isTotal: boolean): Ruling {
  const { missedBy, forgottenBy } = present.folded.gaps
  const obstacle = findPeerObstacle(present, nodesOf(settings), NODES)
  if (obstacle && isTotal && settings.holdBack)
    return withQueue(
      present,
      'behind',
      `${obstacle.en}, so deliveries stall: total order needs every node’s acknowledgement.`,
      `${obstacle.fr}, donc les livraisons se bloquent\u00a0: l’ordre total exige l’acquittement de chaque nœud.`,
    )
  if (obstacle)
    return withQueue(
      present,
      'behind',
      `${obstacle.en}, so broadcasts do not reach every node.`,
      `${obstacle.fr}, donc les diffusions n’atteignent pas tous les nœuds.`,
    )
  const strain = findStrain(present, nodesOf(settings))
  if (strain?.lossPercent)
    return withQueue(
      present,
      'behind',
      `${strain.clause.en}. Nothing is resent.`,
      `${strain.clause.fr}. Rien n’est renvoyé.`,
    )
  if (!settings.holdBack)
    return withQueue(
      present,
      'degraded',
      'Without a hold-back queue, messages are delivered as they arrive, possibly out of order.',
      'Sans file de rétention, les messages sont livrés dès leur arrivée, parfois dans le désordre.',
    )
  if (forgottenBy)
    return withQueue(
      present,
      isTotal && !missedBy ? null : 'behind',
      `@${forgottenBy} has restarted with its clock at zero, and earlier messages are never resent.`,
      `@${forgottenBy} a redémarré avec son horloge à zéro, et les anciens messages ne sont jamais renvoyés.`,
    )
  if (missedBy)
    return withQueue(
      present,
      'behind',
      `@${missedBy} has missed a message, which is never resent.`,
      `@${missedBy} a manqué un message, qui ne sera jamais renvoyé.`,
    )
  if (strain) {
    const { slowest } = present.folded.times
    const time = formatDuration(Number(slowest.toPrecision(2)))
    const [en, fr] =
      slowest > 0
        ? [`Deliveries take up to ${time.en}.`, `Une livraison prend jusqu’à ${time.fr}.`]
        : ['Deliveries wait for the late messages.', 'Les livraisons attendent les messages en retard.']
    return withQueue(present, 'behind', `${strain.clause.en}. ${en}`, `${strain.clause.fr}. ${fr}`)
  }
  return isTotal
    ? withQueue(
        present,
        'working',
        'Every node delivers the broadcasts in the same order, once they are acknowledged.',
        'Tous les nœuds livrent les diffusions dans le même ordre, une fois celles-ci acquittées.',
      )
    : withQueue(
        present,
        'working',
        'Every node delivers each broadcast, after those that it depends on.',
        'Tous les nœuds livrent chaque diffusion, après celles dont elle dépend.',
      )
}
