// The naive checks that scatter-gather and API composition share.
import type { Settings } from '../../src/sim/run.ts'
import type { Message, Untyped } from '../../src/sim/trace.ts'
import type { Violation } from '../../src/sim/violation.ts'
import { eventsOf, type FinishedRun, type NaiveVerdict } from './naiveCheck.ts'
import { requestsSucceed } from './requestsSucceed.ts'
import { withoutFaultsOn } from './withoutFaultsOn.ts'

/** Returns each response to the client, with the partial results that had been delivered for its request by then. */
export function responsesOf({ trace }: Pick<FinishedRun, 'trace'>): { answer: Message; results: Message[] }[] {
  const results = new Map<unknown, Message[]>()
  return trace.flatMap((event) => {
    if (event.type !== 'message.sent' && event.type !== 'message.delivered') return []
    const { message } = event
    const before = results.get(message.call) ?? []
    if (event.type === 'message.delivered' && message.type === 'result') results.set(message.call, [...before, message])
    return event.type === 'message.sent' && event.to === 'client' ? [{ answer: message, results: before }] : []
  })
}

/**
 * Checks that every response is an error, or either includes or lists as missing each of the `total` parts. The claim
 * is untested if every response was complete.
 */
export function checkCompleteOrMarkedPartial(finished: FinishedRun, total: number): NaiveVerdict {
  const answers = responsesOf(finished).map(({ answer, results }) => {
    const { parts = 0, missing = [] } = (answer.value ?? {}) as { parts?: number; missing?: string[] }
    const includedParts = new Set(results.map(({ part }) => String(part)).filter((part) => !missing.includes(part)))
    const reportsMissingParts =
      answer.type === 'error' || Math.min(parts, includedParts.size) + missing.length === total
    return { reportsMissingParts, isComplete: parts === total }
  })
  if (answers.every(({ reportsMissingParts, isComplete }) => reportsMissingParts && isComplete)) return 'untested'
  return answers.every(({ reportsMissingParts }) => reportsMissingParts) ? 'held' : 'violated'
}

/**
 * Checks that requests get a response by the deadline, even when the nodes that supply parts fail. `sources` matches
 * the ids of those nodes.
 */
export function checkRespondsInTime(
  finished: FinishedRun,
  sources: RegExp,
  isUsable = (_: Message) => true,
): NaiveVerdict {
  const { deadline, latency, readerLatency = 0, jitter } = finished.settings
  const responsesWithoutResults = responsesOf(finished).filter(({ results }) => !results.some(isUsable))
  const verdict = requestsSucceed(withoutFaultsOn(finished, sources), {
    graceMs: 5000,
    withinMs: Number(deadline) + 2 * (Number(latency) + Number(readerLatency) + 4 * Number(jitter)) + 1,
    // A failure is an acceptable response if no usable result had arrived.
    succeeded: ({ id, outcome }) =>
      outcome === 'ok' || (outcome === 'fail' && responsesWithoutResults.some(({ answer }) => answer.call === id)),
  })
  const hasResult = eventsOf(finished.trace, 'operation.completed').some(({ outcome }) => outcome === 'ok')
  return verdict === 'held' && !hasResult ? 'untested' : verdict
}

/** The number of distinct parts that had arrived when the failed request got its response. */
export function recountRefusal(violation: Violation<Settings, Untyped>): number[] {
  const call = violation.cited('operation.invoked')[0]?.id
  const results = responsesOf(violation).find(({ answer }) => answer.call === call)?.results ?? []
  return [new Set(results.map(({ part }) => part)).size]
}
