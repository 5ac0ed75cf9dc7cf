// The words of the line about the user's request: "Look up a key (54): succeeded after 540 ms (owner: n56)".
import { markOfEnded } from '../../../impact/status/requestLog.ts'
import type { Pattern } from '../../../pattern-api/definePattern.ts'
import type { StatusRules } from '../../../pattern-api/status.ts'
import { printValue } from '../../../sim/interventions/syntax/values.ts'
import { describeRequest } from '../../../sim/interventions/wording/describeRequest.ts'
import { formOf, type Wording } from '../../../sim/interventions/wording/wording.ts'
import { formatDuration } from '../../../text/durations.ts'
import { resolveMentions } from '../../../text/mentions.ts'
import type { OwnMark } from '../../../view/timeline/track/RequestMark.tsx'
import { describeReason, describeRefusal } from './describeFailure.ts'
import type { Ask, FollowedRequest } from './followRequest.ts'
import { outcomeTexts } from './texts.ts'

/** A title that already names the only argument is followed by its value alone. */
export function nameRequest({ operation, arguments: args }: Ask, wording: Wording): string {
  const title = formOf(operation, wording.operations)?.title
  const [only, ...others] = args
  if (only && others.length === 0 && title?.en.endsWith(` a ${only[0]}`))
    return `${title[wording.lang]} (${printValue(only[1])})`
  return describeRequest(operation, args, wording)
}

export interface OutcomeContext {
  readonly pattern: Pattern
  readonly variant: string
  readonly rules: StatusRules | undefined
}

/** `t` is the playhead (µs). */
export function markOfFollowed(
  { operation, isRefused }: FollowedRequest,
  t: number,
  { pattern, variant, rules }: OutcomeContext,
): OwnMark {
  if (isRefused) return 'refused'
  const completed = operation?.completed
  if (!operation || !completed || completed.t > t) return 'waiting'
  const ended = { ...operation, completed }
  const mark = markOfEnded(ended, rules)
  return mark === 'succeeded' && pattern.describeResult?.(ended, variant) === 'sent' ? 'sent' : mark
}

export function describeOutcome(
  request: FollowedRequest,
  t: number,
  context: OutcomeContext,
  wording: Wording,
): string {
  const { pattern, variant } = context
  const { lang } = wording
  const texts = outcomeTexts[lang]
  const mark = markOfFollowed(request, t, context)
  const { operation } = request
  if (mark === 'refused' || mark === 'sent') return texts[mark]
  if (mark === 'waiting' || !operation?.completed) return texts.waiting
  const { completed } = operation
  const us = completed.t - operation.invoked
  const when = us === 0 ? texts.immediately : texts.after(formatDuration(us)[lang])
  if (mark === 'unknown' && request.isEndedByTimer) return `${texts.timedOut} ${when}`
  const phrase = (outcome: string, detail?: string) => `${outcome} ${when}${detail ? ` (${detail})` : ''}`
  if (mark === 'failed')
    return phrase(describeRefusal(request, pattern, wording) ?? texts.failed, describeReason(completed.value, lang))
  if (mark !== 'succeeded') return phrase(texts[mark])
  const ended = { ...operation, completed }
  const result = pattern.describeResult?.(ended, variant)
  if (typeof result === 'string') return phrase(texts[result])
  const outcome = pattern.acknowledgesWrite?.(ended) ? texts.acknowledged : texts.succeeded
  return phrase(outcome, result && resolveMentions(result, wording)[lang])
}
