// What `why --json` prints and the library's `why` returns: the impact of a run's faults, then each of its violations.

import type { Pattern } from '../pattern-api/definePattern.ts'
import { resolveSettings } from '../pattern-api/settings.ts'
import type { Level, Status } from '../pattern-api/status.ts'
import { writeLink } from '../runs/links/link.ts'
import { reportViolations, type Violations } from '../runs/why/violationReport.ts'
import type { Run } from '../sim/run.ts'
import { US_PER_MS } from '../sim/time.ts'
import type { LocalizedText } from '../text/localizedText.ts'
import { joinSentences } from '../text/sentences.ts'
import { type Comparer, createComparer, type Readers } from './comparer.ts'
import { createCaptionReader, listConsequences } from './consequences.ts'
import { faultsUntil, healthyRunOf } from './faults.ts'
import { type ImpactKind, isOngoing } from './kind.ts'
import { findNextStep, type NextStep } from './nextStep.ts'
import { createObserver } from './observer.ts'
import { describeLatestAction, describePast } from './pastWording.ts'
import { haveSameMessages } from './sameMessages.ts'

export interface Why extends Violations {
  /** The version of this format. */
  readonly faultlineWhy: 1
  /** The status at the end of the run, which a setting can spoil as well as a fault. */
  readonly status: StatusReport
  /** Null for a run without faults. */
  readonly impact: ImpactReport | null
}

interface StatusReport {
  /** Null if neither the pattern's rules nor the requests decide it. */
  readonly level: Level | null
  readonly says: LocalizedText
}

/** What the faults have done by the end of the run. */
export interface ImpactReport {
  readonly kind: ImpactKind
  /** True if the run without faults ends `stopped` too, and has served no request. `kind` only tells what the faults add. */
  readonly alreadyDown: boolean
  /** The status at the end of the run. */
  readonly status: StatusReport
  /** Each change of level since the first fault. `at` is in ms. */
  readonly changes: readonly (StatusReport & { readonly at: number })[]
  /** The pattern's captions that the run without faults lacks, such as a failover, unless a violation's steps tell them. */
  readonly consequences: readonly { readonly at: number; readonly says: LocalizedText }[]
  /** From the second action on: the latest action, and the status now. */
  readonly latest: { readonly says: LocalizedText } | null
  /** The status at the end, what became of the requests, and what to try next. */
  readonly says: LocalizedText
  /** The step that the last sentence suggests, if one has been shown to work. */
  readonly next?: {
    readonly kind: NextStep['kind']
    /** The claim that is violated without the safeguard, or that the search violates. */
    readonly claim?: string
    /** Opens the run with the better setting, with the repair, or without the safeguard. */
    readonly link?: string
  }
}

/** What `run` prints too. */
export type Impact = Omit<ImpactReport, 'consequences'>

export async function createWhyReport(run: Run, pattern: Pattern): Promise<Why> {
  const readers = { run: createCaptionReader(run, pattern), healthy: createCaptionReader(run, pattern) }
  // Everything starts at once, because the library's time limit on a program only covers what happens before the first await.
  const own = faultsUntil(run, pattern, run.until).length === 0 ? reportStatus(run, pattern) : undefined
  const [impact, violations] = await Promise.all([
    reportImpact(run, pattern, findNextStep, readers),
    reportViolations(run, pattern),
  ])
  return {
    faultlineWhy: 1,
    status: own ?? impact?.status ?? reportStatus(run, pattern),
    impact: impact && { ...impact, consequences: reportConsequences(run, pattern, readers, violations) },
    ...violations,
  }
}

function reportConsequences(
  run: Run,
  pattern: Pattern,
  readers: Readers,
  { violations }: Violations,
): ImpactReport['consequences'] {
  const topology = pattern.topology(resolveSettings(pattern, run.variant, run.parameters), run.variant, run.seed)
  const steps = violations.flatMap((violation) => violation.steps)
  return listConsequences(readers.healthy, readers.run, topology)
    .map(({ t, says }) => ({ at: t / US_PER_MS, says }))
    .filter(({ at }) => !steps.some((step) => step.at === at && !step.note))
}

function reportStatus(run: Run, pattern: Pattern): StatusReport {
  const { history, t } = createObserver(run, pattern)(run, run.until)
  const { level, says } = history.statusAt(t) as Status
  return { level, says }
}

/** Returns the `impact` of `why`. Without `findStep`, it gives only what happened and why, which is much quicker. */
export async function reportImpact(
  run: Run,
  pattern: Pattern,
  findStep?: (comparer: Comparer, run: Run, t: number) => Promise<NextStep | null>,
  readers?: Readers,
): Promise<Impact | null> {
  if (faultsUntil(run, pattern, run.until).length === 0) return null
  const comparer = createComparer(run, pattern)
  const difference = comparer.compare(run, run.until, readers)
  if (!difference) return null
  // A system can be stopped for a while without any message finding out. Comparing the traces is slow, so it comes last.
  const isAsUsual = !isOngoing(difference.kind) && difference.run.requests.median === difference.healthy.requests.median
  const kind = isAsUsual && haveSameMessages(run, healthyRunOf(run, pattern), pattern) ? 'untouched' : difference.kind
  const { level, says } = difference.run.status
  const action = describeLatestAction(run, pattern, comparer.topology.nodes, difference.t)
  const step = await findStep?.(comparer, run, run.until)
  const next = step && {
    kind: step.kind,
    ...('claim' in step && { claim: step.claim }),
    ...('run' in step && { link: (await writeLink(step.run, pattern)).hash }),
  }
  const past = describePast(kind, difference)
  return {
    kind,
    alreadyDown: difference.isAlreadyDown,
    status: { level, says },
    changes: difference.run.levelChanges.map((change) => ({
      at: change.t / US_PER_MS,
      level: change.level,
      says: change.says,
    })),
    latest: action && { says: joinSentences([action, says]) },
    says: joinSentences([says, past.en !== '' && past, step?.says]),
    ...(next && { next }),
  }
}
