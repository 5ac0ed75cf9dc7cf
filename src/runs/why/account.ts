// Asks a claim what went wrong. This needs only the trace, so the sentence can be shown immediately.

import type { Pattern } from '../../pattern-api/definePattern.ts'
import { describeViolation } from '../../pattern-api/describeViolation.ts'
import { resolveSettings } from '../../pattern-api/settings.ts'
import type { Claim } from '../../sim/claim.ts'
import { BUFFERED_EVENTS_MAX } from '../../sim/limits.ts'
import { advanceSnapshot, initialSnapshot } from '../../sim/replay/runSnapshot.ts'
import type { EventLookup } from '../../sim/replay/traceBuffer.ts'
import type { Run } from '../../sim/run.ts'
import type { ClaimViolated, TraceEvent } from '../../sim/trace.ts'
import type { Account, EventOf, Violation } from '../../sim/violation.ts'
import { resolveDeep } from '../../text/mentions.ts'

type Setup = Pick<Run, 'variant' | 'parameters' | 'seed'>

/**
 * Returns the account of the violation whose event has this id, with the nodes' names filled in. It only names the claim
 * if the start of the trace is no longer in memory, or if the claim cannot describe what a learner's program did.
 */
export function accountOf(run: Setup, pattern: Pattern, events: EventLookup, id: number): Account {
  const event = events.at(id) as ClaimViolated
  const claim = pattern.claims.find((candidate) => candidate.id === event.claim) as Claim
  const trace = Array.from({ length: id + 1 }, (_, index) => events.at(index))
  if (!claim.explain || trace.includes(undefined)) return bareAccount(claim)
  const violation = violationAtEnd(run, pattern, trace as TraceEvent[])
  try {
    return withNames(claim.explain(violation), violation)
  } catch {
    return bareAccount(claim)
  }
}

/** Like `accountOf`, for a trace that is simulated as it is read, and in which the claim is violated. */
export function accountIn(run: Setup, pattern: Pattern, trace: Iterable<TraceEvent>, claim: Claim): Account {
  const events: TraceEvent[] = []
  for (const event of trace) {
    if (events.push(event) > BUFFERED_EVENTS_MAX) break
    if (event.type === 'claim.violated' && event.claim === claim.id)
      return accountOf(run, pattern, events, events.length - 1)
  }
  return bareAccount(claim)
}

const bareAccount = (claim: Claim): Account => ({
  what: claim.failure ?? describeViolation(claim),
  marks: [],
  steps: [],
})

/** Fills in the names of the nodes, and puts the steps in the order of the trace. */
export function withNames({ steps, groups = [], ...account }: Account, { trace, topology }: Violation): Account {
  const getNodes = () => [...topology.nodes, ...groups]
  return {
    ...resolveDeep(account, getNodes),
    steps: steps
      .map(({ event, ...step }) => ({ ...resolveDeep(step, getNodes), event, eventId: trace.lastIndexOf(event) }))
      .sort((a, b) => a.eventId - b.eventId),
  }
}

/** `trace` ends with the violation. */
export function violationAtEnd(run: Setup, pattern: Pattern, trace: readonly TraceEvent[]): Violation {
  const event = trace.at(-1) as ClaimViolated
  const settings = resolveSettings(pattern, run.variant, run.parameters)
  const topology = pattern.topology(settings, run.variant, run.seed)
  const evidence = event.evidence.map((id) => trace[id] as TraceEvent)
  const ofType = <Type>(events: readonly TraceEvent[], type: Type) =>
    events.filter((candidate): candidate is TraceEvent & EventOf<Type> => candidate.type === type)
  const countUpTo = (last: TraceEvent) => trace.lastIndexOf(last) + 1
  return {
    event,
    settings,
    variant: run.variant,
    topology,
    trace,
    evidence,
    cited: (type) => ofType(evidence, type),
    all: (type) => ofType(trace, type),
    fold: (fold, after = event) =>
      trace.slice(0, countUpTo(after)).reduce((state, next, id) => fold.next(state, next, id), fold.start),
    nodes: (after = event) =>
      advanceSnapshot(initialSnapshot(topology.nodes.map(({ id }) => id)), trace, countUpTo(after)).nodes,
  }
}
