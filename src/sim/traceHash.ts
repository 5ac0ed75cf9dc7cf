// The hash of a trace, which identifies a run's result. It is the hash of the trace file (see traceText.ts).
import { Fragment, JsonHash } from './jsonHash.ts'
import { isSending, type TraceEvent } from './trace.ts'

/** An incremental hash of a trace. */
export interface TraceHash {
  add(event: TraceEvent): void
  /** Returns the hash of the lines added so far, including their line breaks, as 16 hexadecimal digits. */
  digest(): string
}

export function createTraceHash(): TraceHash {
  const hash = new JsonHash()
  return { add: (event) => addLine(hash, event), digest: () => hash.digest() }
}

/** Returns the hash of a whole trace, as 16 hexadecimal digits. */
export function traceHash(trace: readonly TraceEvent[]): string {
  const hash = createTraceHash()
  for (const event of trace) hash.add(event)
  return hash.digest()
}

const LINE_START = new Fragment('{"t":')
const LINE_END = new Fragment('}\n')

/** Adds the characters of `traceLine(event)` and a line break. */
function addLine(hash: JsonHash, event: TraceEvent): void {
  hash.addFragment(LINE_START)
  hash.addThousandths(event.t)
  addFields(hash, event)
  hash.addFragment(LINE_END)
}

/** The text from an event's time to the value of its first field. */
const opening = (type: TraceEvent['type'], firstKey: string) => new Fragment(`,"type":"${type}","${firstKey}":`)
const nextKey = (key: string) => new Fragment(`,"${key}":`)

const SENT = opening('message.sent', 'id')
const DELIVERED = opening('message.delivered', 'id')
const CONTEXT = opening('node.context', 'node')
const STATE = opening('node.state', 'node')
const TIMER_SET = opening('timer.set', 'node')
const TIMER_FIRED = opening('timer.fired', 'node')
const TIMER_CANCELLED = opening('timer.cancelled', 'node')
const INVOKED = opening('operation.invoked', 'client')
const COMPLETED = opening('operation.completed', 'client')
const KEYS = {
  changes: nextKey('changes'),
  due: nextKey('due'),
  from: nextKey('from'),
  id: nextKey('id'),
  message: nextKey('message'),
  operation: nextKey('operation'),
  outcome: nextKey('outcome'),
  previous: nextKey('previous'),
  state: nextKey('state'),
  timer: nextKey('timer'),
  to: nextKey('to'),
  value: nextKey('value'),
}

// Most of a line is constant text, so the frequent events are spelt out, with their fields in the kernel's order.
function addFields(hash: JsonHash, event: TraceEvent): void {
  switch (event.type) {
    case 'message.sent':
    case 'message.delivered':
      hash.addField(event.type === 'message.sent' ? SENT : DELIVERED, event.id)
      hash.addField(KEYS.from, event.from)
      hash.addField(KEYS.to, event.to)
      return hash.addField(KEYS.message, event.message)
    case 'node.context':
      hash.addField(CONTEXT, event.node)
      return hash.addField(KEYS.changes, event.changes)
    case 'node.state':
      hash.addField(STATE, event.node)
      hash.addField(KEYS.state, event.state)
      return hash.addField(KEYS.previous, event.previous)
    case 'timer.set':
      hash.addField(TIMER_SET, event.node)
      hash.addField(KEYS.timer, event.timer)
      hash.addFragment(KEYS.due)
      return hash.addThousandths(event.due)
    case 'timer.fired':
    case 'timer.cancelled':
      hash.addField(event.type === 'timer.fired' ? TIMER_FIRED : TIMER_CANCELLED, event.node)
      return hash.addField(KEYS.timer, event.timer)
    case 'operation.invoked':
      hash.addField(INVOKED, event.client)
      hash.addField(KEYS.id, event.id)
      return hash.addField(KEYS.operation, event.operation)
    case 'operation.completed':
      hash.addField(COMPLETED, event.client)
      hash.addField(KEYS.id, event.id)
      hash.addField(KEYS.outcome, event.outcome)
      return hash.addField(KEYS.value, event.value)
    default:
      return addAnyFields(hash, event)
  }
}

const UNWRITTEN_FIELDS: ReadonlySet<string> = new Set(['cause', 'untested', 'instances'])

function addAnyFields(hash: JsonHash, event: TraceEvent): void {
  hash.addText(',"type":')
  hash.addValue(event.type)
  for (const key in event) {
    const value = event[key as keyof TraceEvent]
    if (value === undefined || key === 't' || key === 'type' || UNWRITTEN_FIELDS.has(key)) continue
    if (key === 'due' && isSending(event)) continue
    hash.addNextKey(key)
    if (key === 'due') hash.addThousandths(value as number)
    else hash.addValue(value)
  }
}
