// The liveness claim that many patterns share: requests succeed once all faults are over.
import {
  ALL_BUT_DISK_LOSS,
  type Claim,
  DISTURBED,
  HELD,
  type Monitor,
  NOT_EXERCISED,
  TOO_EARLY,
  violatedBy,
} from '../../sim/claim.ts'
import {
  createDisturbanceTracker,
  type Disturbance,
  type EventRef,
  faultFreeSince,
  hasSeenFault,
  isFaultFree,
  UNDISTURBED,
} from '../../sim/interventions/disturbance.ts'
import type { NodeSpec } from '../../sim/model.ts'
import type { TraceFold } from '../../sim/replay/traceFold.ts'
import type { Settings } from '../../sim/run.ts'
import { SortedMap } from '../../sim/sortedMap.ts'
import { US_PER_MS } from '../../sim/time.ts'
import type { OperationCompleted, OperationInvoked, Outcome, TraceEvent, TraceTypes } from '../../sim/trace.ts'
import { explainFailedOperation } from '../accounts/failedOperation.ts'

/** The longest grace period after a fault. A system that needs longer to recover is outside the claim's assumptions. */
export const MAX_GRACE_MS = 60_000

const isValidGrace = (ms: number) => ms >= 0 && ms <= MAX_GRACE_MS

/** A fold that decides which operations must succeed, for a claim that depends on the lifecycle of its nodes. */
export interface OperationScope<State> extends TraceFold<State> {
  /** Whether the claim covers an operation. It is checked at the invocation, and again after each intervention. */
  covers(state: State, operationId: number): boolean
  /** True if the faults that ended at `faultFreeAt` (µs) earn no grace period. */
  waivesGrace(state: State, faultFreeAt: number): boolean
}

const EVERY_OPERATION: OperationScope<unknown> = {
  start: null,
  next: () => null,
  covers: () => true,
  waivesGrace: () => false,
}

interface SuccessState {
  /** The state of the `scope` fold. */
  readonly scoped: unknown
  readonly disturbance: Disturbance
  /** Invocations that must succeed and have not completed yet, by operation id. */
  readonly open: SortedMap<EventRef>
  /** True once an operation has succeeded since the last fault, which means that the claim has been tested. */
  readonly proven: boolean
  /** True if an operation has started during the grace period of the last disturbance. */
  readonly hasOperationInGrace: boolean
  /** When an operation that was allowed to fail last did so (µs). Only updated if `acceptsEarlyRecovery` is set. */
  readonly lastFailure: number
  /** The event ids of the invocation and completion of the first operation that had to succeed but did not. */
  readonly failed: readonly number[] | null
}

interface SuccessOptions<S extends Settings> extends Partial<Claim<S>> {
  readonly counterexample: string
  /** The grace period after a fault, in ms. It is capped at `MAX_GRACE_MS`, and a run without faults gets none. */
  recoveryMs(settings: S, variant: string): number
  /** How long an operation may take, in ms. */
  withinMs(settings: S, variant: string): number
  /**
   * Set this if the grace period is much longer than most recoveries. The claim then counts as tested as soon as
   * operations succeed and none has failed for twice `withinMs`. A failure during the grace period makes it untested
   * again.
   */
  readonly acceptsEarlyRecovery?: boolean
  /** Nodes that may stay faulty, because the others can do their work. */
  toleratedNodes?(settings: S): readonly string[]
  /** The clients that the claim covers. Default: all. */
  readonly clients?: readonly string[]
  readonly scope?: OperationScope<unknown>
  /** The pattern's nodes. Only needed if some of them share a host. */
  nodes?(settings: S, variant: string): readonly NodeSpec[]
  /** The outcomes that count as a success. Default: only `ok`. */
  readonly acceptedOutcomes?: readonly Outcome[]
}

/** Advances the scope's fold. After an intervention, it also exempts the open operations that are no longer covered. */
function trackScope(
  scope: OperationScope<unknown>,
  state: SuccessState,
  event: TraceEvent<TraceTypes>,
  id: number,
): SuccessState {
  const scoped = scope.next(state.scoped, event, id)
  if (scoped === state.scoped) return state
  const toCheck = event.type === 'intervention' ? [...state.open] : []
  const open = toCheck.reduce((rest, [key]) => (scope.covers(scoped, key) ? rest : rest.delete(key)), state.open)
  return { ...state, scoped, open }
}

// This runs twice per operation, so it copies the fields explicitly, which is many times faster than object spread.
function withOpen(state: SuccessState, open: SuccessState['open'], proven: boolean): SuccessState {
  const { scoped, disturbance, hasOperationInGrace, lastFailure, failed } = state
  return { scoped, disturbance, open, proven, hasOperationInGrace, lastFailure, failed }
}

type MonitorOptions<S extends Settings> = Omit<SuccessOptions<S>, keyof Claim<S>>

function successMonitor<S extends Settings>(
  options: MonitorOptions<S>,
  settings: S,
  variant: string,
): Monitor<SuccessState> {
  const { recoveryMs, withinMs, acceptsEarlyRecovery, clients, acceptedOutcomes = ['ok'] } = options
  const { toleratedNodes = () => [], nodes = () => [], scope = EVERY_OPERATION } = options
  const trackDisturbance = createDisturbanceTracker({
    harmless: ['do', 'skew'],
    observers: toleratedNodes(settings),
    nodes: nodes(settings, variant),
  })
  const graceMs = recoveryMs(settings, variant)
  const graceUs = (isValidGrace(graceMs) ? graceMs : MAX_GRACE_MS) * US_PER_MS
  const withinUs = Math.ceil(withinMs(settings, variant) * US_PER_MS)
  const covers = (client: string) => clients?.includes(client) ?? true
  const isInGrace = ({ disturbance, scoped }: SuccessState, t: number) => {
    const faultFreeAt = faultFreeSince(disturbance)
    return hasSeenFault(disturbance) && t < faultFreeAt + graceUs && !scope.waivesGrace(scoped, faultFreeAt)
  }
  const mustSucceed = ({ client, id, t }: OperationInvoked<TraceTypes>, state: SuccessState) =>
    covers(client) && scope.covers(state.scoped, id) && isFaultFree(state.disturbance) && !isInGrace(state, t)
  const trackEarlyRecovery = (
    state: SuccessState,
    { client, outcome, t }: OperationCompleted<TraceTypes>,
  ): SuccessState => {
    if (!acceptsEarlyRecovery || !covers(client) || !isFaultFree(state.disturbance)) return state
    if (!acceptedOutcomes.includes(outcome)) return { ...state, lastFailure: t, proven: false }
    const quietSince = Math.max(state.lastFailure, faultFreeSince(state.disturbance))
    return state.proven || t < quietSince + 2 * withinUs ? state : { ...state, proven: true }
  }
  return {
    start: {
      scoped: scope.start,
      disturbance: UNDISTURBED,
      open: SortedMap.EMPTY,
      proven: false,
      hasOperationInGrace: false,
      lastFailure: 0,
      failed: null,
    },
    next: (previous, event, id) => {
      const before = trackScope(scope, previous, event, id)
      const disturbance = trackDisturbance(before.disturbance, event, id)
      // A new disturbance excuses the operations in progress, and the claim must be tested again.
      // A delayed call counts as a new disturbance, because `slow NODE +1s` only takes effect on the node's next
      // call, which may come long after the grace period.
      const isDisturbed = disturbance.last !== before.disturbance.last || event.type === 'work.delayed'
      const state =
        disturbance === before.disturbance
          ? before
          : {
              ...before,
              disturbance,
              ...(isDisturbed && { open: SortedMap.EMPTY, proven: false, hasOperationInGrace: false }),
            }
      if (event.type === 'operation.invoked' && mustSucceed(event, state))
        return withOpen(state, state.open.set(event.id, { t: event.t, id }), state.proven)
      if (event.type === 'operation.invoked' && !state.hasOperationInGrace && isInGrace(state, event.t))
        return { ...state, hasOperationInGrace: true }
      if (event.type !== 'operation.completed') return state
      const invocation = state.open.get(event.id)
      if (!invocation) return trackEarlyRecovery(state, event)
      const open = state.open.delete(event.id)
      if (acceptedOutcomes.includes(event.outcome)) return withOpen(state, open, true)
      return { ...state, open, failed: state.failed ?? [invocation.id, id] }
    },
    judge: ({ open, proven, hasOperationInGrace, failed, disturbance }) => {
      if (failed) return violatedBy(failed)
      if (!isFaultFree(disturbance)) return DISTURBED
      const oldest = open.first()?.value
      if (!oldest && !proven) return hasOperationInGrace ? TOO_EARLY : NOT_EXERCISED
      if (!oldest) return HELD
      const deadline = { due: oldest.t + withinUs, evidence: [oldest.id] }
      return proven
        ? { verdict: 'held', deadline }
        : { verdict: 'pending', due: deadline.due, evidence: deadline.evidence }
    },
  }
}

/**
 * Builds the claim that every operation succeeds in time, unless it overlaps a fault or starts in the grace period
 * after one.
 */
export function operationsSucceed<S extends Settings = Settings>(options: SuccessOptions<S>): Claim<S> {
  const {
    recoveryMs,
    withinMs,
    acceptsEarlyRecovery,
    toleratedNodes,
    clients,
    scope,
    nodes,
    acceptedOutcomes,
    ...rest
  } = options
  const { promised = () => true, ...overrides } = rest
  return {
    id: 'requests-succeed',
    kind: 'liveness',
    title: { en: 'Availability after recovery', fr: 'Disponibilité après rétablissement' },
    sentence: {
      en: 'Once all faults have ended, every request succeeds.',
      fr: 'Une fois toutes les pannes terminées, chaque requête aboutit.',
    },
    assumes: {
      en: 'The load does not exceed the system’s capacity.',
      fr: 'La charge ne dépasse pas la capacité du système.',
    },
    tolerates: ALL_BUT_DISK_LOSS,
    explain: (violation) => explainFailedOperation(violation),
    promised: (settings, variant, interventions) =>
      isValidGrace(recoveryMs(settings, variant)) && promised(settings, variant, interventions),
    monitor: (settings, variant) => successMonitor(options, settings, variant),
    ...overrides,
  }
}
