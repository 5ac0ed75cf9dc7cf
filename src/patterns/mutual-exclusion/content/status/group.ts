// What the statuses of the four algorithms read, and the clauses that they share.

import { formatMs } from '../../../../pattern-api/say.ts'
import type { Present } from '../../../../pattern-api/status.ts'
import type { Strain } from '../../../../pattern-parts/status/strain.ts'
import type { LocalizedText } from '../../../../text/localizedText.ts'
import { counted } from '../../../../text/sentences.ts'
import { longestWaitMs, type MutexSettings } from '../../parameters.ts'
import type { MutexTrace } from '../../protocol/trace.ts'

export const PEERS = { en: 'peers', fr: 'pairs' }

/** `folded` is the peer that has the ring's token. */
export interface Group extends Present<string | null, MutexTrace> {
  readonly settings: MutexSettings
  readonly variant: string
  readonly peers: readonly string[]
  readonly strain: Strain | undefined
}

export function describeWaiting({ peers, nodes }: Group): LocalizedText {
  const count = peers.filter((peer) => nodes[peer]?.state === 'wanted').length
  if (count === 0) return { en: 'no peer is waiting', fr: 'aucun n’attend' }
  return counted(count, ['# peer is waiting', '# peers are waiting'], ['# pair attend', '# pairs attendent'])
}

/** What happens once a message is lost. */
export function describeResending({ settings }: Group): LocalizedText {
  if (!settings.resend) return { en: 'Requests are never resent.', fr: 'Les requêtes ne sont jamais retransmises.' }
  const { en, fr } = formatMs(longestWaitMs(settings))
  return {
    en: `A waiting peer resends its request every ${en}.`,
    fr: `Un pair qui attend renvoie sa requête toutes les ${fr}.`,
  }
}

/** True if a message between the two is on its way, or may be waiting at a slow node. */
export function isUnderWay({ flights, faults }: Group, a: string, b: string): boolean {
  const isSlow = (node: string) => (faults.slow[node] ?? 1) > 1
  if (isSlow(a) || isSlow(b)) return true
  return [...flights.values()].some(({ from, to }) => (from === a && to === b) || (from === b && to === a))
}
