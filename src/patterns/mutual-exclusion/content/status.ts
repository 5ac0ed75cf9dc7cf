// The status: what keeps the peers out of the critical section. Each algorithm's obstacles are in status/.

import { describeDuplicates } from '../../../pattern-api/faultClauses.ts'
import { counting, say, tolerating } from '../../../pattern-api/say.ts'
import type { Ruling, Status, StatusRules } from '../../../pattern-api/status.ts'
import { absorbing } from '../../../pattern-parts/status/absorbed.ts'
import { isBacklog } from '../../../pattern-parts/status/messaging.ts'
import { describeMissing } from '../../../pattern-parts/status/obstacles.ts'
import { describeStrain, findStrain, STRAINS } from '../../../pattern-parts/status/strain.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { longestWaitMs, type MutexSettings, peersOf } from '../parameters.ts'
import { type MutexTrace, SERVER } from '../protocol/trace.ts'
import { findServerObstacle } from './status/central.ts'
import { describeWaiting, type Group, PEERS } from './status/group.ts'
import { findPermissionObstacle } from './status/permissions.ts'
import { findRingObstacle, tokenHolderFold } from './status/tokenRing.ts'

const NO_CLOCK = {
  en: 'no physical clock decides whose turn it is',
  fr: 'aucune horloge physique ne décide de l’ordre de passage',
}
const ONE_LOSS = { en: 'One loss can block every peer.', fr: 'Une seule perte peut bloquer tous les pairs.' }
const EVERY_ANSWER = { en: 'A peer needs everyone’s answer.', fr: 'Un pair a besoin de la réponse de tous.' }
/** Why a delay spreads, in the other variants. */
const WAITS: Readonly<Record<string, LocalizedText>> = {
  central: { en: 'Each turn waits for the previous release.', fr: 'Chaque tour attend la libération précédente.' },
  tokenRing: { en: 'The token passes through every peer.', fr: 'Le jeton passe par tous les pairs.' },
}
/** Lamport's algorithm has no such rule. */
const COPIES: Readonly<Record<string, LocalizedText>> = {
  ricartAgrawala: { en: 'a peer counts each reply only once', fr: 'un pair ne compte chaque réponse qu’une fois' },
  central: {
    en: 'a peer returns a grant that it does not need',
    fr: 'un pair rend une permission dont il n’a pas besoin',
  },
  tokenRing: { en: 'a peer ignores a copy of the token', fr: 'un pair ignore toute copie du jeton' },
}

const OBSTACLES: Readonly<Record<string, (group: Group) => Status | undefined>> = {
  central: findServerObstacle,
  tokenRing: findRingObstacle,
}

export function statusRules(settings: MutexSettings, variant: string): StatusRules<string | null, MutexTrace> {
  const peers = peersOf(settings)
  const findBlockedEntry = OBSTACLES[variant] ?? findPermissionObstacle
  return {
    fold: tokenHolderFold,
    examines: [...STRAINS, 'duplicate'],
    absorbs: absorbing({ skew: NO_CLOCK, drift: NO_CLOCK }),
    // A peer never gives up, so a request to enter only fails if the peer is already waiting or inside.
    markOf: ({ operation, completed }) =>
      operation.type === 'enter' && completed.outcome === 'fail' ? 'refused' : undefined,
    status(present) {
      const group = { ...present, settings, variant, peers, strain: findStrain(present, [...peers, SERVER]) }
      return findBlockedEntry(group) ?? withoutObstacle(group)
    },
  }
}

function withoutObstacle(group: Group): Ruling {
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
  if (strain)
    return counting(describeStrain(strain, out), strain.lossPercent > 0 ? ONE_LOSS : (WAITS[variant] ?? EVERY_ANSWER))
  const [duplicates] = group.faults.duplicates
  const reason = COPIES[variant]
  if (duplicates && !reason)
    return counting(describeDuplicates(duplicates), {
      en: 'A late copy can corrupt a peer’s queue.',
      fr: 'Une copie tardive peut fausser la file d’un pair.',
    })
  if (!settings.tieBreak && !group.wasWorking)
    return say(
      'degraded',
      'Without a tie-break, two peers whose requests have the same timestamp cannot tell whose turn it is.',
      'Sans règle de départage, deux pairs dont les demandes ont la même estampille ne savent pas à qui est le tour.',
    )
  const waiting = describeWaiting(group)
  const [oldest] = group.openRequests()
  if (oldest && isBacklog(group, t - oldest.invoked, longestWaitMs(settings) * US_PER_MS))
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
  if (duplicates && reason) return tolerating(describeDuplicates(duplicates), reason)
  return say(
    'working',
    `The peers can take turns in the critical section, and ${waiting.en}.`,
    `Les pairs peuvent entrer à tour de rôle en section critique, et ${waiting.fr}.`,
  )
}
