// Who refused the user's request, from the messages that led to its response, and why, from its result.
import type { Pattern } from '../../../pattern-api/definePattern.ts'
import type { Wording } from '../../../sim/interventions/wording/wording.ts'
import type { Json } from '../../../sim/json.ts'
import type { TransitEvent } from '../../../sim/trace.ts'
import type { Language } from '../../../text/localizedText.ts'
import { messageLabel } from '../../../text/messageNames.ts'
import type { FollowedRequest } from './followRequest.ts'
import { outcomeTexts } from './texts.ts'

/** "rejected by the breaker", "429 from the gateway". Returns undefined if no message reports the failure. */
export function describeRefusal(request: FollowedRequest, pattern: Pattern, wording: Wording): string | undefined {
  // A design's components call several others at once, so the last error need not be the one that failed the request.
  const report = pattern.openDesign ? undefined : findReport(request, pattern)
  if (!report) return undefined
  const texts = outcomeTexts[wording.lang]
  const node = wording.sentenceNameOf(report.from)
  const { type, status } = report.message
  if (typeof status === 'number') return texts.statusFrom(status, node)
  if (isRejection(type, pattern)) return texts.rejectedBy(node)
  return texts.messageFrom(messageLabel(pattern.messages, type, wording.lang), node)
}

/** A result gives its reason as one word, alone or as its `why`. */
export function describeReason(result: Json, lang: Language): string | undefined {
  const reason = typeof result === 'object' && result && 'why' in result ? result.why : result
  return Object.entries(outcomeTexts[lang].reasons).find(([word]) => word === reason)?.[1]
}

/** Follows the latest report of a failure back through the nodes that only passed it on. Earlier ones were retried. */
function findReport({ way, isEndedByTimer, operation }: FollowedRequest, pattern: Pattern): TransitEvent | undefined {
  if (isEndedByTimer) return undefined
  let report: TransitEvent | undefined
  for (const sent of way) {
    const { type } = sent.message
    if (sent.from === operation?.client) break
    if (pattern.messages[type]?.tone === 'error' || isRejection(type, pattern)) report = sent
    else if (report) break
  }
  return report
}

/** A rejection that protects a service may have another tone than `error`. */
function isRejection(type: string, { messages }: Pattern): boolean {
  return messageLabel(messages, type, 'en') === 'rejection'
}
