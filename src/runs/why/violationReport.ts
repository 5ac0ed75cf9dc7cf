// The explanations of all the violations in a run, as `why --json` prints them and the library's `why` returns them.
import type { Pattern } from '../../pattern-api/definePattern.ts'
import { isFaultIn } from '../../pattern-api/faultActions.ts'
import { resolveSettings } from '../../pattern-api/settings.ts'
import type { Claim } from '../../sim/claim.ts'
import { printIntervention } from '../../sim/interventions/syntax/print.ts'
import type { Run, Settings } from '../../sim/run.ts'
import { createSimulation } from '../../sim/simulation.ts'
import { US_PER_MS } from '../../sim/time.ts'
import type { LimitReached } from '../../sim/trace.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { writeLink } from '../links/link.ts'
import { fullTrace } from '../report/fullTrace.ts'
import { accountIn } from './account.ts'
import { explain, testViolation } from './explanation.ts'

export interface Violations {
  /** In order of time. */
  readonly violations: readonly ViolationReport[]
  /** The limit that stopped the run early, or null. */
  readonly limit: LimitReached | null
}

/** Times are in ms of virtual time. */
export interface ViolationReport {
  readonly claim: string
  readonly at: number
  readonly what: LocalizedText
  readonly steps: readonly { readonly at: number; readonly says: LocalizedText; readonly note?: LocalizedText }[]
  /**
   * The lines of as few faults as make this same violation, without those that only shift its timing. A crash is followed
   * by its restart if the node takes part in the steps again.
   */
  readonly neededFaults: readonly string[]
  /** Says that no fault was needed, that some only shift the timing or the details, or that the faults could not be tested. */
  readonly faultsNote: LocalizedText | null
  readonly remedies: readonly {
    readonly text: LocalizedText
    /** What the change gained in the tested run. */
    readonly gain: LocalizedText
    readonly cost: LocalizedText
    /** Sentences that say what `guaranteed`, `stillViolatedAt` and `violates` mean for this change. */
    readonly caveats: readonly LocalizedText[]
    readonly variant?: string
    readonly parameters?: Settings
    /** True if the change guarantees the claim under all the faults of this run. */
    readonly guaranteed: boolean
    /** When the run's other faults violate the claim despite the change, or null if they do not. */
    readonly stillViolatedAt: number | null
    /** The ids of the claims that the change violates instead. */
    readonly violates: readonly string[]
    /** Opens the run beside the same run with the change. */
    readonly link: string
  }[]
  /** Says why nothing prevents the violation, or that some remedies were not tested. */
  readonly remediesNote: LocalizedText | null
}

const BATCH_SIZE = 4096

export async function reportViolations(run: Run, pattern: Pattern): Promise<Violations> {
  const simulation = createSimulation(run, pattern, resolveSettings(pattern, run.variant, run.parameters))
  while (!simulation.advance(run.until, BATCH_SIZE).done) simulation.discardTrace()
  const last = simulation.trace.at(-1)
  const violated = pattern.claims.flatMap((claim) => {
    const at = simulation.verdicts().find(({ id }) => id === claim.id)?.at
    return at === undefined ? [] : [{ claim, at }]
  })
  const reports = violated.sort((a, b) => a.at - b.at).map(({ claim, at }) => reportViolation(run, pattern, claim, at))
  return { violations: await Promise.all(reports), limit: last?.type === 'limit' ? last : null }
}

/** `at` is the time of the violation (µs). */
export async function reportViolation(run: Run, pattern: Pattern, claim: Claim, at: number): Promise<ViolationReport> {
  const account = accountIn(run, pattern, fullTrace(run, pattern), claim)
  const explanation = explain(run, pattern, account, testViolation(run, pattern, claim, at))
  const remedies = explanation.remedies.map(async ({ comparison, stillViolatedAt, ...remedy }) => ({
    ...remedy,
    stillViolatedAt: stillViolatedAt === null ? null : stillViolatedAt / US_PER_MS,
    ...(comparison.variant !== undefined && { variant: comparison.variant }),
    ...(Object.keys(comparison.parameters).length > 0 && { parameters: comparison.parameters }),
    link: (await writeLink(run, pattern, { comparison, atUs: at })).hash,
  }))
  return {
    claim: claim.id,
    at: at / US_PER_MS,
    what: explanation.what,
    steps: explanation.steps.map(({ at: t, says, note }) => ({ at: t / US_PER_MS, says, ...(note && { note }) })),
    neededFaults: explanation.faults.flatMap(({ fault, restart }) =>
      fault && isFaultIn(pattern, fault)
        ? (restart ? [fault, restart] : [fault]).map((line) => printIntervention(line))
        : [],
    ),
    faultsNote: explanation.faultsNote,
    remedies: await Promise.all(remedies),
    remediesNote: explanation.remediesNote,
  }
}
