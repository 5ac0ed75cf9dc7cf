// The table that `findWeakPoints` returns, and that `weak-points --json` prints. Times are in ms of virtual time.
import type { FaultKind, SystemFaultKind, Zone } from '../designer/design.ts'
import type { DesignWarning } from '../designer/document/warnings.ts'
import type { FailureCount, Severity, SpentBudget, TimeSpent } from '../designer/measurements/measurements.ts'
import type { DesignDocument } from '../sim/run.ts'
import type { LimitName } from '../sim/trace.ts'
import type { LocalizedText } from '../text/localizedText.ts'

/** `untested` means that the run neither violated the objective nor put it to the test. */
export type ObjectiveVerdict = 'held' | 'violated' | 'untested'

export interface WeakPoints {
  /** The version of this format. */
  readonly faultlineWeakPoints: 1
  readonly seed: number
  /** Sums up the run without faults, and the faults that the design must survive. */
  readonly verdict: ObjectiveVerdict
  readonly objectives: readonly { readonly id: string; readonly title: LocalizedText }[]
  /** Names the worst of the faults that it must survive and does not. Null if there is none, or if the design fails in normal operation. */
  readonly summary: LocalizedText | null
  /** The largest `partialWrites` and `droppedMessages`, without faults or under one that it must survive. They change no verdict. */
  readonly unfinishedWork: LocalizedText | null
  /** The worst `pileUp` and `heldWorkers` of those runs. They change no verdict either. */
  readonly wouldNotLast: LocalizedText | null
  readonly withoutFaults: Case
  /** Each kind of fault on each component, in the order of the design. */
  readonly faults: readonly FaultCase[]
  /** The same faults on the first standby of each database that has a `failover` or a `lagMs`. */
  readonly standbys: readonly FaultCase[]
  /** A rolling restart, if there is a service or a worker, and the loss of each zone in which something runs. */
  readonly system: readonly SystemCase[]
  /** When the faults end. A design that is slow to react gets longer ones. */
  readonly faultsEndAt: number
  readonly headroom: Headroom & { readonly link: string }
  /** The rates, capacities and timeouts on which the results rest. */
  readonly assumptions: readonly LocalizedText[]
  /** What is probably a mistake in the design, such as a component that no request reaches. */
  readonly warnings: readonly DesignWarning[]
}

export interface Headroom {
  /** The largest multiple of its traffic that the design held, of those tried. 0 if it fails in normal operation. */
  readonly factor: number
  /** True if the search stopped at its bound, so the design may hold more. */
  readonly isAtBound: boolean
  /** The component that gives way first beyond that. */
  readonly bottleneck: string | null
  /** Whether it comes back after a spike of `spikeFactor`, with its queues drained and no message dropped. Null if a simulation limit stopped that run. */
  readonly recovers: boolean | null
  readonly spikeFactor: number
  readonly text: LocalizedText
}

/** One run of the design. */
export interface Case {
  /** By objective id. The run without faults leaves out `recovery` objectives, which need a fault. */
  readonly verdicts: Readonly<Record<string, ObjectiveVerdict>>
  readonly violations: readonly ObjectiveViolation[]
  /** The share of requests that succeeded in time, in the worst window. */
  readonly successPercent: number
  /** Of the route that suffers most. Null without a fault, or if every route meets its objective while the fault lasts. */
  readonly outage: (Outage & { readonly text: LocalizedText }) | null
  /** The worst route that misses its objective although it never uses the faulty component. */
  readonly bystander: (Outage & { readonly text: LocalizedText }) | null
  /** Two warnings, which change no verdict. */
  readonly partialWrites: PartialWrites | null
  readonly droppedMessages: DroppedMessages | null
  /** Two more, for a run that misses no objective but would not last. */
  readonly pileUp: PileUp | null
  readonly heldWorkers: HeldWorkers | null
  /** What already goes wrong without the fault, and gets no worse: the ids of objectives, and the names of those warnings. */
  readonly sameWithoutFault: readonly string[]
  /** If an objective had too few requests to be tested, says what rate would test it. For `fresh-reads`, says why the caches leave it untested. */
  readonly tooFewRequests: readonly LocalizedText[]
  /** If a design that fails over or scales meets its objectives again while the fault lasts: how long that took. */
  readonly outageMs: number | null
  /** False if the system is still down long after the fault. Null if a simulation limit stopped the run before that. */
  readonly recovers: boolean | null
  /** Says that the system stays down, and which of the model's assumptions that depends on. */
  readonly collapse: LocalizedText | null
  /** The remedies that worked, from the list of those that were `tried`. */
  readonly remedies: readonly Remedy[]
  /** Changes that fix no objective, but halve the losses, let the system recover, or end the outage. */
  readonly mitigations: readonly Remedy[]
  readonly tried: readonly string[]
  /** Why a violation has no remedy, and what to try instead, if that is known. */
  readonly obstacle: LocalizedText | null
  /** The simulation limit that stopped the run early, if any. */
  readonly limit: LimitName | null
  readonly link: string
}

/** What a fault does to one route. */
export interface Outage {
  readonly client: string
  readonly route: string
  /** Its requests that started during the fault, and those that failed or were late. One that the end of the fault saved is left out. */
  readonly requests: number
  readonly missed: number
  /** Its success while the outage lasted. Null if there were too few requests or misses to tell. */
  readonly successPercent: number | null
  /** How long the outage lasted, to the second, if it clearly ended while the fault went on. */
  readonly endedAfterMs: number | null
  /** Set if the design has other routes, and at least 99% of all the requests are missed. */
  readonly isTotal?: true
  /** Otherwise, the same figures for all the routes together, if another is not mostly served either. A cell then shows these. */
  readonly allRoutes?: OutageFigures
  /** Set if the run ended before all these requests had an outcome. */
  readonly isLowerBound?: true
  /** For a `bystander`, the faulty component. */
  readonly neverUses?: string
}

export type OutageFigures = Pick<Outage, 'requests' | 'missed' | 'successPercent' | 'endedAfterMs'>

/** The messages that these `queues` accepted, and that no worker processed. */
export interface DroppedMessages {
  readonly deadLetters: number
  /** Those from before the end of the fault that were still waiting when the run ended, long after it. */
  readonly stuck: number
  readonly queues: readonly string[]
  /** True if more messages could still become dead letters. */
  readonly isLowerBound: boolean
  readonly text: LocalizedText
}

/** The requests that failed after one of the `providers` had applied their write, and that lack a write in one of `missing`. */
export interface PartialWrites {
  readonly requests: number
  readonly providers: readonly string[]
  readonly missing: readonly string[]
  /** True if the run ended before all the requests of the fault were over. */
  readonly isLowerBound: boolean
  /** Also says how to prevent it. */
  readonly text: LocalizedText
}

/** Work that piles up if the fault is kept for two minutes, and what comes of it. */
export interface PileUp {
  /** The one in which messages or calls wait. Null if only the clients' open requests show the growth. */
  readonly component: string | null
  /** The first objective to be missed, and the shortest fault that missed it, of those run. Null if none is missed. */
  readonly objective: string | null
  readonly missedAfterMs: number | null
  readonly clause: LocalizedText
  /** Also gives the cause of the miss. */
  readonly text: LocalizedText
  /** The run that misses the objective. */
  readonly link: string | null
}

/** What is still waiting for lost calls when the run ends, after the repair. */
export interface HeldWorkers {
  /** By connection. `connections` are the places in its bulkhead, and `total` covers all the caller's replicas. */
  readonly calls: readonly {
    readonly from: string
    readonly to: string
    readonly resource: 'workers' | 'connections'
    readonly held: number
    readonly total: number
  }[]
  readonly clause: LocalizedText
  /** Also says how to prevent it. */
  readonly text: LocalizedText
}

export interface FaultCase extends Case {
  readonly component: string
  readonly isStandby: boolean
  readonly fault: FaultKind
  /** The fault, as lines that `--do` accepts. */
  readonly interventions: readonly string[]
  readonly mustSurvive: boolean
}

export interface SystemCase extends Omit<FaultCase, 'component' | 'isStandby' | 'fault'> {
  readonly fault: SystemFaultKind
  readonly zone: Zone | null
  readonly title: LocalizedText
}

export interface ObjectiveViolation {
  readonly objective: string
  readonly at: number
  readonly severity: Severity
  /** False if the objective is also missed without the fault. */
  readonly needsFault: boolean
  /** What the fault does to the worst route that this objective counts. Only set if the case's `outage` is about another. */
  readonly outage?: Outage & { readonly text: LocalizedText }
  readonly cause: ViolationCause
}

export interface ViolationCause {
  readonly text: LocalizedText
  /** What went wrong and its main cause, in about two short sentences. */
  readonly summary: LocalizedText
  /** How it happened, as in the explanation of any violation. */
  readonly steps: readonly { readonly at: number; readonly says: LocalizedText; readonly note?: LocalizedText }[]
  /** The component that ran out of workers, if one did. Of a chain of them, it is the last. */
  readonly bottleneck: string | null
  /** Of several clients, the one whose requests took most of the bottleneck's time. */
  readonly mainClient: string | null
  /** The database whose failover stopped most of the requests. */
  readonly failover: string | null
  /** The most frequent errors, and the longest waits, of the requests that failed or were late. */
  readonly failures: readonly FailureCount[]
  /** For a backlog, this is the late message's job, if it was too long by itself. */
  readonly time: readonly TimeSpent[]
  readonly spentBudget: SpentBudget | null
}

export interface Remedy {
  readonly id: string
  /** States every change that it makes. `changes` has the same sentences, one by one. */
  readonly text: LocalizedText
  readonly changes: readonly LocalizedText[]
  /** What it gained and what it cost, under the fault. */
  readonly effect: LocalizedText
  readonly successPercent: number
  /** The routes on which clearly fewer requests fail or are late. */
  readonly routes: readonly Pick<Outage, 'client' | 'route'>[]
  /** The violated objectives that hold with this remedy. It breaks no other, with or without the fault. */
  readonly fixes: readonly string[]
  /** Those, and the violated objectives that it only brings closer. */
  readonly helps: readonly string[]
  /** Set if it only buys time. */
  readonly pileUp: PileUp | null
  /** The design with the remedy, and the link to its run under the same fault. */
  readonly design: DesignDocument
  readonly link: string
}

export function faultCasesOf({
  faults,
  standbys,
  system,
}: Pick<WeakPoints, 'faults' | 'standbys' | 'system'>): (FaultCase | SystemCase)[] {
  return [...faults, ...standbys, ...system]
}

/** Returns the ids of the objectives that have this verdict. */
export function idsWith(verdict: ObjectiveVerdict, { verdicts }: Pick<Case, 'verdicts'>): string[] {
  return Object.keys(verdicts).filter((id) => verdicts[id] === verdict)
}

/** Leaves out those that are no worse than without the fault. */
export function causedViolations({
  violations,
  sameWithoutFault,
}: Pick<Case, 'violations' | 'sameWithoutFault'>): ObjectiveViolation[] {
  return violations.filter(({ objective }) => !sameWithoutFault.includes(objective))
}

/** Leaves out those that the run without faults already misses. */
export function untestedIds(tried: Pick<Case, 'verdicts' | 'sameWithoutFault'>): string[] {
  return idsWith('untested', tried).filter((id) => !tried.sameWithoutFault.includes(id))
}

/** The cases that decide the verdict: the run without faults, and the faults that the design must survive. */
export function requiredCasesOf(result: Pick<WeakPoints, 'withoutFaults' | 'faults' | 'standbys' | 'system'>): Case[] {
  return [result.withoutFaults, ...faultCasesOf(result).filter(({ mustSurvive }) => mustSurvive)]
}

/** The verdict of a whole table. An objective that no case has judged is untested, as is a recovery without any fault. */
export function tableVerdict(objectiveCount: number, cases: readonly Pick<Case, 'verdicts'>[]): ObjectiveVerdict {
  const verdict = worstVerdict(cases)
  const judged = new Set(cases.flatMap(({ verdicts }) => Object.keys(verdicts)))
  return verdict === 'held' && judged.size < objectiveCount ? 'untested' : verdict
}

/** A design without objectives is untested. */
export function worstVerdict(cases: readonly Pick<Case, 'verdicts'>[]): ObjectiveVerdict {
  const verdicts = cases.flatMap((tried) => Object.values(tried.verdicts))
  if (verdicts.includes('violated')) return 'violated'
  return verdicts.includes('untested') || verdicts.length === 0 ? 'untested' : 'held'
}
