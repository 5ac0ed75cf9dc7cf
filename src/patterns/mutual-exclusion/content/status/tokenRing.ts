// The obstacles of the token ring: a gap in the ring, and a token that is lost.

import { formatMs, say } from '../../../../pattern-api/say.ts'
import type { Status } from '../../../../pattern-api/status.ts'
import { describeMissing } from '../../../../pattern-parts/status/obstacles.ts'
import type { TraceFold } from '../../../../sim/replay/traceFold.ts'
import type { LocalizedText } from '../../../../text/localizedText.ts'
import { longestWaitMs } from '../../parameters.ts'
import { TOKEN_CREATOR } from '../../protocol/tokenRing.ts'
import type { MutexTrace } from '../../protocol/trace.ts'
import { type Group, PEERS } from './group.ts'

/** The peer that has the token. One that is paused or slow has it before its state shows it. */
export const tokenHolderFold: TraceFold<string | null, MutexTrace> = {
  start: null,
  next(holder, event) {
    if (event.type === 'message.delivered' && event.message.type === 'Token') return event.to
    if (event.type === 'message.sent' && event.message.type === 'Token') return null
    return event.type === 'node.crashed' && event.node === holder ? null : holder
  },
}

export function findRingObstacle(group: Group): Status | undefined {
  const { folded: holder, flights, settings, isRunning } = group
  const isMoving = holder ? isRunning(holder) : [...flights.values()].some(({ message }) => message.type === 'Token')
  const canRegenerate = settings.regenerate && isRunning(TOKEN_CREATOR)
  const gap = findGap(group)
  if (gap && canRegenerate)
    return say(
      'partly-down',
      `${gap.en}, so each token that @${TOKEN_CREATOR} creates only serves the peers before that gap.`,
      `${gap.fr}, donc chaque jeton créé par @${TOKEN_CREATOR} ne sert qu’aux pairs situés avant cette coupure.`,
    )
  if (gap && isMoving)
    return say(
      'degraded',
      `${gap.en}, and the token must pass through every peer, so it will not complete its round.`,
      `${gap.fr}, et le jeton doit passer par tous les pairs\u00a0: il ne finira pas son tour.`,
    )
  if (holder && !isMoving)
    return say(
      'stopped',
      `@${holder} is paused with the token, and no peer can enter without it.`,
      `@${holder} est en pause avec le jeton, sans lequel aucun pair ne peut entrer.`,
    )
  if (gap)
    return say(
      'stopped',
      `${gap.en}, and the token is lost, so no peer can enter.`,
      `${gap.fr}, et le jeton est perdu, donc aucun pair ne peut entrer.`,
    )
  if (isMoving) return undefined
  if (!canRegenerate)
    return say(
      'stopped',
      'The token is lost and nothing regenerates it, so no peer can enter.',
      'Le jeton est perdu et rien ne le régénère, donc aucun pair ne peut entrer.',
    )
  const { en, fr } = formatMs(longestWaitMs(settings))
  return say(
    'degraded',
    `The token is lost. @${TOKEN_CREATOR} creates a new one after ${en} without seeing it.`,
    `Le jeton est perdu. @${TOKEN_CREATOR} en crée un nouveau après ${fr} sans le voir passer.`,
  )
}

function findGap(group: Group): LocalizedText | undefined {
  const { peers, isRunning, canSend } = group
  const out = peers.filter((peer) => !isRunning(peer))
  if (out.length > 0) return describeMissing(group, out, peers.length, PEERS)
  const successorOf = (peer: string) => peers[(peers.indexOf(peer) + 1) % peers.length] ?? peer
  const from = peers.find((peer) => !canSend(peer, successorOf(peer)))
  if (!from) return undefined
  return { en: `@${from} cannot reach @${successorOf(from)}`, fr: `@${from} ne peut pas joindre @${successorOf(from)}` }
}
