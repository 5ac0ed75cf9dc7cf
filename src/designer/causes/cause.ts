// Why an objective was missed. The same cause is told by the page's explanation and by the table of weak points.
import type { TraceEvent } from '../../sim/trace.ts'
import type { Account, AccountStep } from '../../sim/violation.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import type { FailureCount, Severity, SpentBudget, TimeSpent } from '../measurements/measurements.ts'
import type { Outcomes } from '../measurements/outcomes.ts'
import type { DesignTrace } from '../messages.ts'

export interface TracedViolation {
  /** It may go on after the violation, which then gets a fuller count. */
  readonly trace: Iterable<TraceEvent<DesignTrace>>
  readonly outcomes: Outcomes
  /** The `claim.violated` event, and the events that it cites. */
  readonly event: TraceEvent<DesignTrace>
  readonly evidence: readonly TraceEvent<DesignTrace>[]
  /** The windows that end by then are compared, to find the worst (µs). */
  readonly untilUs: number
}

/** Its texts mention components and nodes as `@id`. */
export interface Cause extends Account {
  readonly severity: Severity
  /** What follows `what`: the main cause alone, or all the measurements. */
  readonly main?: LocalizedText | undefined
  readonly details?: LocalizedText
  /** The calls that had tied up a component's workers, for a list of steps that does not end with `main`. */
  readonly holdUp?: AccountStep | undefined
  readonly bottleneck?: string | null
  readonly mainClient?: string | undefined
  readonly failover?: string | undefined
  readonly failures?: readonly FailureCount[]
  readonly time?: readonly TimeSpent[]
  readonly spentBudget?: SpentBudget | null
}
