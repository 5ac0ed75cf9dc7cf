// The obstacles of the central server: the server itself, and a lock that does not come back.

import { say } from '../../../../pattern-api/say.ts'
import type { Status } from '../../../../pattern-api/status.ts'
import { describeMissing, describeOut, predicateOf } from '../../../../pattern-parts/status/obstacles.ts'
import { serverFields } from '../../protocol/central.ts'
import { SERVER } from '../../protocol/trace.ts'
import { describeResending, type Group, isUnderWay, PEERS } from './group.ts'

export function findServerObstacle(group: Group): Status | undefined {
  const { peers, nodes, settings, canSend, canTalk } = group
  const missing = peers.filter((peer) => !canTalk(peer, SERVER))
  if (missing.length === peers.length) {
    const { en, fr } = describeOut(group, SERVER)
    return say(
      'stopped',
      `${en}, and no peer can enter without its permission.`,
      `${fr}, et aucun pair ne peut entrer sans sa permission.`,
    )
  }
  const { holder, waiting = [] } = serverFields.of(nodes[SERVER])
  const queue = holder ? [holder, ...waiting] : []
  const isInside = (peer: string) => nodes[peer]?.state === 'held'
  // A new request goes behind them all, and each of them gets the lock, whether or not it is there to use it.
  const blocker = queue.find((peer) =>
    peer === holder
      ? missing.includes(peer) && !isUnderWay(group, peer, SERVER) && !(isInside(peer) && canSend(peer, SERVER))
      : missing.includes(peer),
  )
  if (blocker) {
    const { en, fr } = predicateOf(group, blocker)
    const [has, detient] =
      blocker === holder ? ['has the lock', 'détient le verrou'] : ['is in the queue', 'est dans la file']
    return say(
      'stopped',
      `@${blocker} ${has} but ${en}. @server never takes a lock back, so later requests wait.`,
      `@${blocker} ${detient} mais ${fr}. @server ne reprend jamais un verrou, donc les requêtes suivantes attendent.`,
    )
  }
  const resending = describeResending(group)
  const isResentUnderLoss = settings.resend && Boolean(group.strain?.lossPercent)
  if (holder && !isInside(holder) && !isUnderWay(group, holder, SERVER) && !isResentUnderLoss)
    return say(
      settings.resend ? 'degraded' : 'stopped',
      `@server has granted the lock to @${holder}, which is not using it. ${resending.en}`,
      `@server a accordé le verrou à @${holder}, qui ne s’en sert pas. ${resending.fr}`,
    )
  const forgotten = peers.filter(
    (peer) =>
      nodes[peer]?.state === 'wanted' && ![...queue, ...missing].includes(peer) && !isUnderWay(group, peer, SERVER),
  )
  if (forgotten.length > 0 && !isResentUnderLoss) {
    const withoutResending = forgotten.length + missing.length === peers.length ? 'stopped' : 'partly-down'
    return say(
      settings.resend ? 'degraded' : withoutResending,
      `@${forgotten[0]} is waiting, but @server does not have its request. ${resending.en}`,
      `@${forgotten[0]} attend, mais @server n’a pas sa requête. ${resending.fr}`,
    )
  }
  const stranded = missing.filter((peer) => nodes[peer]?.status !== 'crashed')
  if (stranded.length === 0) return undefined
  const { en, fr } = describeMissing(group, missing, peers.length, PEERS)
  if (stranded.some((peer) => canSend(peer, SERVER)))
    return say(
      'partly-down',
      `${en}. A grant that gets lost on the way will block every peer.`,
      `${fr}. Une permission qui se perd en route bloquera tous les pairs.`,
    )
  return say(
    'partly-down',
    `${en}, so only the others can get permission from @server.`,
    `${fr}, donc seuls les autres peuvent obtenir la permission de @server.`,
  )
}
