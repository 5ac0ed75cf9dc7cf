// Exports the trace in the Trace Event Format, which chrome://tracing and https://ui.perfetto.dev can open. Each node
// is a process, states and operations are slices, messages are arrows, and events without a duration are instants.
// Timestamps are in microseconds, the same unit as virtual time.
import type { Topology } from '../../../../sim/model.ts'
import type { OperationInvoked, TraceEvent } from '../../../../sim/trace.ts'

/**
 * An event in the Trace Event Format. `ph` is its type: metadata (M), a complete slice (X), an instant (i), or the
 * begin (b) or end (e) of an async slice. `pid` identifies a node and `tid` one of its tracks. `ts` and `dur` are in
 * µs. `cat` is a category by which viewers can filter.
 */
export interface PerfettoEvent {
  readonly name: string
  readonly ph: 'M' | 'X' | 'i' | 'b' | 'e'
  readonly pid: number
  readonly tid: number
  readonly ts?: number
  readonly dur?: number
  readonly cat?: string
  readonly id?: number
  /** The scope of an instant: global ('g') or one track ('t'). */
  readonly s?: 'g' | 't'
  /** Slices with the same `bind_id` are joined by an arrow, from the `flow_out` slice to the `flow_in` slice. */
  readonly bind_id?: string
  readonly flow_out?: boolean
  readonly flow_in?: boolean
  readonly args?: object
}

/** The process for events that belong to no node, such as interventions and verdicts. */
const RUN_PID = 0
/** The thread ids of each node's four tracks. */
const STATE_TID = 1
const MESSAGES_TID = 2
const TIMERS_TID = 3
const LIFECYCLE_TID = 4
const TRACK_NAMES = {
  [STATE_TID]: 'state',
  [MESSAGES_TID]: 'messages',
  [TIMERS_TID]: 'timers',
  [LIFECYCLE_TID]: 'disk and life',
}
/** An arrow needs a slice at each end. Sending and receiving take no time, so their slices are as short as possible. */
const MIN_SLICE_US = 1

/** Yields one JSON object in chunks. States and operations that are still open end at `untilUs`. */
export function* toPerfettoJson(trace: Iterable<TraceEvent>, topology: Topology, untilUs: number): Generator<string> {
  yield '{"displayTimeUnit":"ms","traceEvents":[\n'
  let isFirst = true
  for (const entry of convertTrace(trace, topology, untilUs)) {
    yield `${isFirst ? '' : ',\n'}${JSON.stringify(entry)}`
    isFirst = false
  }
  yield '\n]}\n'
}

function* convertTrace(trace: Iterable<TraceEvent>, { nodes }: Topology, untilUs: number): Generator<PerfettoEvent> {
  const processes = new Map(nodes.map(({ id }, index) => [id, index + 1]))
  yield { name: 'process_name', ph: 'M', pid: RUN_PID, tid: 0, args: { name: 'run' } }
  for (const { id } of nodes) yield* nodeMetadata(processes.get(id) as number, id)
  /** The current state of each node, and when it began. */
  const states = new Map<string, { readonly name: string; readonly since: number }>()
  const openOperations = new Map<number, OperationInvoked>()
  const pid = (node: string) => processes.get(node) ?? RUN_PID
  let end = untilUs
  for (const event of trace) {
    end = Math.max(end, event.t)
    const state = stateEnteredBy(event)
    if (state) {
      const previous = states.get(state.node)
      if (previous) yield stateSlice(pid(state.node), previous.name, previous.since, event.t)
      states.set(state.node, { name: state.name, since: event.t })
    }
    if (event.type === 'operation.invoked') {
      openOperations.set(event.id, event)
      yield operationEvent(event, pid, 'b', event.t, event.operation)
    } else if (event.type === 'operation.completed') {
      const { id, t, outcome, value } = event
      const invocation = openOperations.get(id)
      if (invocation && openOperations.delete(id)) yield operationEvent(invocation, pid, 'e', t, { outcome, value })
    } else yield* convertEvent(event, pid)
  }
  for (const [node, { name, since }] of states) yield stateSlice(pid(node), name, since, end)
  for (const event of openOperations.values()) yield operationEvent(event, pid, 'e', end, {})
}

function* nodeMetadata(pid: number, id: string): Generator<PerfettoEvent> {
  yield { name: 'process_name', ph: 'M', pid, tid: 0, args: { name: id } }
  yield { name: 'process_sort_index', ph: 'M', pid, tid: 0, args: { sort_index: pid } }
  for (const [tid, name] of Object.entries(TRACK_NAMES)) {
    yield { name: 'thread_name', ph: 'M', pid, tid: Number(tid), args: { name } }
    yield { name: 'thread_sort_index', ph: 'M', pid, tid: Number(tid), args: { sort_index: Number(tid) } }
  }
}

function stateEnteredBy(event: TraceEvent): { readonly node: string; readonly name: string } | null {
  if (event.type === 'node.state') return { node: event.node, name: event.state }
  if (event.type === 'node.away') return { node: event.node, name: 'away' }
  return event.type === 'node.crashed' ? { node: event.node, name: 'crashed' } : null
}

function stateSlice(pid: number, name: string, since: number, until: number): PerfettoEvent {
  return { name, cat: 'state', ph: 'X', pid, tid: STATE_TID, ts: since, dur: until - since }
}

type NonOperationEvent = Exclude<TraceEvent, { readonly type: `operation.${string}` }>

function* convertEvent(event: NonOperationEvent, pidOf: (node: string) => number): Generator<PerfettoEvent> {
  const ts = event.t
  const instant = (name: string, pid: number, tid: number, args: object): PerfettoEvent => ({
    name,
    cat: event.type,
    ph: 'i',
    pid,
    tid,
    ts,
    s: pid === RUN_PID ? 'g' : 't',
    args,
  })
  switch (event.type) {
    case 'message.sent':
    case 'message.duplicated':
    case 'message.delivered': {
      const isDelivery = event.type === 'message.delivered'
      const { id, from, to, message } = event
      const position = { pid: pidOf(isDelivery ? to : from), tid: MESSAGES_TID, ts }
      const verb = { 'message.sent': 'send', 'message.duplicated': 'duplicate', 'message.delivered': 'receive' }[
        event.type
      ]
      // The arrow is attached to the slices themselves. Separate flow events (s, f) bind by time only, so all messages
      // sent at one instant would appear to leave the same slice.
      const arrow = { bind_id: `0x${id.toString(16)}`, [isDelivery ? 'flow_in' : 'flow_out']: true }
      const args = { id, from, to, message }
      return yield {
        name: `${verb} ${message.type}`,
        cat: event.type,
        ph: 'X',
        ...position,
        dur: MIN_SLICE_US,
        ...arrow,
        args,
      }
    }
    case 'message.dropped': {
      const { id, from, to, reason, message } = event
      return yield instant(`lost ${message.type} (${reason})`, pidOf(from), MESSAGES_TID, { id, from, to, message })
    }
    case 'message.delayed': {
      const { id, from, to, due, message } = event
      return yield instant(`delayed ${message.type}`, pidOf(from), MESSAGES_TID, { id, from, to, due })
    }
    case 'timer.set':
    case 'timer.fired':
    case 'timer.cancelled':
      return yield instant(`${event.timer} ${event.type.slice('timer.'.length)}`, pidOf(event.node), TIMERS_TID, {})
    case 'intervention':
      return yield instant(event.text, RUN_PID, 0, {})
    case 'intervention.ended':
      return yield instant(`over: ${event.text}`, RUN_PID, 0, {})
    case 'claim.violated':
    case 'claim.pending':
    case 'claim.settled':
    case 'claim.undecided':
      return yield instant(`${event.type.slice('claim.'.length)}: ${event.claim}`, RUN_PID, 0, {})
    case 'limit':
      return yield instant(`limit: ${event.limit}`, RUN_PID, 0, {})
    case 'note':
      return yield instant(event.text, pidOf(event.node), LIFECYCLE_TID, {})
    // These produce no instant. `convertTrace` turns state changes into slices, and contexts are not exported.
    case 'node.state':
    case 'node.context':
      return
    default: {
      const { t: _, type, cause: __, untested: ___, instances: ____, node, ...args } = event
      return yield instant(type, pidOf(node), LIFECYCLE_TID, args)
    }
  }
}

/**
 * Returns the begin (`b`) or end (`e`) event of an operation. Operations of one client can overlap, so they are async
 * events, which the format pairs by id and draws on separate rows.
 */
function operationEvent(
  { id, client, operation: { type } }: OperationInvoked,
  pidOf: (node: string) => number,
  ph: 'b' | 'e',
  ts: number,
  args: object,
): PerfettoEvent {
  return { name: type, cat: 'operation', ph, pid: pidOf(client), tid: MESSAGES_TID, ts, id, args }
}
