// The statuses and the marks of a run, computed once as its trace streams past, since a recording keeps only part of a
// long trace. The status is sampled at each action and on a grid of virtual time. Times are in µs.

import type { Pattern } from '../../pattern-api/definePattern.ts'
import { isFaultIn } from '../../pattern-api/faultActions.ts'
import { resolveSettings } from '../../pattern-api/settings.ts'
import type { Status } from '../../pattern-api/status.ts'
import { startTime } from '../../sim/intervention.ts'
import { categoryOf } from '../../sim/interventionCategory.ts'
import { boundariesOf, firstVisibleDifference } from '../../sim/interventions/boundaries.ts'
import { partitionPoint } from '../../sim/replay/partitionPoint.ts'
import type { Recording } from '../../sim/replay/recording.ts'
import type { Run } from '../../sim/run.ts'
import { SortedMap } from '../../sim/sortedMap.ts'
import { US_PER_MS } from '../../sim/time.ts'
import type { TraceEvent } from '../../sim/trace.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { resolveMentions } from '../../text/mentions.ts'
import { followFaults } from './faultsInForce.ts'
import { createJudge, type Folded, type Judged } from './judge.ts'
import type { FirstFault } from './levelOfMarks.ts'
import { type Baseline, measureBaseline, NO_BASELINE } from './recentRequests.ts'
import { createRequestLog, type FullRequestLog } from './requestLog.ts'

export interface StatusChange extends Judged {
  readonly t: number
}

export interface StatusHistory {
  /** Oldest first. Their texts still mention nodes by id, so pass one through `resolve` to show it. */
  readonly changes: readonly StatusChange[]
  readonly requests: FullRequestLog
  /** The last instant that it covers, or -1. */
  readonly knownUntil: number
  /** Grows with each edit that changes what was known, so that a reader can tell when to drop what it has cached. */
  readonly editCount: number
  /**
   * The status at exactly `t`, or the sample before it if the recording no longer has those events, or if it may be
   * `toleranceUs` old. Null if `t` has not been simulated yet.
   */
  statusAt(t: number, toleranceUs?: number): Status | null
  resolve(status: Status): Status
}

export interface StatusHistoryWriter extends StatusHistory {
  /** Call it after each batch of events. `frontier` is the time up to which the run has been simulated. */
  extend(frontier: number): void
  /** Switches to a version of the run that differs only in its lines and its end. */
  edit(run: Run): void
}

const GRID_US = 100 * US_PER_MS
/** Long after an action, the grid widens to this share of the time since, which is less than a pixel of the bar. */
const GRID_SHARE = 1 / 1000
/** The events between two saved states. It divides `SEGMENT_SIZE`, where a recording restarts. */
const SAVE_INTERVAL = 2048

/** The state after the first `index` events, the last of which happened at `t`. */
interface Cursor extends Folded {
  readonly index: number
  readonly t: number
}

export function createStatusHistory(first: Run, pattern: Pattern, getRecording: () => Recording): StatusHistoryWriter {
  const settings = resolveSettings(pattern, first.variant, first.parameters)
  const topology = pattern.topology(settings, first.variant, first.seed)
  const ownRules = pattern.impact?.(settings, first.variant)
  // A learner's program need not follow the protocol that the rules describe.
  const rules = (first.program === undefined && ownRules) || null
  const { log, recordStart, recordEnd, rewind } = createRequestLog(ownRules)
  // A design's warnings name no parameter, and are only advice.
  const warning = pattern.warnings?.(settings, first.variant).find(({ parameters }) => parameters.length > 0)
  const judge = createJudge(pattern, topology, rules, log, warning?.text)
  const changes: StatusChange[] = []
  const saved: Cursor[] = [{ index: 0, t: -1, state: rules?.fold?.start, open: SortedMap.EMPTY }]
  let run = first
  let times = timesOf(first, pattern)
  let inForceAt = followFaults(first.interventions, topology)
  let baseline: Baseline | undefined
  /** How far the trace has been read for the history, and where `statusAt` last stopped, so that playback continues from there. */
  let head = saved[0] as Cursor
  let lastRead = head
  /** Several parts of the page ask for the same instant. */
  let latest: { readonly t: number; readonly status: Status } | undefined
  /** The next instant mostly has the same sentence. */
  let named: { readonly unresolved: string; readonly says: LocalizedText } | undefined
  let nextSample = 0
  let knownUntil = -1
  let editCount = 0

  /** Folds the events up to index `end`. Only the head writes the log and saves states. */
  function advance(from: Cursor, end: number, isHead: boolean): Cursor {
    const { events } = getRecording()
    let { t, state, open } = from
    for (let index = from.index; index < end; index++) {
      const event = events.at(index) as TraceEvent
      t = event.t
      state = rules?.fold?.next(state, event, index)
      if (event.type === 'operation.invoked') {
        const { id, client, operation } = event
        const request = { id, client, operation, invoked: t }
        open = open.set(id, request)
        if (isHead) recordStart(request)
      } else if (event.type === 'operation.completed') {
        const request = open.get(event.id)
        if (isHead && request) recordEnd({ ...request, completed: event })
        open = open.delete(event.id)
      }
      if (isHead && index + 1 === saved.length * SAVE_INTERVAL) saved.push({ index: index + 1, t, state, open })
    }
    return { index: end, t, state, open }
  }

  const changeBefore = (t: number) =>
    changes[partitionPoint(changes.length, (index) => (changes[index] as StatusChange).t >= t) - 1]

  /** Returns how requests went before the first fault, without those that waited for the system to start. */
  function baselineAt(t: number): Baseline {
    if (t < times.firstFault) return NO_BASELINE
    const started = () => changes.find(({ level, t }) => level === 'working' && t < times.firstFault)?.t ?? 0
    baseline ??= measureBaseline(log, started(), times.firstFault)
    return baseline
  }

  function firstFaultAt(t: number): FirstFault | undefined {
    if (t < times.firstFault || t >= times.actionAfterFault) return undefined
    const at = times.firstFault
    const isOwnStop = (change: StatusChange) => change.level === 'stopped' && !change.isEarlierStop
    const hasStoppedSystem = () => changes.some((change) => change.t >= at && change.t < t && isOwnStop(change))
    return { at, levelBefore: changeBefore(at)?.level, hasStoppedSystem }
  }

  const judgeAt = (t: number, folded: Folded) =>
    judge({
      t,
      snapshot: getRecording().snapshotAt(t),
      folded,
      inForce: inForceAt(t),
      since: latestOf(times.changes, t),
      baseline: baselineAt(t),
      firstFault: firstFaultAt(t),
      previous: changeBefore(t),
    })

  function sample(t: number): void {
    head = advance(head, getRecording().countAt(t), true)
    const status = judgeAt(t, head)
    const last = changes.at(-1)
    if (last?.says.en !== status.says.en || last.level !== status.level) changes.push({ ...status, t })
  }

  function sampleAfter(t: number): number {
    const { actions } = times
    const next = countUpTo(actions, t)
    const step = GRID_US * Math.ceil(Math.max(1, ((t - (actions[next - 1] ?? 0)) * GRID_SHARE) / GRID_US))
    return Math.min(Math.floor(t / GRID_US) * GRID_US + step, actions[next] ?? Number.POSITIVE_INFINITY)
  }

  function extend(frontier: number): void {
    const recording = getRecording()
    const { events } = recording
    // While an earlier part of the run is being simulated again, the buffer ends before the frontier.
    const end = recording.isBuffered(frontier) ? frontier : (events.at(events.length - 1)?.t ?? 0) - 1
    const isHeadBuffered = events.start <= head.index && head.index <= events.length
    if (end <= knownUntil || !isHeadBuffered) return
    for (; nextSample <= end; nextSample = sampleAfter(nextSample)) sample(nextSample)
    head = advance(head, recording.countAt(end), true)
    knownUntil = end
  }

  function edit(edited: Run): void {
    const t = Math.min(firstVisibleDifference(run.interventions, edited.interventions), edited.until + 1)
    run = edited
    times = timesOf(edited, pattern)
    inForceAt = followFaults(edited.interventions, topology)
    baseline = latest = undefined
    nextSample = Math.min(nextSample, t)
    if (t > knownUntil) return
    changes.length = partitionPoint(changes.length, (index) => (changes[index] as StatusChange).t >= t)
    saved.length = saved.findLastIndex((cursor) => cursor.t < t) + 1
    rewind(t)
    head = lastRead = saved.at(-1) as Cursor
    knownUntil = t - 1
    editCount += 1
  }

  function statusAt(t: number, toleranceUs = 0): Status | null {
    if (t >= knownUntil + 1) return null
    if (t === latest?.t) return latest.status
    const recording = getRecording()
    const count = recording.countAt(t)
    const nearest = saved[Math.floor(count / SAVE_INTERVAL)]
    if (toleranceUs >= GRID_US || !recording.isBuffered(t) || !nearest) {
      const change = changeBefore(Math.floor(t) + 1)
      return change ? resolve(change) : null
    }
    lastRead = advance(nearest.index < lastRead.index && lastRead.index <= count ? lastRead : nearest, count, false)
    latest = { t, status: resolve(judgeAt(t, lastRead)) }
    return latest.status
  }

  function resolve(status: Status): Status {
    const unresolved = status.says.en
    if (named?.unresolved !== unresolved) named = { unresolved, says: resolveMentions(status.says, topology) }
    return { ...status, says: named.says }
  }

  return {
    changes,
    requests: log,
    get knownUntil() {
      return knownUntil
    },
    get editCount() {
      return editCount
    },
    statusAt,
    resolve,
    extend,
    edit,
  }
}

function timesOf({ interventions }: Run, pattern: Pattern) {
  const boundaries = boundariesOf(interventions)
  const firstFault = Math.min(...interventions.filter((line) => isFaultIn(pattern, line)).map(startTime))
  const byOperator = interventions.filter((line) => categoryOf(line) === 'action' && !isFaultIn(pattern, line))
  return {
    /** When any line begins or ends, and when one that is not a request does. */
    actions: boundaries.map(({ at }) => at),
    changes: boundaries.filter(({ intervention }) => categoryOf(intervention) !== 'request').map(({ at }) => at),
    firstFault,
    actionAfterFault: Math.min(...byOperator.map(startTime).filter((at) => at >= firstFault)),
  }
}

const countUpTo = (times: readonly number[], t: number) =>
  partitionPoint(times.length, (index) => (times[index] as number) > t)

const latestOf = (times: readonly number[], t: number) => times[countUpTo(times, t) - 1] ?? 0
