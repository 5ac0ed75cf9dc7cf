// The status: what keeps the peers out of the critical section. Each algorithm's obstacles are in status/.
import type { Status, StatusRules } from '../../../pattern-api/status.ts'
import { describeMissing } from '../../../pattern-parts/status/obstacles.ts'
import { say } from '../../../pattern-parts/status/say.ts'
import { findStrain, STRAINS } from '../../../pattern-parts/status/strain.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import { joinPhrases } from '../../../text/sentences.ts'
import { longestWaitMs, type MutexSettings, peersOf } from '../parameters.ts'
import { type MutexTrace, SERVER } from '../protocol/trace.ts'
import { findServerObstacle } from './status/central.ts'
import { describeWaiting, type Group, PEERS } from './status/group.ts'
import { findPermissionObstacle } from './status/permissions.ts'
import { findRingObstacle, tokenHolderFold } from './status/tokenRing.ts'

/** An entry can take a dozen messages, so from this loss on, the peers may get nowhere for long. */
const HEAVY_LOSS_PERCENT = 20

const OBSTACLES: Readonly<Record<string, (group: Group) => Status | undefined>> = {
  central: findServerObstacle,
  tokenRing: findRingObstacle,
}

export function statusRules(settings: MutexSettings, variant: string): StatusRules<string | null, MutexTrace> {
  const peers = peersOf(settings)
  const findObstacle = OBSTACLES[variant] ?? findPermissionObstacle
  return {
    fold: tokenHolderFold,
    examines: [...STRAINS, 'skew'],
    // A peer never gives up, so a request to enter only fails if the peer is already waiting or inside.
    markOf: ({ operation, completed }) =>
      operation.type === 'enter' && completed.outcome === 'fail' ? 'refused' : undefined,
    status(present) {
      const group = { ...present, settings, variant, peers, strain: findStrain(present, [...peers, SERVER]) }
      return findObstacle(group) ?? withoutObstacle(group)
    },
  }
}

function withoutObstacle(group: Group): Status {
  const { t, peers, nodes, settings, variant, strain } = group
  const inside = peers.filter((peer) => nodes[peer]?.state === 'held')
  if (inside.length > 1)
    return say(
      strain?.lossPercent ? null : 'degraded',
      `${inside.length} peers are in the critical section at the same time.`,
      `${inside.length} pairs sont en section critique en même temps.`,
    )
  const down = peers.filter((peer) => !group.isRunning(peer))
  const out = down.length > 0 && describeMissing(group, down, peers.length, PEERS)
  if (strain) {
    const { en, fr } = joinPhrases([out, strain.clause])
    if (strain.lossPercent === 0)
      return say(
        'degraded',
        `${en}, so a peer can wait longer for its turn.`,
        `${fr}, donc un pair peut attendre son tour plus longtemps.`,
      )
    const recovers = variant === 'tokenRing' ? settings.regenerate : settings.resend
    return say(
      recovers && strain.lossPercent < HEAVY_LOSS_PERCENT ? 'degraded' : null,
      `${en}. One lost message can hold up every peer.`,
      `${fr}. Un seul message perdu peut bloquer tous les pairs.`,
    )
  }
  const waiting = describeWaiting(group)
  const [oldest] = group.openRequests()
  if (oldest && t - oldest.invoked > longestWaitMs(settings) * US_PER_MS)
    return say(
      'degraded',
      `The peers are catching up, one turn at a time, and ${waiting.en}.`,
      `Le retard se résorbe, une entrée après l’autre, et ${waiting.fr}.`,
    )
  if (out)
    return say(
      'working',
      `${out.en}, but the others only need permission from @server.`,
      `${out.fr}, mais les autres n’ont besoin que de la permission de @server.`,
    )
  return say(
    'working',
    `The peers can take turns in the critical section, and ${waiting.en}.`,
    `Les pairs peuvent entrer à tour de rôle en section critique, et ${waiting.fr}.`,
  )
}
