// Compares the monitor's list of dead servers with the heartbeats that it has received. Deadlines come from the
// settings, and never from what the monitor shows.

import type { HeartbeatSettings } from '../../patterns/heartbeat/parameters.ts'
import { CHECK_INTERVAL_MS } from '../../patterns/heartbeat/protocol/detector.ts'
import { type Deadline, HELD, type Monitor, NOT_EXERCISED, violatedBy, withDeadline } from '../../sim/claim.ts'
import { US_PER_MS } from '../../sim/time.ts'
import type { TraceEvent, TraceTypes } from '../../sim/trace.ts'
import { dueAfter, TOLERANCE_US } from '../common/ruleMonitor.ts'
import {
  declaredIn,
  isHeartbeat,
  isRefuted,
  isVerdict,
  newlyDeclaredIn,
  type Silence,
  type Silences,
  silencesFold,
} from './silences.ts'

interface Rule {
  /** Both predicates receive the silences just before the event. */
  isTestedBy(event: TraceEvent<TraceTypes>, before: Silences): boolean
  isBrokenBy?(event: TraceEvent<TraceTypes>, before: Silences): boolean
  deadlinesOf?(silences: Silences): readonly Deadline[]
}

interface RuleState {
  readonly silences: Silences
  readonly evidence: readonly number[] | null
  readonly isTested: boolean
  /** True once a server has been declared dead before its next heartbeat was even due. */
  readonly isArbitrary: boolean
}

/** Selects the silences that a rule is about. */
type SilenceFilter = (silence: Silence) => boolean

const isLaterSilence: SilenceFilter = ({ followsHeartbeat }) => followsHeartbeat

const isFirstSilence: SilenceFilter = ({ followsHeartbeat }) => !followsHeartbeat

/** Returns the lengths (µs) of the selected silences whose server this event declares dead. */
function reportedLengths(event: TraceEvent<TraceTypes>, before: Silences, isSelected: SilenceFilter): number[] {
  return newlyDeclaredIn(event, before)
    .map((server) => before.since[server] ?? { id: 0, t: event.t, followsHeartbeat: true, isReported: false })
    .filter(isSelected)
    .map(({ t }) => event.t - t)
}

/**
 * A run with an arbitrary verdict can break a rule, but does not confirm it: a program that declares every server dead
 * never misses a crash, and yet detects nothing.
 */
function monitorOf(settings: HeartbeatSettings, { isTestedBy, isBrokenBy, deadlinesOf }: Rule): Monitor<RuleState> {
  const fold = silencesFold(settings)
  const isBeforeNextHeartbeat = (lengthUs: number) => lengthUs < settings.interval * US_PER_MS
  return {
    start: { silences: fold.start, evidence: null, isTested: false, isArbitrary: false },
    next: (before, event, id) => {
      const silences = fold.next(before.silences, event, id)
      if (silences === before.silences || before.evidence) return before
      return {
        silences,
        evidence: isBrokenBy?.(event, before.silences) ? [id] : null,
        isTested: before.isTested || isTestedBy(event, before.silences),
        isArbitrary:
          before.isArbitrary || reportedLengths(event, before.silences, isLaterSilence).some(isBeforeNextHeartbeat),
      }
    },
    judge: ({ silences, evidence, isTested, isArbitrary }) => {
      if (evidence) return violatedBy(evidence)
      const [deadline] = deadlinesOf?.(silences).toSorted((a, b) => a.due - b.due) ?? []
      return withDeadline(isTested && !isArbitrary ? HELD : NOT_EXERCISED, deadline)
    },
  }
}

/** The rule that the selected silences are reported neither early nor late. */
function timeoutRule({ timeout }: HeartbeatSettings, isSelected: SilenceFilter): Required<Rule> {
  return {
    isTestedBy: (event, before) => reportedLengths(event, before, isSelected).length > 0,
    isBrokenBy: (event, before) =>
      reportedLengths(event, before, isSelected).some((lengthUs) => lengthUs < timeout * US_PER_MS - TOLERANCE_US),
    deadlinesOf: ({ since, dead }) =>
      Object.entries(since)
        .filter(([server, silence]) => isSelected(silence) && !silence.isReported && !(server in dead))
        .map(([, silence]) => dueAfter(silence, timeout + CHECK_INTERVAL_MS)),
  }
}

/** True if the server is listed as dead because its heartbeats have stopped, and not because they never started. */
function isDetected({ since }: Silences, server: string): boolean {
  const { followsHeartbeat = false, isReported = false } = since[server] ?? {}
  return followsHeartbeat && isReported
}

export function isNeverLate(settings: HeartbeatSettings): Monitor<unknown> {
  const { isTestedBy, deadlinesOf } = timeoutRule(settings, isLaterSilence)
  return monitorOf(settings, { isTestedBy, deadlinesOf })
}

export function isNeverEarly(settings: HeartbeatSettings): Monitor<unknown> {
  const { isTestedBy, isBrokenBy } = timeoutRule(settings, isLaterSilence)
  return monitorOf(settings, { isTestedBy, isBrokenBy })
}

export function timesFirstSilence(settings: HeartbeatSettings): Monitor<unknown> {
  return monitorOf(settings, timeoutRule(settings, isFirstSilence))
}

export function keepsVerdicts(settings: HeartbeatSettings): Monitor<unknown> {
  return monitorOf(settings, {
    // The list has to change for one server while another one stays on it.
    isTestedBy: (event, before) =>
      newlyDeclaredIn(event, before).length > 0 &&
      Object.keys(before.dead).some((server) => isDetected(before, server)),
    isBrokenBy: (event, before) =>
      isVerdict(event) &&
      Object.keys(before.dead).some((server) => !declaredIn(event).includes(server) && !isRefuted(before, server)),
  })
}

export function clearsVerdicts(settings: HeartbeatSettings): Monitor<unknown> {
  return monitorOf(settings, {
    isTestedBy: (event, before) => isHeartbeat(event) && isDetected(before, event.from),
    deadlinesOf: (silences) =>
      Object.entries(silences.since)
        .filter(([server]) => isRefuted(silences, server))
        .map(([, heartbeat]) => dueAfter(heartbeat)),
  })
}
