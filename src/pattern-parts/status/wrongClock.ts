// A wrong clock, in a store whose timestamps decide between two writes.

import { describeFault } from '../../pattern-api/faultClauses.ts'
import { explain } from '../../pattern-api/say.ts'
import type { Present, Ruling } from '../../pattern-api/status.ts'
import type { LocalizedText } from '../../text/localizedText.ts'

export const NO_CLOCKS: LocalizedText = {
  en: 'version vectors order the writes without clocks',
  fr: 'les vecteurs de versions ordonnent les écritures sans horloge',
}

/** The `stampers` are the nodes whose clocks give the timestamps. */
export function findWrongClock({ faults }: Present, stampers: readonly string[]): Ruling | undefined {
  const node = stampers.find((id) => faults.skewUs[id] || faults.drift[id])
  if (!node) return undefined
  const [byUs, rate = 1] = [faults.skewUs[node], faults.drift[node]]
  const cause = describeFault(byUs ? { kind: 'skew', node, byUs, at: 0 } : { kind: 'drift', node, rate, from: 0 })
  const effect = {
    en: 'timestamps may keep the wrong write',
    fr: 'les horodatages risquent de retenir la mauvaise écriture',
  }
  return explain({ level: 'working', cause, effect })
}
