// The explanation of a violation: what went wrong, how it happened, and what prevents it. The claim gives the account,
// and the rest is found by simulating variations of the run. Nothing is called a cause or a remedy unless a run showed it.
import type { Pattern } from '../../pattern-api/definePattern.ts'
import { resolveSettings } from '../../pattern-api/settings.ts'
import type { Claim } from '../../sim/claim.ts'
import { type Intervention, startTime } from '../../sim/intervention.ts'
import { describeFault } from '../../sim/interventions/wording/describeFault.ts'
import type { Run } from '../../sim/run.ts'
import type { Account } from '../../sim/violation.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { resolveMentions } from '../../text/mentions.ts'
import { findNeededFaults, type NeededFault } from './neededFaults.ts'
import { createReplayer } from './replay.ts'
import { type TestedRemedy, testRemedies } from './testRemedies.ts'
import {
  ACTIONS_ARE_ENOUGH,
  DECISIVE_FAULT,
  describeMessageFault,
  describeNoRemedy,
  FAULTS_NOT_TESTED,
  NO_FAULT_NEEDED,
  REMEDIES_NOT_TESTED,
} from './texts.ts'

const STEPS_MAX = 6

/** What the variations of the run have shown. It is plain data, so a worker can send it to the page. */
export interface Findings {
  /** Null if the budget ran out. */
  readonly neededFaults: readonly NeededFault[] | null
  /** Null for a learner's program, which its author must fix, and for a design, whose weak points have the remedies. */
  readonly remedies: readonly TestedRemedy[] | null
  readonly areAllRemediesTested: boolean
}

export const hasRemedies = ({ program, design }: Run): boolean => program === undefined && !design

/** Takes up to a few seconds, so the page calls it in a worker. `at` is the time of the violation (µs). */
export function testViolation(run: Run, pattern: Pattern, claim: Claim, at: number, eventsMax?: number): Findings {
  const neededFaults = findNeededFaults(run, pattern, claim, at, createReplayer(pattern, claim.id, eventsMax))
  const replayer = createReplayer(pattern, claim.id, eventsMax)
  const remedies = hasRemedies(run) ? testRemedies(run, pattern, claim, replayer) : null
  return { neededFaults, remedies, areAllRemediesTested: replayer.isComplete() }
}

export interface Step {
  /** In µs. */
  readonly at: number
  readonly says: LocalizedText
  /** Set if the step is a needed fault. `note` says that the run without it has no violation, if that is so. */
  readonly fault?: Intervention
  readonly note?: LocalizedText
}

export interface Explanation extends Pick<Account, 'what' | 'marks' | 'diagram'> {
  readonly steps: readonly Step[]
  /** Every needed fault, including those for which `steps` has no room. */
  readonly faults: readonly Step[]
  /** Says that no fault was needed, or that this was not tested. */
  readonly faultsNote: LocalizedText | null
  readonly remedies: readonly TestedRemedy[]
  /** Says why nothing prevents the violation, or that not everything was tested. */
  readonly remediesNote: LocalizedText | null
}

/** Until the `findings` arrive, the explanation has only the account. */
export function explain(run: Run, pattern: Pattern, claim: Claim, account: Account, findings?: Findings): Explanation {
  const { what, marks, diagram } = account
  const topology = pattern.topology(resolveSettings(pattern, run.variant, run.parameters), run.variant, run.seed)
  const faults = (findings?.neededFaults ?? []).map(({ fault, isDecisive, sent }) => ({
    at: Math.max(startTime(fault), sent?.t ?? 0),
    says: resolveMentions(sent ? describeMessageFault(fault, sent, pattern) : describeFault(fault), topology),
    fault,
    ...(isDecisive && { note: DECISIVE_FAULT }),
  }))
  const events = account.steps.map(({ event, says }) => ({ at: event.t, says }))
  return {
    what,
    marks,
    diagram,
    steps: [...faults.slice(events.length - STEPS_MAX), ...events].sort((a, b) => a.at - b.at),
    faults,
    faultsNote: findings ? noteOnFaults(findings, run) : null,
    remedies: findings?.remedies ?? [],
    remediesNote: findings ? noteOnRemedies(findings, claim, account) : null,
  }
}

function noteOnFaults({ neededFaults }: Findings, { interventions }: Run): LocalizedText | null {
  if (!neededFaults) return FAULTS_NOT_TESTED
  if (neededFaults.length > 0) return null
  return interventions.some(({ kind }) => kind === 'do') ? ACTIONS_ARE_ENOUGH : NO_FAULT_NEEDED
}

function noteOnRemedies({ remedies, areAllRemediesTested }: Findings, claim: Claim, { limit }: Account) {
  if (!areAllRemediesTested) return REMEDIES_NOT_TESTED
  return remedies?.length === 0 ? describeNoRemedy(claim, limit) : null
}
