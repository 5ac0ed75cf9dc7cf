// The obstacles of the algorithms in which a peer needs an answer from every other: Ricart–Agrawala's and Lamport's.

import { say } from '../../../../pattern-api/say.ts'
import type { Status } from '../../../../pattern-api/status.ts'
import { describeMissing } from '../../../../pattern-parts/status/obstacles.ts'
import { largestGroup } from '../../../../pattern-parts/status/quorum.ts'
import { peerFields } from '../../protocol/peer.ts'
import { describeResending, type Group, isUnderWay, PEERS } from './group.ts'

/** A waiting peer, and one whose answer it lacks. */
type Wait = readonly [peer: string, other: string]

export function findPermissionObstacle(group: Group): Status | undefined {
  const { peers, nodes, settings, variant, canSend, canTalk } = group
  // In Lamport's algorithm, any later message counts as an answer.
  const canAnswer = (other: string, peer: string) => (variant === 'lamport' ? canSend : canTalk)(other, peer)
  const able = peers.filter((peer) => peers.every((other) => canAnswer(other, peer)))
  if (able.length === 0) return withoutAnswers(group)
  const waits = peers
    .filter((peer) => nodes[peer]?.state === 'wanted')
    .flatMap((peer) => (peerFields.of(nodes[peer]).missing ?? []).map((other): Wait => [peer, other]))
  const stuck = waits.find(([peer, other]) => !canSend(other, peer) && holdsUp(group, peer, able))
  if (stuck)
    return say(
      'stopped',
      `@${stuck[0]} cannot get an answer from @${stuck[1]}, and every later request must wait behind its own.`,
      `@${stuck[0]} ne peut pas obtenir la réponse de @${stuck[1]}, et toutes les requêtes suivantes attendent derrière la sienne.`,
    )
  const [cut] = peers.flatMap((from) => peers.filter((to) => !canSend(from, to)).map((to) => [from, to]))
  if (cut)
    return say(
      'partly-down',
      `@${cut[0]} cannot reach @${cut[1]}. A request that lacks one answer will block all later ones.`,
      `@${cut[0]} ne peut pas joindre @${cut[1]}. Une requête à laquelle il manque une réponse bloquera toutes les suivantes.`,
    )
  const lost = waits.find((wait) => isLost(group, wait))
  // Under loss, the resent request may be lost too.
  if (!lost || (group.strain?.lossPercent && settings.resend)) return undefined
  const [peer, other] = lost
  const areAllWaiting = group.flights.size === 0 && peers.every((id) => nodes[id]?.state === 'wanted')
  const isForGood = variant === 'lamport' ? areAllWaiting : holdsUp(group, peer, peers)
  const withoutResending = isForGood ? 'stopped' : null
  const { en, fr } = describeResending(group)
  return say(
    settings.resend ? 'degraded' : withoutResending,
    `@${peer} is still waiting for @${other}, because a message was lost. ${en}`,
    `@${peer} attend la réponse de @${other}, car un message s’est perdu. ${fr}`,
  )
}

function withoutAnswers(group: Group): Status {
  const { peers, isRunning } = group
  const together = largestGroup(group, peers)
  const missing = peers.filter((peer) => (peers.every(isRunning) ? !together.includes(peer) : !isRunning(peer)))
  const { en, fr } = describeMissing(group, missing.length > 0 ? missing : peers, peers.length, PEERS)
  return say(
    'stopped',
    `${en}, and no peer can enter without an answer from every other.`,
    `${fr}, et aucun pair ne peut entrer sans la réponse de tous les autres.`,
  )
}

/** True if any new request of the `others` would come after that of `peer`. */
function holdsUp({ nodes, variant }: Group, peer: string, others: readonly string[]): boolean {
  const timestamp = peerFields.of(nodes[peer]).timestamp ?? 0
  return others.every((other) => {
    const { clock, queue } = peerFields.of(nodes[other])
    return (clock ?? 0) >= timestamp && (variant !== 'lamport' || queue?.includes(peer))
  })
}

/** True if the answer is neither on its way nor held back by a request that comes first. */
function isLost(group: Group, [peer, other]: Wait): boolean {
  const [own, theirs] = [peerFields.of(group.nodes[peer]), peerFields.of(group.nodes[other])]
  const isHeldBack =
    group.variant === 'lamport'
      ? (theirs.timestamp ?? Number.POSITIVE_INFINITY) <= (own.timestamp ?? 0)
      : theirs.queue?.includes(peer)
  return !isHeldBack && !isUnderWay(group, peer, other)
}
