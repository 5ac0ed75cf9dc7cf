// Executes the actions that a machine returns: effects, timers on the node's own clock, and syncs that block the node.
import { SYNC_MS, syncUs } from '../interventions/slowdown.ts'
import { timerName } from '../machine/adapter.ts'
import type { EffectAction, EffectParams, MachineEvent } from '../machine/step.ts'
import { US_PER_MS } from '../time.ts'
import { countCancelledTimer } from './cancelledTimers.ts'
import { toVirtualDuration, withRate } from './clock.ts'
import { completeOperation, crash, leave } from './crash.ts'
import { afterCrash, countRecords, eraseRecord, isSynced, writeRecord } from './disk.ts'
import { isInstanceRecord, recordInstance } from './instances.ts'
import { eventCount, Halt, type Kernel, schedule } from './kernel.ts'
import { send } from './network.ts'
import { record } from './record.ts'
import { recordVisibleState } from './visibleState.ts'
import type { NodeRuntime, PendingEffect, TimerPace } from './world.ts'

/** Executes actions in order. A sync blocks the node, and the actions after it run when the sync completes. */
export function executeActions(kernel: Kernel, node: NodeRuntime, actions: readonly PendingEffect[]): void {
  const cancelled: string[] = []
  for (let index = 0; index < actions.length; index++) {
    const action = actions[index] as PendingEffect
    kernel.observer?.onAction(node.id, action, eventCount(kernel))
    if (action.type === 'cancel') cancelTimer(kernel, node, action.id, cancelled)
    else if (action.type === 'timer') {
      const name = timerName(action.id)
      // A timer that is cancelled and set again appears in the trace only as `timer.set`.
      const resetIndex = cancelled.indexOf(name)
      if (resetIndex >= 0) cancelled.splice(resetIndex, 1)
      const timer = { id: action.id, name, event: action.event, pace: 'clock' } as const
      setTimer(kernel, node, timer, toVirtualDuration(node.clock, action.delayMs))
    } else if (action.type === 'reportState') recordVisibleState(kernel, node)
    else if (action.type === 'leave') {
      recordCancellations(kernel, node, cancelled)
      return leave(kernel, node)
    } else if (action.name === 'sync') {
      if (isSynced(node.disk)) continue
      recordCancellations(kernel, node, cancelled)
      return startSync(kernel, node, actions.slice(index + 1))
    } else executeEffect(kernel, node, action)
  }
  recordCancellations(kernel, node, cancelled)
}

/** Adds the timer's name to `cancelled` if the trace should record its cancellation. */
function cancelTimer(kernel: Kernel, node: NodeRuntime, id: string, cancelled: string[]): void {
  const timer = node.timers.get(id)
  if (!timer) return
  if (isTraced(node, timer.pace)) cancelled.push(timer.name)
  node.timers.delete(id)
  countCancelledTimer(kernel.world)
}

// Records the cancelled timers in the trace. The caller leaves out those that were set again in the same step.
function recordCancellations(kernel: Kernel, node: NodeRuntime, cancelled: readonly string[]): void {
  for (const timer of cancelled) record(kernel, { type: 'timer.cancelled', node: node.id, timer })
}

interface NewTimer {
  readonly id: string
  readonly name: string
  readonly event: MachineEvent
  readonly pace: TimerPace
}

function setTimer(kernel: Kernel, node: NodeRuntime, timer: NewTimer, duration: number): void {
  const due = kernel.world.now + duration
  const { id, name, event, pace } = timer
  const seq = schedule(kernel, due, { type: 'timer', node: node.id, incarnation: node.incarnation, timer: id })
  node.timers.set(id, { seq, name, due, pace, event })
  if (isTraced(node, pace)) record(kernel, { type: 'timer.set', node: node.id, timer: name, due })
}

/** True if the trace records when such a timer is set and cancelled. */
function isTraced(node: NodeRuntime, pace: TimerPace): boolean {
  return pace === 'work' || !node.roleDefinition.highVolume
}

/** Multiplies by `ratio` the remaining duration of the node's timers of one kind: `clock` timers or `work` timers. */
function rescaleTimers(kernel: Kernel, node: NodeRuntime, pace: TimerPace, ratio: number): void {
  for (const [id, timer] of node.timers) {
    const remaining = timer.due - kernel.world.now
    if (timer.pace !== pace || remaining <= 0 || ratio === 1) continue
    setTimer(kernel, node, { id, ...timer }, Math.round(remaining * ratio))
  }
}

/** Changes the rate of the node's clock, and reschedules its timers to match. */
export function setClockRate(kernel: Kernel, node: NodeRuntime, rate: number): void {
  const before = node.clock.rate
  node.clock = withRate(node.clock, kernel.world.now, rate)
  rescaleTimers(kernel, node, 'clock', before / rate)
}

/** Reschedules the node's work in progress when its slowdown factor changes. */
export function applySlowdownChange(kernel: Kernel, node: NodeRuntime, before: number, after: number): void {
  rescaleTimers(kernel, node, 'work', after / before)
}

function executeEffect(
  kernel: Kernel,
  node: NodeRuntime,
  { name, params }: Exclude<EffectAction, { name: 'sync' }>,
): void {
  switch (name) {
    case 'send':
      if (typeof params.to === 'string') return send(kernel, node.id, params.to, params.message)
      for (const recipient of params.to) send(kernel, node.id, recipient, params.message)
      return
    case 'write':
      node.disk = writeRecord(node.disk, params.key, params.value)
      record(kernel, { type: 'disk.written', node: node.id, key: params.key, value: params.value })
      return
    case 'saveOwnRecords':
      node.ownRecords = { ...node.ownRecords, ...params }
      return
    case 'erase':
      node.disk = eraseRecord(node.disk, params.key)
      record(kernel, { type: 'disk.erased', node: node.id, keys: [params.key] })
      return
    case 'complete':
      return completeOperation(kernel, node, params.id, params.outcome, params.value ?? null)
    case 'work':
      return startWork(kernel, node, params)
    case 'note':
      record(kernel, { type: 'note', node: node.id, text: params.text })
      return
    case 'recordInstance':
      return recordInstance(kernel, node.id, params)
    default:
      throw new Halt('machine', node.id, `the action ${name} is not an effect that a node can use`)
  }
}

function startWork(kernel: Kernel, node: NodeRuntime, { durationMs, then }: EffectParams['work']): void {
  const factor = kernel.faults.slow[node.id] ?? 1
  // If the `then` event has an `about` field, the work gets the timer id "<type> <about>", so that it can be
  // cancelled by that name. Otherwise it gets a unique id.
  const workName = 'about' in then ? `${then.type} ${then.about}` : null
  const id = workName ?? `${then.type} ${kernel.world.seq}`
  const timer = { id, name: workName ?? then.type, event: then, pace: 'work' } as const
  node.hasWorked = true
  const extraDelayUs = node.slowCallDelaysUs[0]
  setTimer(kernel, node, timer, Math.round(durationMs * factor * US_PER_MS) + (extraDelayUs ?? 0))
  if (extraDelayUs === undefined) return
  node.slowCallDelaysUs = node.slowCallDelaysUs.slice(1)
  record(kernel, { type: 'work.delayed', node: node.id, timer: timer.name, due: node.timers.get(id)?.due ?? 0 })
}

function startSync(kernel: Kernel, node: NodeRuntime, remainingActions: readonly PendingEffect[]): void {
  if (isDiskFull(kernel, node)) return handleDiskFull(kernel, node, remainingActions)
  node.busy = { since: kernel.world.now, due: scheduleSyncEnd(kernel, node), remainingActions, cause: kernel.cause }
}

/** Schedules the end of a disk sync and returns its time (µs). */
function scheduleSyncEnd(kernel: Kernel, node: NodeRuntime): number {
  const factor = kernel.faults.diskSlow[node.id] ?? 1
  const due = kernel.world.now + syncUs(node.roleDefinition.syncMs ?? SYNC_MS, factor)
  schedule(kernel, due, { type: 'continue', node: node.id, incarnation: node.incarnation })
  return due
}

function isDiskFull({ faults, world }: Kernel, { id, spec }: NodeRuntime): boolean {
  if (faults.diskFull.includes(id)) return true
  if (spec.diskSize === undefined) return false
  const nodesOnHost = [...world.nodes.values()].filter(
    (other) => other.id === id || (spec.host && other.spec.host === spec.host),
  )
  return nodesOnHost.reduce((sum, { disk }) => sum + countRecords(disk), 0) > spec.diskSize
}

// Handles a sync that fails because the disk is full. The node crashes unless its machine handles `diskFull`. In that
// case it keeps running and its timers are still set, but the effects after the sync are skipped.
function handleDiskFull(kernel: Kernel, node: NodeRuntime, remainingActions: readonly PendingEffect[]): void {
  const cause = record(kernel, { type: 'disk.failed', node: node.id, reason: 'full' })
  if (!node.roleDefinition.machine.events.includes('diskFull')) return crash(kernel, node, 'disk full')
  node.disk = afterCrash(node.disk)
  // The machine has already taken its step, so the timers of its new state must still be set, and the step recorded.
  const unaffected = remainingActions.filter((action) => action.type !== 'effect' || isInstanceRecord(action))
  executeActions(kernel, node, unaffected)
  // The remaining actions may have made the node leave the cluster.
  if (node.status !== 'up') return
  // The failed sync takes as long as a successful one, and the machine then receives `diskFull`.
  node.busy = { deferred: { type: 'event', event: { type: 'diskFull' }, cause } }
  scheduleSyncEnd(kernel, node)
}
