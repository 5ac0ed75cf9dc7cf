// Duplicates of requests that a server does not recognize, and so executes twice.

import { describeDuplicates } from '../../pattern-api/faultClauses.ts'
import { explain } from '../../pattern-api/say.ts'
import type { Present, Ruling } from '../../pattern-api/status.ts'
import { selectsLink } from '../../sim/interventions/activeFaults.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import type { Hop } from './strain.ts'

/** `hops` are the ways of those requests. */
export function findRepeats({ faults }: Present, hops: readonly Hop[], effect: LocalizedText): Ruling | undefined {
  const fault = faults.duplicates.find(({ link }) => hops.some(([from, to]) => selectsLink(link, from, to)))
  return fault && explain({ level: 'degraded', cause: describeDuplicates(fault), effect })
}
