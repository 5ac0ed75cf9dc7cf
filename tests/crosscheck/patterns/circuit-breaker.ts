// Naive checks of the circuit breaker's claims: no calls while open, the probe limit, automatic recovery, and protection
// of the failing service.
import { US_PER_MS } from '../../../src/sim/time.ts'
import { isSending, type TraceEvent } from '../../../src/sim/trace.ts'
import { type CrossCheck, eventsOf, faultPeriods, isFaultFree, type NaiveCheck, verdictOver } from '../naiveCheck.ts'

const isCallToService = (event: TraceEvent) => isSending(event) && event.to === 'service'
const isOperatorAction = (event: TraceEvent) => event.type === 'intervention' && event.text.startsWith('do ')
const enters = (event: TraceEvent, ...states: readonly string[]) =>
  event.type === 'node.state' && event.node === 'breaker' && states.includes(event.state)

/** Returns the periods of the trace. Each runs from an event that `starts` accepts to the next that `ends` accepts. */
function periodsOf(
  trace: readonly TraceEvent[],
  starts: (event: TraceEvent) => boolean,
  ends: (event: TraceEvent, start: TraceEvent) => boolean,
) {
  return trace.flatMap((start, index) => {
    if (!starts(start)) return []
    const rest = trace.slice(index + 1)
    const length = rest.findIndex((event) => ends(event, start))
    return [{ start, end: rest[length], events: length < 0 ? rest : rest.slice(0, length) }]
  })
}

const noCallsWhileOpen: NaiveCheck = ({ trace, settings }) => {
  const waitUs = Number(settings.waitDurationInOpenState) * US_PER_MS
  // A paused or slow breaker applies an operator's action late, so that state change also ends the period.
  const appliesOperatorAction = (event: TraceEvent) =>
    enters(event, 'forcedClosed') ||
    (enters(event, 'closed') && event.type === 'node.state' && event.previous === 'forcedOpen')
  const periods = periodsOf(
    trace,
    (event) => enters(event, 'open', 'forcedOpen'),
    (event, start) =>
      isOperatorAction(event) || appliesOperatorAction(event) || (enters(start, 'open') && event.t >= start.t + waitUs),
  )
  return verdictOver(periods, ({ events }) => events.some(isCallToService))
}

const probeLimit: NaiveCheck = ({ trace, settings }) => {
  const periods = periodsOf(
    trace,
    (event) => enters(event, 'halfOpen'),
    (event) => (event.type === 'node.state' || event.type === 'node.crashed') && event.node === 'breaker',
  )
  const permitted = Number(settings.permittedNumberOfCallsInHalfOpenState)
  return verdictOver(periods, ({ events }) => events.filter(isCallToService).length > permitted)
}

const automaticRecovery: NaiveCheck = (finished) => {
  const { trace, settings, run } = finished
  const { waitDurationInOpenState, callTimeout, requestRate, serviceTime, threadPool } = settings
  const probes = Number(settings.permittedNumberOfCallsInHalfOpenState)
  const roundMs =
    ((2 * probes + (settings.arrivals === 'poisson' ? 12 : 2)) * 1000) / Math.max(1, Number(requestRate)) +
    (probes / Number(threadPool) + 2) * Number(callTimeout)
  const maxRecoveryMs = Number(waitDurationInOpenState) + 2 * roundMs + 15 * Number(serviceTime)
  const faults = faultPeriods(finished)
  const trippedPeriods = periodsOf(
    trace,
    (event) => enters(event, 'open'),
    (event) => enters(event, 'closed', 'forcedOpen', 'forcedClosed'),
  )
  const calls = eventsOf(trace, 'operation.invoked')
  /** True if the breaker stays tripped for `ms` after a call, with no fault then or in the `quietMs` before it. */
  const staysTripped = (ms: number, quietMs: number) =>
    trippedPeriods.some(({ start, end }) =>
      [start, ...calls.filter(({ t }) => t >= start.t)].some(({ t }) => {
        const until = t + ms * US_PER_MS
        const isCall = t > start.t || quietMs === 0
        return isCall && until <= (end?.t ?? run.until) && isFaultFree(faults, t - quietMs * US_PER_MS, until)
      }),
    )
  if (trippedPeriods.length === 0) return 'untested'
  const delaysMessages = faults.some(({ fault }) => ['delay', 'reorder', 'slowCall'].includes(fault.kind))
  if (staysTripped(maxRecoveryMs, delaysMessages ? 5000 : 100)) return 'violated'
  return staysTripped(Number(waitDurationInOpenState) + 4 * Number(callTimeout), 0) ? 'borderline' : 'held'
}

const protectsFailingService: NaiveCheck = ({ trace, settings, run }) => {
  const isRateBased = run.variant === 'rate' || run.variant === 'adaptive'
  const failuresToTrip = Number(isRateBased ? settings.slidingWindowSize : settings.failureThreshold)
  const permitted = run.variant === 'timed' ? 0 : Number(settings.permittedNumberOfCallsInHalfOpenState)
  const waitUs = Number(settings.waitDurationInOpenState) * US_PER_MS
  const results = eventsOf(trace, 'message.sent').filter(
    ({ to, message }) => to === 'client' && message.type !== 'rejected',
  )
  if (!results.some(({ message }) => message.type === 'error')) return 'untested'
  const resetsFailureCount = (event: TraceEvent) =>
    isOperatorAction(event) || (enters(event, 'closed') && event.type === 'node.state' && event.previous === 'halfOpen')
  const streaks = results.flatMap((last, index) => {
    const streak = results.slice(Math.max(0, index + 1 - failuresToTrip), index + 1)
    const [first = last] = streak
    if (streak.length < failuresToTrip || streak.some(({ message }) => message.type !== 'error')) return []
    if (run.variant === 'count' && last.t - first.t >= Number(settings.rollingWindow) * US_PER_MS) return []
    return [last]
  })
  const isFollowedByTooManyCalls = (last: TraceEvent) => {
    const after = trace.slice(trace.indexOf(last))
    const end = after.findIndex((event) => event.t >= last.t + waitUs || resetsFailureCount(event))
    return after.slice(0, end < 0 ? undefined : end).filter(isCallToService).length > permitted
  }
  // Later streaks can overlap a wait that has already begun, or include calls from before the breaker was reset.
  const [first] = streaks
  const wasReset = trace.some(
    (event) => first && event.t <= first.t && (isOperatorAction(event) || (event.t > 0 && enters(event, 'closed'))),
  )
  if (first && !wasReset && isFollowedByTooManyCalls(first)) return 'violated'
  return streaks.some(isFollowedByTooManyCalls) ? 'borderline' : 'held'
}

export const crossCheck: CrossCheck = {
  claims: {
    'open-lets-nothing-through': noCallsWhileOpen,
    'half-open-limits-probes': probeLimit,
    recovers: automaticRecovery,
    'failing-service-shielded': protectsFailingService,
  },
  derived: {
    'half-open-limits-probes': ({ trace }) => {
      const since = trace.findLastIndex((event) => enters(event, 'halfOpen'))
      return [trace.slice(since).filter(isCallToService).length]
    },
    recovers: () => ['breaker'],
    'failing-service-shielded': ({ settings, variant }) => [
      Number(variant === 'rate' || variant === 'adaptive' ? settings.slidingWindowSize : settings.failureThreshold),
      variant === 'timed' ? 1 : Number(settings.permittedNumberOfCallsInHalfOpenState) + 1,
    ],
  },
  typedRequest: () => 'ask client request',
}
