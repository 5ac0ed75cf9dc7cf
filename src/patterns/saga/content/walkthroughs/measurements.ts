// What the stories measure in a run.

import type { RunInstant } from '../../../../pattern-api/walkthrough.ts'
import { foldTrace } from '../../../../pattern-parts/views/folds.ts'
import { lastRetryOf, retriesFold } from '../../picture/featuredSaga.ts'
import { entryAt } from '../../picture/progress.ts'
import { isCommandOrEvent } from '../../protocol/messages.ts'
import type { SagaTrace } from '../../protocol/trace.ts'

/** How many times the first saga has sent the command that it last retried. */
export const attempts = ({ trace }: RunInstant<SagaTrace>) => lastRetryOf(foldTrace(retriesFold, trace), 1)?.count ?? 1

export const secondOrderAt = (service: string, now: RunInstant) => entryAt(now, service, 2)

/** The orchestrator's first command after it has restarted, such as `compensate stock`. */
export function firstCommandAfterRestart({ trace }: RunInstant<SagaTrace>): string | undefined {
  let hasRestarted = false
  for (const event of trace) {
    hasRestarted ||= event.type === 'node.restarted'
    if (hasRestarted && event.type === 'message.sent' && isCommandOrEvent(event.message))
      return `${event.message.type} ${event.to}`
  }
  return undefined
}
