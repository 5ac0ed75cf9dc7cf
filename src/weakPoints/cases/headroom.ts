// How much more traffic a design holds, and whether it recovers from more than that.
import { nameComponents } from '../../designer/causes/componentNames.ts'
import type { Design, Objective } from '../../designer/design.ts'
import { OBJECTIVES_MAX, RATE_MAX } from '../../designer/document/limits.ts'
import { findOverloads, type Overload } from '../../designer/document/overloads.ts'
import { successTargetsOf } from '../../designer/measurements/recentSuccess.ts'
import { objectivesById } from '../../designer/objectives/claimsOf.ts'
import { isOutlasted } from '../../designer/objectives/freshness.ts'
import { WINDOW_US } from '../../designer/objectives/successWindows.ts'
import { joinSentences } from '../../text/sentences.ts'
import { hasRecovered, RECOVERED_PERCENT, RECOVERY_WATCH_US } from '../damage/figures.ts'
import { fullPools } from '../damage/violations.ts'
import { describeHeadroom, describeSpike } from '../report/tableTexts.ts'
import { consumedQueues } from '../warnings/droppedMessages.ts'
import { overloadedWorkers } from '../warnings/growingBacklogs.ts'
import { type Headroom, idsWith } from '../weakPoints.ts'
import { FAULT_TO_US, spikeEndUs, spikeOf } from './faults.ts'
import { judgeCase } from './judgeCase.ts'
import type { DesignJob, DesignJobResult } from './judgeDesign.ts'
import type { DesignRun, Table } from './table.ts'

const FACTORS = [1.25, 1.5, 2, 2.5, 3, 4, 5, 6, 8, 10, 15, 20, 30, 40]
/** The spike is this many times the headroom, and at least `SPIKE_MIN` times the normal traffic. */
const SPIKE_RATIO = 1.5
const SPIKE_MIN = 3

/** The multiples of its traffic that are tried on a design. They stop at twice the rate that a design may have. */
function factorsOf({ components }: Design): number[] {
  const rate = components.reduce((sum, one) => sum + (one.kind === 'client' ? one.rate : 0), 0)
  return FACTORS.filter((factor) => factor * rate <= 2 * RATE_MAX)
}

/** A binary search of increasing factors. Returns 1 if none passes. */
async function largestFactor(
  factors: readonly number[],
  passes: (factor: number) => Promise<boolean>,
): Promise<number> {
  const start = Math.floor(factors.length / 2)
  const factor = factors[start]
  if (factor === undefined) return 1
  if (await passes(factor)) return Math.max(factor, await largestFactor(factors.slice(start + 1), passes))
  return largestFactor(factors.slice(0, start), passes)
}

export interface TestedHeadroom extends Headroom {
  /** The run of the spike. */
  readonly run: DesignRun
}

export async function findHeadroom(table: Table): Promise<TestedHeadroom> {
  const { design } = table
  const normal = await judgeCase(table, null)
  const factors = factorsOf(design)
  const isSound = normal.violations.length === 0 && overloadedWorkers(design).length === 0
  const factor = isSound ? await largestFactor(factors, (tried) => holds(table, tried)) : 0
  const next = isSound ? factors.find((larger) => larger > factor) : 1
  const spikeFactor = Math.max(SPIKE_MIN, Math.ceil(SPIKE_RATIO * factor))
  const [beyond, spike] = await Promise.all([
    isSound && next !== undefined ? tryTraffic(table, next) : normal,
    trySpike(table, design, spikeFactor, followMessages(design)),
  ])
  const cause = beyond.violations.toSorted((a, b) => a.at - b.at)[0]?.cause
  const [overload] = next === undefined ? [] : overloadsAt(design, next)
  // Workers also run out when they wait for a pool, which is then the real limit.
  const [pool] = cause ? fullPools(design, cause) : []
  const full = pool ? undefined : (cause?.bottleneck ?? overload?.id)
  const failure = pool ?? cause?.failures[0]
  const headroom = {
    factor,
    isAtBound: next === undefined,
    bottleneck: full ?? failure?.at ?? cause?.time[0]?.at ?? null,
    recovers: spike.recovers && !spike.droppedMessages,
    spikeFactor,
  }
  const text = joinSentences([
    describeHeadroom(design, headroom, full !== undefined, failure),
    factor > 0 && describeSpike(design, spikeFactor, spike),
  ])
  return { ...headroom, text: nameComponents(text, design), run: spike.run }
}

/** True if the design meets its objectives under this multiple of its traffic, and every component has the capacity for it. */
async function holds(table: Table, factor: number): Promise<boolean> {
  if (overloadsAt(table.design, factor).length > 0) return false
  const [normal, result] = await Promise.all([judgeCase(table, null), tryTraffic(table, factor)])
  // With too few requests to test an objective, only the figure shows a failure.
  const isTested = idsWith('untested', result).length === 0
  return result.isComplete && (isTested || result.successPercent >= (RECOVERED_PERCENT * normal.successPercent) / 100)
}

/** A design without a `success` objective gets one for this run: to serve nearly as many requests as it normally does. */
async function tryTraffic(table: Table, factor: number): Promise<DesignJobResult> {
  const { design } = table
  const percent = Math.floor((RECOVERED_PERCENT * (await judgeCase(table, null)).successPercent) / 100)
  // More traffic is not an outage to sit out, nor to blame for a stale read that was bound to come.
  const own = design.objectives
    .filter((objective) => objective.kind !== 'recovery' && !isOutlasted(design, objective))
    .map((objective) => (objective.kind === 'success' ? { ...objective, maxOutageMs: undefined } : objective))
    .filter(
      (objective, index, all) =>
        all.findIndex((other) => JSON.stringify(other) === JSON.stringify(objective)) === index,
    )
  const implied = successTargetsOf(design).map(({ withinMs }): Objective => ({ kind: 'success', percent, withinMs }))
  const objectives = own.some(({ kind }) => kind === 'success') ? own : [...implied, ...own].slice(0, OBJECTIVES_MAX)
  const judged = { ...design, objectives }
  return table.simulate({
    run: { ...table.runOf(judged, null), interventions: [spikeOf(factor, FAULT_TO_US)], until: FAULT_TO_US },
    stopAtAny: [...objectivesById(judged).keys()],
    findsCauses: true,
  })
}

interface Spike extends Pick<TestedHeadroom, 'recovers' | 'run'>, DesignJobResult {}

type Aftermath = Pick<DesignJob, 'judges' | 'drains'>

const MESSAGE_KINDS: readonly Objective['kind'][] = ['backlog', 'no-lost-message', 'no-duplicate-write']

/** A spike is meant to fail some requests, but a queue is there to absorb it. So its messages are judged to the end. */
function followMessages(design: Design): Aftermath {
  if (consumedQueues(design).length === 0) return {}
  const judges = [...objectivesById(design)].flatMap(([id, { kind }]) => (MESSAGE_KINDS.includes(kind) ? id : []))
  return { judges, drains: true }
}

export async function trySpike(table: Table, design: Design, factor: number, aftermath?: Aftermath): Promise<Spike> {
  const toUs = spikeEndUs(table.design)
  const run = { ...table.runOf(design, null), interventions: [spikeOf(factor, toUs)], until: toUs + WINDOW_US }
  const [normal, result] = await Promise.all([
    judgeCase(table, null),
    table.simulate({ run, judges: [], ...aftermath }),
  ])
  const recovers = result.isComplete ? hasRecovered(result, normal) : null
  return {
    ...result,
    recovers,
    run: { ...run, until: Math.max(toUs + RECOVERY_WATCH_US, aftermath?.drains ? result.until : 0) },
  }
}

/** A short run hides a slight overload. A queue also grows without end at exactly full load, hence the extra 1%. */
function overloadsAt(design: Design, factor: number): Overload[] {
  const components = design.components.map((one) =>
    one.kind === 'client' ? { ...one, rate: one.rate * factor * 1.01 } : one,
  )
  return findOverloads({ ...design, components })
}
