// A node handles events one at a time, and its machine responds with actions. This file also starts, restarts, pauses
// and resumes nodes.
// Simplified: a healthy node handles an event in no time. Under `slow x4`, each event takes 3 times the nominal
// handling time and work takes 4 times as long, but the node's clock and timers are unaffected.
import { addCoverage } from '../coverage.ts'
import { handlingUs } from '../interventions/slowdown.ts'
import { HIGH_VOLUME_INBOX_MAX, IN_FLIGHT_MAX } from '../limits.ts'
import { startMachine, stepMachine } from '../machine/adapter.ts'
import type { MachineEvent, StepResult } from '../machine/step.ts'
import { merge } from '../merge.ts'
import type { NodeInput } from '../model.ts'
import { US_PER_MS } from '../time.ts'
import { monotonicTime, timeOfDay } from './clock.ts'
import { diskContents, syncDisk, unsyncedKeys, writeRecord } from './disk.ts'
import { executeActions } from './effects.ts'
import { isInstanceRecord } from './instances.ts'
import { eventCount, Halt, type Kernel, nodeOf, runPatternCode, schedule, withCause } from './kernel.ts'
import { refuse } from './kill.ts'
import { LEAVE_ACTIONS, leavesAfterStep } from './membership.ts'
import { dropMessage } from './network.ts'
import { record } from './record.ts'
import { recordVisibleState } from './visibleState.ts'
import type { InboxItem, NodeRuntime, PendingEffect } from './world.ts'

/** Gives a node its initial records. The trace shows them as writes that take no time. */
export function fillDisk(kernel: Kernel, node: NodeRuntime, records: NodeInput['disk']): void {
  for (const [key, value] of Object.entries(records)) {
    node.disk = writeRecord(node.disk, key, value)
    record(kernel, { type: 'disk.written', node: node.id, key, value })
  }
  node.disk = syncDisk(node.disk)
  record(kernel, { type: 'disk.synced', node: node.id, keys: Object.keys(records) })
}

/** Starts the machine in its initial state, with the contents of the node's disk as input. */
export function startNode(kernel: Kernel, node: NodeRuntime): void {
  const { settings, topology, run } = kernel
  const disk = diskContents(node.disk)
  const input: NodeInput = {
    id: node.id,
    role: node.role,
    settings,
    variant: run.variant,
    nodes: topology.nodes,
    disk,
    ownRecords: node.ownRecords,
    now: timeOfDay(node.clock, kernel.world.now) / US_PER_MS,
    elapsed: monotonicTime(node.clock, kernel.world.now) / US_PER_MS,
    // Initial records stand for an earlier life.
    restarted: node.incarnation > 0 || Object.keys(disk).length > 0,
    boot: node.incarnation,
    random: node.random.uint32(),
  }
  announceStep(kernel, node)
  const { snapshot, actions, transitions } = runPatternCode(node, () =>
    startMachine(node.roleDefinition.machine, input),
  )
  const previous = node.status === 'up' ? null : node.status
  node.status = 'up'
  node.snapshot = snapshot
  recordCoverage(kernel, node, transitions)
  recordVisibleState(kernel, node, previous)
  executeActions(kernel, node, actions)
}

function announceStep(kernel: Kernel, { id }: NodeRuntime): void {
  kernel.observer?.onStep({ node: id, t: kernel.world.now, cause: kernel.cause, firstEvent: eventCount(kernel) })
}

function recordCoverage({ world }: Kernel, node: NodeRuntime, transitions: StepResult['transitions']): void {
  if (transitions) world.coverage = addCoverage(world.coverage, node.role, transitions, world.now)
}

/** Delivers a message to its recipient, or drops it if that node has crashed, is away or has no room for it. */
export function deliver(kernel: Kernel, id: number): void {
  const { world, faults } = kernel
  const transfer = world.inFlight.get(id)
  if (!transfer) return
  const { channel, message } = transfer
  const { from, to } = channel
  const node = nodeOf(kernel, to)
  if (node.isKilled) return refuse(kernel, node, id, transfer)
  if (node.status === 'crashed' || node.status === 'away') return dropMessage(kernel, id, node.status)
  if (isTurningAway(node)) return dropMessage(kernel, id, 'queue')
  world.inFlight.delete(id)
  const cause = record(kernel, { type: 'message.delivered', id, from, to, message })
  const percent = faults.fail[node.id]
  const fail = percent !== undefined && node.random.chance(percent)
  dispatch(kernel, node, { type: 'message', message, from, id, fail, cause })
}

/** True if the node's inbox is full, and its role drops what does not fit. */
export function isTurningAway(node: NodeRuntime): boolean {
  return node.inbox.length >= HIGH_VOLUME_INBOX_MAX && node.roleDefinition.highVolume === true
}

/** Handles an event now, or queues it in the inbox if the node is paused or busy. */
export function dispatch(kernel: Kernel, node: NodeRuntime, item: InboxItem): void {
  if (node.status === 'crashed' || node.status === 'away') return
  if (node.status === 'paused' || node.busy) {
    if (node.inbox.length >= IN_FLIGHT_MAX && !node.roleDefinition.highVolume) throw new Halt('inFlight', node.id)
    node.inbox.push(item)
    return
  }
  beginHandling(kernel, node, item)
}

function beginHandling(kernel: Kernel, node: NodeRuntime, item: InboxItem): void {
  const factor = kernel.faults.slow[node.id] ?? 1
  if (factor <= 1 || node.roleDefinition.highVolume) return handle(kernel, node, item)
  node.busy = { deferred: item }
  const { id, incarnation } = node
  schedule(kernel, kernel.world.now + handlingUs(factor), { type: 'continue', node: id, incarnation })
}

function handle(kernel: Kernel, node: NodeRuntime, item: InboxItem): void {
  const readyItem = item.type === 'timer' ? fireTimer(kernel, node, item) : item
  if (readyItem) withCause(kernel, readyItem.cause, () => stepNode(kernel, node, readyItem))
}

type ReadyItem = Exclude<InboxItem, ExpiredTimer>

/** Adds the node's clock readings and a random number to an event. */
function toMachineEvent({ world }: Kernel, node: NodeRuntime, item: ReadyItem): MachineEvent {
  const now = timeOfDay(node.clock, world.now) / US_PER_MS
  const elapsed = monotonicTime(node.clock, world.now) / US_PER_MS
  const random = node.random.uint32()
  if (item.type === 'event') return merge(item.event, { now, elapsed, random })
  const { message, from, id, fail } = item
  return { type: message.type, message, from, id, fail, now, elapsed, random }
}

const REPORT_STATE = { type: 'reportState' } as const

const isSync = (action: PendingEffect) => action.type === 'effect' && action.name === 'sync'

function stepNode(kernel: Kernel, node: NodeRuntime, item: ReadyItem): void {
  if (!node.snapshot) return
  const event = toMachineEvent(kernel, node, item)
  const previous = node.snapshot
  const { machine } = node.roleDefinition
  announceStep(kernel, node)
  const {
    snapshot,
    actions: machineActions,
    transitions,
  } = runPatternCode(node, () => stepMachine(machine, previous, event), event)
  if (node.slowCallDelaysUs.length > 0 && deferSlowCall(kernel, node, event, machineActions)) return
  const actions: readonly PendingEffect[] = leavesAfterStep(machine, event, snapshot)
    ? [...machineActions, ...LEAVE_ACTIONS]
    : machineActions
  node.snapshot = snapshot
  recordCoverage(kernel, node, transitions)
  if (actions.some(isSync)) return executeActions(kernel, node, reportAfterLastSync(actions))
  if (snapshot !== previous) recordVisibleState(kernel, node)
  executeActions(kernel, node, actions)
}

/**
 * Records the new state of the node and of its instances only after the step's last sync, so that a crash never undoes a
 * change that was already shown.
 */
function reportAfterLastSync(actions: readonly PendingEffect[]): PendingEffect[] {
  const end = actions.findLastIndex(isSync) + 1
  const ordered: PendingEffect[] = []
  const reports: PendingEffect[] = [REPORT_STATE]
  for (const action of actions.slice(0, end)) (isInstanceRecord(action) ? reports : ordered).push(action)
  return ordered.concat(reports, actions.slice(end))
}

/**
 * Applies a slow-call fault to a node that has not used a `work` effect so far, by deferring the request itself.
 * Returns true if it did. The step is then discarded and repeated later, and other events wait in the inbox.
 */
function deferSlowCall(
  kernel: Kernel,
  node: NodeRuntime,
  event: MachineEvent,
  machineActions: readonly PendingEffect[],
): boolean {
  const [delayUs, ...laterDelays] = node.slowCallDelaysUs
  const isRequest = 'message' in event || event.type === 'invoke'
  if (delayUs === undefined || !isRequest || node.hasWorked) return false
  if (machineActions.some((action) => action.type === 'effect' && action.name === 'work')) return false
  node.slowCallDelaysUs = laterDelays
  node.busy = { deferred: { type: 'event', event, cause: kernel.cause } }
  const due = kernel.world.now + delayUs
  record(kernel, { type: 'work.delayed', node: node.id, due })
  schedule(kernel, due, { type: 'continue', node: node.id, incarnation: node.incarnation })
  return true
}

type ExpiredTimer = Extract<InboxItem, { type: 'timer' }>

/** Returns the timer's event, or null if the timer was cancelled or set again while it waited to be handled. */
function fireTimer(kernel: Kernel, node: NodeRuntime, { timer: id, seq }: ExpiredTimer): ReadyItem | null {
  const timer = node.timers.get(id)
  if (timer?.seq !== seq) return null
  node.timers.delete(id)
  const cause = record(kernel, { type: 'timer.fired', node: node.id, timer: timer.name })
  return { type: 'event', event: timer.event, cause }
}

/**
 * Called when a sync completes or a slow node is ready to handle its event. Runs the actions that were waiting for the
 * sync, or handles the deferred event, and then drains the inbox.
 */
export function continueNode(kernel: Kernel, node: NodeRuntime): void {
  const { busy } = node
  if (!busy) return
  node.finishedWhilePaused = node.status === 'paused'
  if (node.finishedWhilePaused) return
  node.busy = null
  if ('deferred' in busy) handle(kernel, node, busy.deferred)
  else {
    const keys = unsyncedKeys(node.disk)
    node.disk = syncDisk(node.disk)
    withCause(kernel, busy.cause, () => {
      record(kernel, { type: 'disk.synced', node: node.id, keys })
      executeActions(kernel, node, busy.remainingActions)
    })
  }
  drainInbox(kernel, node)
}

function drainInbox(kernel: Kernel, node: NodeRuntime): void {
  while (node.status === 'up' && !node.busy) {
    const item = node.inbox.shift()
    if (!item) return
    beginHandling(kernel, node, item)
  }
}

export function restart(kernel: Kernel, node: NodeRuntime): void {
  if (node.status !== 'crashed') return
  node.isKilled = false
  record(kernel, { type: 'node.restarted', node: node.id })
  startNode(kernel, node)
}

export function join(kernel: Kernel, node: NodeRuntime): void {
  if (node.status !== 'away') return
  record(kernel, { type: 'node.joined', node: node.id })
  startNode(kernel, node)
}

export function pause(kernel: Kernel, node: NodeRuntime): void {
  node.status = 'paused'
  record(kernel, { type: 'node.paused', node: node.id })
}

/** Resumes a node, which is unaware that it was paused. It handles the queued events in order of arrival. */
export function resume(kernel: Kernel, node: NodeRuntime): void {
  node.status = 'up'
  record(kernel, { type: 'node.resumed', node: node.id })
  if (node.finishedWhilePaused) continueNode(kernel, node)
  else drainInbox(kernel, node)
}
