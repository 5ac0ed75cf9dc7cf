// Faults on the nodes and links that no request goes through.

import { describeFault } from '../../pattern-api/faultClauses.ts'
import { counting, tolerating } from '../../pattern-api/say.ts'
import type { Present, Ruling, Status } from '../../pattern-api/status.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { describeStrain, findStrain, type Hop } from './strain.ts'

const OFF_PATH = { en: 'requests do not go that way', fr: 'les requêtes ne passent pas par là' }

interface Heartbeats {
  readonly hops: readonly Hop[]
  /** A sentence on what their loss or delay can set off. */
  readonly risk: LocalizedText
}

/** For when no strain is on the way of a request. Late heartbeats are harmless until they have set something off. */
export function findOffPathStrain(present: Present, out?: LocalizedText, heartbeats?: Heartbeats): Ruling | undefined {
  const strain = findStrain(present, Object.keys(present.nodes))
  if (!strain) return undefined
  const late = heartbeats && findStrain(present, heartbeats.hops)
  return late && (late.lossPercent > 0 || !present.wasWorking)
    ? counting(describeStrain(late, out), heartbeats.risk)
    : tolerating(describeStrain(strain, out), OFF_PATH)
}

/** For when every request gets through. */
export function findOffPathCut({ faults: { cuts } }: Present, reason = OFF_PATH): Status | undefined {
  const [link] = cuts
  return link && tolerating(describeFault({ kind: 'cut', link, from: 0 }), reason)
}
