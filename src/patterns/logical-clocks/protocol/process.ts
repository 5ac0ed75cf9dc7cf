// A process that timestamps its local, send and receive events.
// Lamport clocks follow Lamport 1978: increment at every event (IR1), and move past a received timestamp (IR2). Vector
// clocks follow Mattern 1989, §7. Fidge 1988 differs: its receiver also adds 1 to the sender's counter (rule RA4).
// The papers assume that nothing crashes. Here a logical clock is forced to disk, so a restart never reuses a timestamp.
// Simplified: there are no hybrid clocks, and wall clocks count whole milliseconds and are never synchronized.

import { diskRecords } from '../../../pattern-parts/node/diskRecords.ts'
import { type Effect, SYNC } from '../../../pattern-parts/node/effects.ts'
import { type HandlerResult, reducerMachine } from '../../../pattern-parts/node/reducerMachine.ts'
import { shownFields } from '../../../pattern-parts/node/shownFields.ts'
import type { Invoked, Received } from '../../../sim/node.ts'
import { type ClockSettings, nodesOf } from '../parameters.ts'
import { increment, merge, type Timestamp, zeroVector } from './timestamps.ts'
import { type ClockOperation, complete, type ProcessMessage, send } from './trace.ts'

interface ProcessContext {
  readonly index: number
  readonly peers: readonly string[]
  readonly isLogical: boolean
  readonly mergeOnReceive: boolean
  /** The timestamp of the latest event. */
  readonly clock: Timestamp
  readonly timestamps: readonly Timestamp[]
}

export const processFields = shownFields(({ clock, timestamps }: ProcessContext) => ({ clock, timestamps }))

/** A corrupted record reads as null. */
export const clockRecord = diskRecords<Timestamp | null>()

const SHOWN_TIMESTAMPS = 20

/** Timestamps an event and stores the clock. `effectsOf` gives what may happen once it is stored. */
function recordEvent(
  { clock: previous, index, isLogical, timestamps }: ProcessContext,
  now: number,
  effectsOf: (timestamp: Timestamp) => readonly Effect[] = () => [],
): HandlerResult<ProcessContext> {
  const clock = isLogical ? increment(previous, index) : Math.floor(now)
  return {
    update: { clock, timestamps: [...timestamps, clock].slice(-SHOWN_TIMESTAMPS) },
    effects: [clockRecord.write('clock', clock), ...(isLogical ? [SYNC] : []), ...effectsOf(clock)],
  }
}

function perform(
  context: ProcessContext,
  { id, operation, now }: Invoked<ClockOperation>,
): HandlerResult<ProcessContext> {
  if (operation.type === 'local') return recordEvent(context, now, (timestamp) => [complete(id, 'ok', timestamp)])
  const to = operation.type === 'send' ? context.peers.find((peer) => peer === operation.to) : undefined
  if (to === undefined) return { effects: [complete(id, 'fail')] }
  return recordEvent(context, now, (timestamp) => [
    send(to, { type: 'Message', timestamp }),
    complete(id, 'ok', timestamp),
  ])
}

function receive(context: ProcessContext, { message, now }: Received<ProcessMessage>): HandlerResult<ProcessContext> {
  const clock = context.mergeOnReceive ? merge(context.clock, message.timestamp) : context.clock
  return recordEvent({ ...context, clock }, now)
}

export const processMachine = reducerMachine<
  ProcessContext,
  Invoked<ClockOperation> | Received<ProcessMessage>,
  ClockSettings
>({
  id: 'process',
  start: ({ id, settings, variant, disk }) => ({
    index: nodesOf(settings).indexOf(id),
    peers: nodesOf(settings).filter((node) => node !== id),
    isLogical: variant !== 'wallClock',
    mergeOnReceive: settings.mergeOnReceive,
    clock: clockRecord.read('clock', disk.clock) ?? (variant === 'vector' ? zeroVector(settings.nodes) : 0),
    timestamps: [],
  }),
  on: { invoke: perform, Message: receive },
  states: { running: { guard: 'always', when: () => true } },
})
