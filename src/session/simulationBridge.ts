// Connects the session store to the simulation worker: sends it the run, collects the trace in a recording, and updates
// the store at a throttled rate.

import type { StatusHistory, StatusHistoryWriter } from '../impact/status/statusHistory.ts'
import type { Pattern } from '../pattern-api/definePattern.ts'
import { resolveSettings } from '../pattern-api/settings.ts'
import { withoutProgram } from '../runs/comparison.ts'
import { otherEngineOf } from '../runs/reading/otherEngine.ts'
import { patternFor } from '../runs/subjects/designOfRun.ts'
import type { Topology } from '../sim/model.ts'
import type { Recording } from '../sim/replay/recording.ts'
import type { Run, Settings } from '../sim/run.ts'
import type { ClientListeners, SimulationClient, TraceBatch } from '../worker/client.ts'
import { canReuseSimulation } from '../worker/protocol.ts'
import { divergenceTime } from './branches/runDiff.ts'
import { createCatchUp } from './catchUp.ts'
import { startStatusHistory } from './lazyStatusHistory.ts'
import { maySimulate } from './programs/approval.ts'
import { INITIAL_STATE, type SessionState } from './state.ts'
import { createTraceWindow } from './traceWindow.ts'

export interface SimulationBridge {
  /** Starts the worker early, and optionally has it load these patterns. */
  preload(patternIds?: readonly string[]): void
  /**
   * Simulates and shows a run, which must be valid. `extraState` is set in the same store update. A run whose program
   * awaits approval is shown, but never reaches the worker.
   */
  show(run: Run, pattern: Pattern, extraState: Partial<SessionState>): void
  recording(): Recording
  /** The statuses and the marks of the run, or null if there is none. It changes along with the recording. */
  statusHistory(): StatusHistory | null
  /** Reports the playhead (µs), so that the trace around it is kept in memory. */
  setPlayhead(t: number): void
  hash(): Promise<string>
  suspend(): () => void
  /** Stops simulating and resets the store. */
  close(): void
}

export interface BridgeDeps {
  connect(listeners: ClientListeners): SimulationClient
  /** Calls `paint` before the next frame is drawn. */
  nextFrame(paint: () => void): void
}

/** Animation frames to skip between routine store updates, because each update makes React render. */
const THROTTLE_FRAMES = 6

/** The fields that are reset whenever another run is sent to the worker. */
const NEW_RUN_STATE: Partial<SessionState> = {
  done: false,
  outdated: true,
  limit: null,
  error: null,
  toast: null,
  resimulating: false,
}

export function createSimulationBridge(
  { connect, nextFrame }: BridgeDeps,
  get: () => SessionState,
  set: (state: Partial<SessionState>) => void,
): SimulationBridge {
  let pendingBatch: TraceBatch | null = null
  let frameRequested = false
  let framesToSkip = 0
  let isSuspended = false
  /** True if a suspension has kept the open run from the worker. */
  let isDeferred = false
  let history: StatusHistoryWriter | null = null

  let playheadUs = 0
  const catchUp = createCatchUp()

  const client = connect({
    onTrace(batch) {
      for (const released of catchUp.add(batch, playheadUs)) addBatch(released)
    },
    onError(error) {
      // A program must not seem to have caused the violations in the previous program's trace.
      if (get().outdated && get().run?.program !== undefined) discardTrace()
      set({ status: 'failed', error, retry, workerRestarted: false })
    },
    onRestarted() {
      traceWindow.expectNewRun()
      set({ workerRestarted: true })
    },
  })
  const traceWindow = createTraceWindow(client)

  function addBatch(batch: TraceBatch): void {
    const isFirst = traceWindow.addBatch(batch)
    if (!batch.current) return
    pendingBatch = batch
    // The frames are waiting for the first batch after an edit, and for the one that reaches the playhead.
    if (isFirst || (get().frontier < playheadUs && playheadUs <= batch.frontierUs)) framesToSkip = 0
    history?.extend(batch.frontierUs)
    updateWindow()
    requestPublish()
  }

  function discardTrace(): void {
    const { run, pattern, topology, recordingVersion } = get()
    history = run && pattern && startStatusHistory(run, pattern, traceWindow.recording)
    traceWindow.reset(topology?.nodes.map(({ id }) => id) ?? [])
    pendingBatch = null
    set({ frontier: 0, coverage: {}, recordingVersion: recordingVersion + 1 })
  }

  function requestPublish(): void {
    if (!frameRequested) nextFrame(publish)
    frameRequested = true
  }

  function publish(): void {
    frameRequested = false
    if (!pendingBatch) return
    const before = get()
    const { frontierUs, coverage, done } = pendingBatch
    if (framesToSkip > 0 && done === before.done) {
      framesToSkip -= 1
      return requestPublish()
    }
    framesToSkip = THROTTLE_FRAMES
    pendingBatch = null
    // If a limit stopped the run, it is the last event of the trace. Fall back to the limit already in the store,
    // because the end of a long trace may no longer be in memory.
    const limit = limitIn(traceWindow.recording()) ?? before.limit
    const recordingVersion = before.recordingVersion + 1
    set({ status: 'ready', outdated: false, frontier: frontierUs, coverage, done, limit, recordingVersion })
    traceWindow.markPublished()
  }

  function updateWindow(t?: number): void {
    const resimulating = !traceWindow.moveTo(t)
    if (resimulating !== get().resimulating) set({ resimulating })
  }

  function retry(): void {
    const { run, pattern } = get()
    if (run && pattern) show(run, pattern, {})
  }

  function show(run: Run, related: Pattern, extraState: Partial<SessionState>): void {
    const before = get()
    const pattern = patternFor(run, related)
    const { settings, topology } = setupOf(run, pattern, before)
    const nodes = topology.nodes.map(({ id }) => id)
    // The old trace stays until the new one arrives, unless its readers would meet other nodes or another variant's messages.
    const isApproved = maySimulate(run)
    // The worker does not send again what it can reuse, even if a link has compiled the same design anew.
    const isReused = before.run !== null && canReuseSimulation(before.run, run)
    const isSameProtocol = isReused || (before.pattern === pattern && before.run?.variant === run.variant)
    const keepsTrace =
      isApproved && isSameProtocol && before.topology?.nodes.map(({ id }) => id).join() === nodes.join()
    if (!keepsTrace) traceWindow.reset(nodes)
    traceWindow.expectNewRun()
    catchUp.start(keepsTrace)
    pendingBatch = null
    if (history && keepsTrace && isReused) history.edit(run)
    else history = startStatusHistory(run, pattern, traceWindow.recording)
    set({
      status: !isApproved ? 'unapproved' : keepsTrace && before.status === 'ready' ? 'ready' : 'loading',
      run,
      pattern,
      settings,
      topology,
      ...NEW_RUN_STATE,
      // Showing a run clears a failure and its retry action. Any other retry action belongs to the notice, so it stays.
      retry: before.status === 'failed' ? null : before.retry,
      otherEngine: otherEngineOf(run, pattern),
      frontier: keepsTrace ? frontierAfterEdit(before, run) : 0,
      ...(keepsTrace ? {} : { coverage: {}, recordingVersion: before.recordingVersion + 1 }),
      ...extraState,
    })
    isDeferred = isApproved && isSuspended
    if (isApproved && !isSuspended) client.setRun(run)
    else client.terminate()
  }

  function suspend(): () => void {
    isSuspended = true
    const { run, done } = get()
    if (run && maySimulate(run) && !done) {
      isDeferred = true
      client.terminate()
    }
    return () => {
      isSuspended = false
      simulateDeferredRun()
    }
  }

  function simulateDeferredRun(): void {
    const { run } = get()
    if (!run || !isDeferred) return
    isDeferred = false
    traceWindow.expectNewRun()
    client.setRun(run)
  }

  function hash(): Promise<string> {
    simulateDeferredRun()
    return client.hash()
  }

  function close(): void {
    client.terminate()
    traceWindow.reset([])
    traceWindow.expectNewRun()
    pendingBatch = null
    history = null
    set(INITIAL_STATE)
  }

  const { recording } = traceWindow
  return {
    preload: client.preload,
    show,
    recording,
    statusHistory: () => history,
    setPlayhead(t) {
      playheadUs = t
      updateWindow(t)
    },
    hash,
    suspend,
    close,
  }
}

/**
 * Returns the run's settings and topology. It reuses the previous objects if they still apply, because layouts and folds
 * start over when their identity changes.
 */
function setupOf(run: Run, pattern: Pattern, before: SessionState): { settings: Settings; topology: Topology } {
  const isSameSetup =
    before.run && before.pattern === pattern && canReuseSimulation(withoutProgram(before.run), withoutProgram(run))
  if (isSameSetup && before.topology) return { settings: before.settings, topology: before.topology }
  const settings = resolveSettings(pattern, run.variant, run.parameters)
  return { settings, topology: pattern.topology(settings, run.variant, run.seed) }
}

/** Returns how far (µs) the trace that has been simulated is also that of `run`. */
function frontierAfterEdit({ run: before, frontier }: SessionState, run: Run): number {
  return before ? Math.max(0, Math.min(frontier, divergenceTime(before, run) - 1, run.until)) : 0
}

function limitIn({ events }: Recording): SessionState['limit'] {
  const last = events.at(events.length - 1)
  return last?.type === 'limit' ? last : null
}
