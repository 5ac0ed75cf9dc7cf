import { describeOperation } from '../../../../sim/interventions/wording/describeOperation.ts'
import type { EventLookup } from '../../../../sim/replay/traceBuffer.ts'
import type { TraceEvent } from '../../../../sim/trace.ts'
import { describeEvent, type NarrationContext, wordingOf } from '../../../display/narration/describeEvent.ts'
import { detailTexts } from '../detailTexts.ts'

/** Says what caused a message to be sent. In a long run, the cause may no longer be among the `events` in memory. */
export function describeCause(sendEvent: TraceEvent, events: EventLookup, context: NarrationContext): string {
  const texts = detailTexts[context.m.language]
  if (sendEvent.cause === undefined) return texts.causeStart
  const cause = events.at(sendEvent.cause)
  if (!cause) return context.m.longRun.causeNotLoaded
  if (cause.type === 'timer.fired') return texts.causeTimer(cause.timer)
  if (cause.type === 'operation.invoked') return describeOperation(cause.operation, wordingOf(context))
  return describeEvent(cause, context) ?? texts.causeStart
}
