// Turns a run into its trace by jumping from one event to the next. The simulation keeps checkpoints, so that it can
// resume just before the first change when the run is edited, and can regenerate events that were discarded.

import { claimAppliesTo } from './assumptions.ts'
import { deadlineOf, HELD, type Verdict } from './claim.ts'
import type { Coverage } from './coverage.ts'
import type { Intervention } from './intervention.ts'
import { faultsAt } from './interventions/activeFaults.ts'
import { alwaysDroppedMessages, boundariesOf, firstDifference } from './interventions/boundaries.ts'
import { requestStreamsOf } from './kernel/arrivals.ts'
import { eventCount, type Kernel, type KernelObserver } from './kernel/kernel.ts'
import {
  catchHalt,
  firstBoundaryAfter,
  restoreCheckpoint,
  runUntil,
  sendTimeOf,
  startEventLoop,
} from './kernel/loop.ts'
import { channelsOf } from './kernel/network.ts'
import { createWorld } from './kernel/world.ts'
import type { Model, Topology } from './model.ts'
import type { Run, Settings } from './run.ts'
import type { TraceEvent, Untested } from './trace.ts'

export interface ClaimVerdict {
  readonly id: string
  readonly verdict: Verdict
  /** For a violated claim, the time of the violation (µs). `evidence` has the ids of the trace events that prove it. */
  readonly at?: number
  readonly evidence?: readonly number[]
  /** Why a claim that is not violated has not been tested. */
  readonly untested?: Untested
  /** Set if the checker gave up, which means that a violation may have gone unnoticed. */
  readonly undecided?: true
}

export interface Simulation {
  readonly topology: Topology
  /**
   * The buffered events, beginning with id `start`. This is the whole trace unless `discardTrace` was called. `advance`
   * appends to it, and `edit` and `rewind` truncate it.
   */
  readonly trace: readonly TraceEvent[]
  readonly start: number
  /** The current virtual time (µs). */
  readonly now: number
  /** The furthest time simulated so far (µs). `ended` is true if the run ends there. `rewind` changes neither. */
  readonly furthestUs: number
  readonly ended: boolean
  /**
   * Simulates up to `until` (µs) or the end of the run, but stops early after about `maxEvents` new trace events.
   * `done` means that the whole run is over, not just that `until` was reached.
   */
  advance(until: number, maxEvents?: number): { readonly done: boolean }
  /**
   * Replaces the run's interventions and end time. Events before the first difference stay, and later ones are dropped.
   * Returns a lower bound on the number of events that stay.
   */
  edit(interventions: readonly Intervention[], until: number): number
  /** Frees the buffered events. Ids stay valid, and `rewind` regenerates the events. */
  discardTrace(): void
  /** Goes back so that trace event `id` and all later events are generated again, identically. */
  rewind(id: number): void
  verdicts(): readonly ClaimVerdict[]
  /** Returns when the claim will be violated unless something changes (µs), or Infinity if it is waiting for nothing. */
  dueTime(claim: string): number
  /** Returns the transitions taken up to `now`. The object stays the same until a new transition is taken. */
  coverage(): Coverage
}

interface SimulationOptions {
  readonly observer?: KernelObserver
  /** Saves time in a run that only advances. An edit or a rewind would then have to resume from the start. */
  readonly skipsCheckpoints?: boolean
}

/** Starts a simulation of `run`. `settings` are its parameters with all defaults filled in. */
export function createSimulation(
  run: Run,
  model: Model,
  settings: Settings,
  { observer, skipsCheckpoints = false }: SimulationOptions = {},
): Simulation {
  const loop = startEventLoop(createKernel(run, model, settings, observer), skipsCheckpoints)
  const { kernel, checkpoints, furthest } = loop

  function advance(until: number, maxEvents = Number.POSITIVE_INFINITY): { done: boolean } {
    const endUs = Math.min(until, kernel.run.until)
    const eventLimit = eventCount(kernel) + maxEvents
    catchHalt(kernel, () => runUntil(loop, endUs, eventLimit))
    const { world } = kernel
    furthest.t = Math.max(furthest.t, world.now)
    furthest.count = Math.max(furthest.count, eventCount(kernel))
    furthest.halted ||= world.halted
    model.onAdvance?.(Math.max(0, world.now), kernel.run.until)
    return { done: world.halted || world.now >= kernel.run.until }
  }

  function edit(interventions: readonly Intervention[], until: number): number {
    const sentAt = (id: number) => sendTimeOf(loop, id)
    // A new end time invalidates everything after it, so `until + 1` also counts as a difference.
    const differenceUs = Math.min(firstDifference(kernel.run.interventions, interventions, sentAt), until + 1)
    kernel.run = { ...kernel.run, interventions, until }
    kernel.messagesToDrop = alwaysDroppedMessages(interventions)
    loop.boundaries = boundariesOf(interventions)
    loop.nextBoundary = firstBoundaryAfter(loop.boundaries, kernel.world.now)
    if (differenceUs > furthest.t) return furthest.count
    checkpoints.discardFrom(differenceUs)
    // The exact number of unchanged events is known only after resimulating. The last checkpoint gives a lower bound.
    Object.assign(furthest, { t: differenceUs - 1, count: checkpoints.last.eventCount, halted: false })
    if (differenceUs <= kernel.world.now) {
      restoreCheckpoint(loop, checkpoints.last)
      advance(differenceUs - 1)
    }
    furthest.count = Math.max(furthest.count, eventCount(kernel))
    return furthest.count
  }

  return {
    topology: kernel.topology,
    trace: kernel.trace,
    get start() {
      return kernel.start
    },
    get now() {
      // The kernel's time is negative until time 0 has been simulated.
      return Math.max(0, kernel.world.now)
    },
    get furthestUs() {
      return Math.max(0, furthest.t)
    },
    get ended() {
      return furthest.halted || furthest.t >= kernel.run.until
    },
    advance,
    edit,
    discardTrace() {
      kernel.start = eventCount(kernel)
      kernel.trace.length = 0
    },
    rewind(id) {
      restoreCheckpoint(loop, checkpoints.atOrBefore(id))
      advance(kernel.run.until, id - eventCount(kernel))
    },
    verdicts: () => verdictsOf(kernel),
    dueTime(claim) {
      const judgement = kernel.world.judgements[kernel.claims.findIndex(({ id }) => id === claim)]
      return (judgement && deadlineOf(judgement)?.due) ?? Number.POSITIVE_INFINITY
    },
    coverage: () => kernel.world.coverage,
  }
}

function createKernel(run: Run, model: Model, settings: Settings, observer: KernelObserver | undefined): Kernel {
  const topology = model.topology(settings, run.variant, run.seed)
  const claims = model.claims.filter((claim) => claimAppliesTo(claim, run.variant))
  const monitors = claims.map((claim) => claim.monitor(settings, run.variant))
  const judgements = monitors.map(() => HELD)
  const streams = requestStreamsOf(model, settings, run.variant)
  return {
    observer,
    run,
    model,
    settings,
    topology,
    channels: channelsOf(topology),
    claims,
    invariantIndex: claims.findIndex(({ invariant }) => invariant),
    monitors,
    streams,
    world: createWorld(
      topology,
      model.roles,
      run.seed,
      monitors.map((monitor) => monitor.start),
      judgements,
      streams,
    ),
    faults: faultsAt([], 0),
    messagesToDrop: alwaysDroppedMessages(run.interventions),
    trace: [],
    start: 0,
    cause: undefined,
  }
}

function verdictsOf(kernel: Kernel): ClaimVerdict[] {
  return kernel.claims.map(({ id }, index) => {
    const judgement = kernel.world.judgements[index]
    if (judgement?.verdict === 'held' && judgement.undecided) return { id, verdict: 'held', undecided: true }
    if (judgement?.verdict === 'held' && judgement.untested)
      return { id, verdict: 'held', untested: judgement.untested }
    if (judgement?.verdict !== 'violated') return { id, verdict: judgement?.verdict ?? 'held' }
    return { id, verdict: 'violated', at: kernel.world.violatedAt[id] ?? 0, evidence: judgement.evidence }
  })
}
