// The links that duplicate messages, and what the copies do.

import { describeDuplicates } from '../../pattern-api/faultClauses.ts'
import { explain } from '../../pattern-api/say.ts'
import type { Present, Ruling } from '../../pattern-api/status.ts'
import { selectsLink } from '../../sim/interventions/activeFaults.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import type { Hop } from './strain.ts'

/** Names the link that duplicates messages which go one of these ways, if there is one. */
export function findDuplicates({ faults }: Present, hops: readonly Hop[]): LocalizedText | undefined {
  const fault = faults.duplicates.find(({ link }) => hops.some((hop) => selectsLink(link, ...hop)))
  return fault && describeDuplicates(fault)
}

/** For messages whose receiver does not recognize a copy, and so acts on it. */
export function findRepeats(present: Present, hops: readonly Hop[], effect: LocalizedText): Ruling | undefined {
  const cause = findDuplicates(present, hops)
  return cause && explain({ level: 'degraded', cause, effect })
}

/** The mean number of copies of a message that arrive, which loss lowers and duplicates raise. */
export function deliveryRatio({ faults: { drops, duplicates } }: Present, [from, to]: Hop): number {
  const sharesOf = (faults: typeof drops) =>
    faults.filter(({ link }) => selectsLink(link, from, to)).map(({ percent }) => percent / 100)
  const copies = sharesOf(duplicates).reduce((sum, share) => sum + share, 1)
  return sharesOf(drops).reduce((left, share) => left * (1 - share), copies)
}
