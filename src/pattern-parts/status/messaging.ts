// What the systems that store messages for their readers have in common.

import type { Present, Ruling } from '../../pattern-api/status.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { counted, toSentence } from '../../text/sentences.ts'
import { findNoReply } from './obstacles.ts'
import { describeStrain, findStrain, roundTrip, type Strain } from './strain.ts'

export function describeWaiting(count: number): LocalizedText {
  if (count === 0) return { en: 'no message is waiting yet', fr: 'aucun message n’attend pour l’instant' }
  return counted(
    count,
    ['# message is waiting', '# messages are waiting'],
    ['# message est en attente', '# messages sont en attente'],
  )
}

/** A backlog begins above its `usual` size, and ends only at half of it. */
export const isBacklog = ({ wasWorking }: Present, size: number, usual: number): boolean =>
  size > (wasWorking ? usual : usual / 2)

/** "Cause. Detail.", from two clauses. After a cause, the detail gives way to lost work if both do not fit. */
export function fallingBehind(cause: LocalizedText | undefined, detail: LocalizedText): Ruling {
  const says = toSentence(cause ?? detail)
  return { level: 'degraded', kind: 'behind', says, ...(cause && { mechanism: toSentence(detail) }) }
}

/** Names the strain, after a crash or a cut anywhere in the system. */
export function describeWithCuts(present: Present, strain: Strain): LocalizedText {
  const isMember = (node: string) => present.nodes[node]?.status !== 'away'
  const broken = present.topology.links.find(({ a, b }) => isMember(a) && isMember(b) && !present.canTalk(a, b))
  return describeStrain(strain, broken && findNoReply(present, broken.a, broken.b))
}

/** The time of a request and its response, with the delays that are in force. */
export function roundTripMs(present: Present, latencyMs: number, from: string, to: string): number {
  return roundTrip(from, to).reduce((sum, hop) => sum + latencyMs + (findStrain(present, [hop])?.delayMs ?? 0), 0)
}
