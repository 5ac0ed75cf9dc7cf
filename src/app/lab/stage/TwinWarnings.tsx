// Warnings above the twin's stage: interventions that do not apply to the twin or that affect a different message than
// in the open run, a simulation limit that the twin reached, or the reason why it cannot be simulated.
import { useMemo } from 'react'
import type { Pattern } from '../../../pattern-api/definePattern.ts'
import type { Comparison } from '../../../runs/comparison.ts'
import { openSide, type Side } from '../../../session/side.ts'
import { resolveTwin, twin } from '../../../session/twin.ts'
import type { Intervention } from '../../../sim/intervention.ts'
import { eventAt } from '../../../sim/replay/traceBuffer.ts'
import type { Run } from '../../../sim/run.ts'
import { Icon } from '../../../view/icons.tsx'
import { useInterventionDescriber } from '../../display/narration/useInterventionDescriber.ts'
import { useMessages, useText } from '../../ui/i18n/messages.ts'
import { useNodeNames } from '../../ui/i18n/useNodeNames.ts'
import { describeLimit } from '../../ui/notices/describeLimit.ts'
import { RetryButton } from '../../ui/notices/Notices.tsx'
import css from './TwinWarnings.module.css'

interface Props {
  readonly run: Run
  readonly comparison: Comparison
  readonly pattern: Pattern
}

export function TwinWarnings({ run, comparison, pattern }: Props) {
  const m = useMessages()
  const text = useText()
  const nameOf = useNodeNames(twin)
  const describe = useInterventionDescriber()
  const { leftOut } = useMemo(() => resolveTwin(run, comparison, pattern), [run, comparison, pattern])
  const { limit, error, retry } = twin.useStore()
  const mismatched = useMismatchedInterventions(run).map(describe)
  const quote = (lines: readonly string[]) => m.format.list(lines.map((line) => m.compare.quoted(line)))
  const warnings = [
    // The pictures of a pair already show that a node exists on one side only.
    !comparison.pair && leftOut.length > 0 && m.compare.omittedLines(quote(leftOut.map(describe))),
    mismatched.length > 0 && m.compare.mismatchedMessages(quote(mismatched)),
    limit && m.compare.stopped(limit.t, describeLimit(limit, m, nameOf)),
  ].filter((warning) => typeof warning === 'string')
  return (
    <div className={css.warnings} role="status">
      {error && (
        <p>
          <Icon name="warning" size={16} />
          <span>
            <span>{text(error)}</span> <RetryButton retry={retry} />
          </span>
        </p>
      )}
      {warnings.map((warning) => (
        <p key={warning}>
          <Icon name="warning" size={16} />
          <span>{warning}</span>
        </p>
      ))}
    </div>
  )
}

/**
 * Returns the interventions that drop or delay a message whose number refers to a different message in the twin than in
 * the open run.
 */
function useMismatchedInterventions({ interventions }: Run): readonly Intervention[] {
  const frontierUs = Math.min(openSide.useStore(frontierOf), twin.useStore(frontierOf))
  // The recordings are mutated in place, so the memo depends instead on the frontier, the time up to which both runs
  // have been simulated.
  return useMemo(
    () =>
      interventions.filter(
        (intervention) =>
          (intervention.kind === 'dropMessage' || intervention.kind === 'delayMessage') &&
          (intervention.at ?? 0) <= frontierUs &&
          fingerprintMessage(openSide, intervention.message) !== fingerprintMessage(twin, intervention.message),
      ),
    [interventions, frontierUs],
  )
}

const frontierOf = ({ frontier }: { readonly frontier: number }) => frontier

/** Identifies a message by its send time, endpoints and content. Returns null if its send event is not in memory. */
function fingerprintMessage({ recording }: Side, message: number): string | null {
  const { events, sendEventId } = recording()
  const event = eventAt(events, sendEventId(message))
  return event?.type === 'message.sent' ? JSON.stringify([event.t, event.from, event.to, event.message]) : null
}
