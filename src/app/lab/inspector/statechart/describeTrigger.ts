import type { Pattern } from '../../../../pattern-api/definePattern.ts'
import { describeInterventionLine } from '../../../../sim/interventions/wording/describe.ts'
import { describeOperation } from '../../../../sim/interventions/wording/describeOperation.ts'
import type { Wording } from '../../../../sim/interventions/wording/wording.ts'
import { parseOperatorAction } from '../../../../sim/machine/inferTransitions.ts'
import type { TraceEvent } from '../../../../sim/trace.ts'
import type { LocalizedText } from '../../../../text/localizedText.ts'
import { messageInSentence } from '../../../../text/messageNames.ts'
import { detailTexts } from '../detailTexts.ts'

/** Says what a node was handling. `actions` are the titles of its operator's actions. */
export function describeTrigger(
  cause: TraceEvent | undefined,
  actions: Readonly<Record<string, LocalizedText>>,
  messages: Pattern['messages'],
  wording: Wording,
): string {
  const { lang, sentenceNameOf } = wording
  const details = detailTexts[lang]
  switch (cause?.type) {
    case 'message.delivered':
      return details.received(messageInSentence(messages, cause.message.type, lang), sentenceNameOf(cause.from))
    case 'timer.fired':
      return details.after(cause.timer)
    case 'operation.invoked':
      return details.requested(describeOperation(cause.operation, wording))
    case 'intervention': {
      const title = actions[parseOperatorAction(cause.text) ?? '']
      return title ? details.byOperator(title[lang]) : describeInterventionLine(cause.text, wording)
    }
    default:
      return details.started
  }
}
