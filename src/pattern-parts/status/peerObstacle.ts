// What keeps apart nodes that are equals, and that all talk to each other.
import type { Present } from '../../pattern-api/status.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { describeCut, describeMissing } from './obstacles.ts'
import { largestGroup } from './quorum.ts'

/** Returns two running peers, the first of which cannot send to the second. */
export function findCutPair({ isRunning, canSend }: Present, peers: readonly string[]): [string, string] | undefined {
  const running = peers.filter(isRunning)
  for (const from of running) for (const to of running) if (!canSend(from, to)) return [from, to]
  return undefined
}

/** Names the peers outside the largest group, or else a link that is cut. `noun` is in the plural. */
export function findPeerObstacle(
  present: Present,
  peers: readonly string[],
  noun: LocalizedText,
): LocalizedText | undefined {
  const group = largestGroup(present, peers)
  const missing = peers.filter((peer) => !group.includes(peer))
  if (missing.length > 0) return describeMissing(present, missing, peers.length, noun)
  const [from, to] = findCutPair(present, peers) ?? []
  return from && to ? describeCut(from, to) : undefined
}
