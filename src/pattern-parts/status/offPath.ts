// Faults on the nodes and links that no request goes through.

import { describeFault } from '../../pattern-api/faultClauses.ts'
import { counting, tolerating } from '../../pattern-api/say.ts'
import type { Present, Ruling } from '../../pattern-api/status.ts'
import type { LinkSelector } from '../../sim/intervention.ts'
import { selectsLink } from '../../sim/interventions/activeFaults.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { toSentence } from '../../text/sentences.ts'
import { describeStrain, findStrain, type Hop } from './strain.ts'

const OFF_PATH = { en: 'requests do not go that way', fr: 'les requêtes ne passent pas par là' }

/** Links that carry heartbeats or a lease. A fault there is never said to be off the path, since it can change the leader. */
export interface Heartbeats {
  readonly hops: readonly Hop[]
  /** A sentence on what their loss or delay can set off. */
  readonly risk: LocalizedText
  /** Set if that cannot hold up the requests for now. The level then stays `working`, even under loss. */
  readonly isSpare?: true
}

const atRisk = (cause: LocalizedText, { risk }: Heartbeats): Ruling => ({
  level: 'working',
  says: toSentence(cause),
  mechanism: risk,
})

/** For when no strain is on the way of a request. Late heartbeats are harmless until they have set something off. */
export function findOffPathStrain(
  present: Present,
  out?: LocalizedText,
  heartbeats: readonly Heartbeats[] = [],
): Ruling | undefined {
  const strain = findStrain(present, Object.keys(present.nodes))
  if (!strain) return undefined
  for (const links of heartbeats) {
    const late = findStrain(present, links.hops)
    if (!late) continue
    const mayHarm = !links.isSpare && (late.lossPercent > 0 || !present.wasWorking)
    return mayHarm ? counting(describeStrain(late, out), links.risk) : atRisk(describeStrain(strain, out), links)
  }
  return tolerating(describeStrain(strain, out), OFF_PATH)
}

/** For when every request gets through. */
export function findOffPathCut(
  { faults: { cuts } }: Present,
  { reason = OFF_PATH, heartbeats = [] }: { reason?: LocalizedText; heartbeats?: readonly Heartbeats[] } = {},
): Ruling | undefined {
  const describeCut = (link: LinkSelector) => describeFault({ kind: 'cut', link, from: 0 })
  for (const links of heartbeats) {
    const link = cuts.find((cut) => links.hops.some(([from, to]) => selectsLink(cut, from, to)))
    if (link) return atRisk(describeCut(link), links)
  }
  return cuts[0] && tolerating(describeCut(cuts[0]), reason)
}
