// Whether enough nodes remain for a majority, or any other quorum.

import type { Present } from '../../pattern-api/status.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { findStrain, roundTrip } from './strain.ts'

export const majorityOf = (count: number): number => Math.floor(count / 2) + 1

/** The most nodes that any one of them can talk to, itself included. */
export function largestGroup({ canTalk }: Pick<Present, 'canTalk'>, nodes: readonly string[]): string[] {
  const groups = nodes.map((node) => nodes.filter((other) => canTalk(node, other)))
  return groups.sort((a, b) => b.length - a.length)[0] ?? []
}

/** The `peers` that the node can talk to without any loss or delay. */
export function promptPeers(present: Present, node: string, peers: readonly string[]): string[] {
  return peers.filter((peer) => present.canTalk(node, peer) && !findStrain(present, roundTrip(node, peer)))
}

/** "only 2 of 5 servers are running", where `count` of the `nodes` remain. The French `noun` is a masculine plural. */
export function describeTooFew(
  { isRunning }: Pick<Present, 'isRunning'>,
  nodes: readonly string[],
  count: number,
  noun: LocalizedText,
): LocalizedText {
  const total = nodes.length
  const isSplit = count < nodes.filter(isRunning).length
  const en = isSplit ? 'reachable' : 'running'
  const fr = isSplit ? `joignable${count > 1 ? 's' : ''}` : 'en marche'
  if (count === 0)
    return { en: `none of the ${total} ${noun.en} is ${en}`, fr: `aucun des ${total} ${noun.fr} n’est ${fr}` }
  return count === 1
    ? { en: `only 1 of ${total} ${noun.en} is ${en}`, fr: `un seul des ${total} ${noun.fr} est ${fr}` }
    : { en: `only ${count} of ${total} ${noun.en} are ${en}`, fr: `seuls ${count} ${noun.fr} sur ${total} sont ${fr}` }
}
