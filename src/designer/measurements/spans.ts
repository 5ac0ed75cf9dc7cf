// Follows each attempt and each delivery through a trace, as a span (Sigelman et al., "Dapper", 2010).
import { US_PER_MS } from '../../sim/time.ts'
import {
  isSending,
  type MessageDelivered,
  type MessageDuplicated,
  type MessageSent,
  type TraceEvent,
} from '../../sim/trace.ts'
import { isSynchronous } from '../control/configuration.ts'
import type { Design } from '../design.ts'
import type { DesignTrace } from '../messages.ts'
import { type Delivery, idIn, type Request, type Result, requestOf, resultOf } from '../messages.ts'
import { componentsByNode } from '../nodeIds.ts'
import { lookupIn } from './lookups.ts'

/** `refused`: the callee was killed. `cancel`: the job that made the call was cancelled. */
type WaitEnd = 'reply' | 'timeout' | 'crash' | 'refused' | 'cancel'

/** Times are in µs, and null until the thing has happened. */
export interface Span {
  /** The id of its message, and of the job that the message becomes. */
  readonly id: number
  readonly message: Request | Delivery
  readonly from: string
  readonly node: string
  readonly component: string
  /** True for a write that, after its work, keeps its worker until a standby has it. */
  readonly needsStandby: boolean
  /** The span of the job that made this call, if one did. */
  readonly parent: Span | null
  /** The attempts that its job made, in order. Copies made by the network are left out. */
  readonly calls: Span[]
  /** When the caller stopped waiting, and why. The copies of a message share this object. */
  readonly wait: { endedUs: number | null; endedBy: WaitEnd | null }
  /** When the call began to wait for room in its pool. It is `sentUs` if it did not wait. */
  readonly pooledUs: number
  readonly sentUs: number
  arrivedUs: number | null
  /** When it took a worker, and when the server's own work was done. */
  startedUs: number | null
  workedUs: number | null
  /** When the server replied, cancelled the job or crashed. */
  endedUs: number | null
  /** What the server replied, and when that reached the caller. */
  result: Result | null
  returnedUs: number | null
  /** True if a CDN replied with an expired entry. */
  isStale: boolean
}

/** Each phase is reported just after the span has recorded its time. */
export type Phase = 'sent' | 'arrived' | 'started' | 'worked' | 'ended'

/** It holds only the spans that are in progress, so its memory does not grow with the length of the trace. */
export class SpanTracker {
  /** The spans whose message is in flight or whose job is in progress, by id. */
  private readonly open = new Map<number, Span>()
  /** The spans whose reply is in flight, by the id of the reply. */
  private readonly returning = new Map<number, Span>()
  /** For each node, the attempts that it waits for, by call. */
  private readonly waits = new Map<string, Map<number, Span>>()
  private readonly components: ReturnType<typeof componentsByNode>
  private readonly report: (span: Span, phase: Phase, t: number) => void

  constructor(design: Design, report: SpanTracker['report']) {
    this.components = componentsByNode(design)
    this.report = report
    for (const node of this.components.keys()) this.waits.set(node, new Map())
  }

  add(event: TraceEvent<DesignTrace>): void {
    switch (event.type) {
      case 'message.sent':
        return this.onSent(event)
      case 'message.duplicated':
        return this.onDuplicated(event)
      case 'message.delivered':
        return this.onDelivered(event)
      case 'message.dropped':
        this.open.delete(event.id)
        this.returning.delete(event.id)
        return
      case 'timer.set':
        return this.onWork(event.timer, 'started', event.t)
      case 'timer.fired':
        this.stopWaiting(event.node, idIn('timeout', event.timer), event.t, 'timeout')
        return this.onWork(event.timer, 'worked', event.t)
      case 'node.crashed':
        return this.onCrash(event.node, event.t)
      default:
    }
  }

  /** Returns the calls whose caller is still waiting. */
  awaitedCalls(): Span[] {
    return [...this.waits.values()].flatMap((calls) => [...calls.values()])
  }

  private onSent(event: MessageSent<DesignTrace>): void {
    const message = event.message
    if (message.type === 'request' || message.type === 'delivery') return this.begin(event, message)
    if (message.type === 'cancel') return this.stopWaiting(event.from, message.call, event.t, 'cancel')
    const span = 'job' in message && message.type !== 'health' && this.open.get(message.job)
    if (!span) return
    if (message.type === 'cancelled') return this.onCancelled(span, event.t)
    span.result = resultOf(message)
    span.isStale = lookupIn(message) === 'stale'
    this.returning.set(event.id, span)
    this.end(span, event.t)
  }

  private onDuplicated(event: MessageDuplicated<DesignTrace>): void {
    const message = event.message
    if (message.type === 'request' || message.type === 'delivery') return this.begin(event, message)
    const span = this.returning.get(event.of)
    if (span) this.returning.set(event.id, span)
  }

  private begin(event: MessageSent<DesignTrace> | MessageDuplicated<DesignTrace>, message: Request | Delivery): void {
    const { id, from, to, t } = event
    const original = event.type === 'message.duplicated' ? this.open.get(event.of) : undefined
    const parent = message.type === 'request' && message.parent !== null ? this.open.get(message.parent) : undefined
    const component = this.components.get(to)
    const span: Span = {
      id,
      message,
      from,
      node: to,
      component: component?.id ?? to,
      needsStandby: message.type === 'request' && message.write && component !== undefined && isSynchronous(component),
      parent: parent ?? null,
      calls: [],
      wait: original?.wait ?? { endedUs: null, endedBy: null },
      pooledUs: message.type === 'request' ? t - Math.round((message.pooledMs ?? 0) * US_PER_MS) : t,
      sentUs: t,
      arrivedUs: null,
      startedUs: null,
      workedUs: null,
      endedUs: null,
      result: null,
      returnedUs: null,
      isStale: false,
    }
    this.open.set(id, span)
    if (message.type === 'request') this.waits.get(from)?.set(message.call, span)
    if (!original) parent?.calls.push(span)
    this.report(span, 'sent', t)
  }

  private onDelivered({ id, from, to, message, t }: MessageDelivered<DesignTrace>): void {
    if (message.type === 'reset') return this.onReset(from, to, t)
    const arriving = this.open.get(id)
    if (arriving) {
      arriving.arrivedUs = t
      return this.report(arriving, 'arrived', t)
    }
    const answered = this.returning.get(id)
    // An error that no job sent comes from the host of a killed replica.
    if (!answered && message.type === 'error' && message.failure.cause === 'refused')
      this.stopWaiting(to, message.call, t, 'refused')
    if (!answered) return
    this.returning.delete(id)
    answered.returnedUs ??= t
    if (answered.message.type === 'request') this.stopWaiting(answered.from, answered.message.call, t, 'reply')
  }

  private stopWaiting(node: string, call: number | null, t: number, reason: WaitEnd): void {
    if (call === null) return
    const waits = this.waits.get(node)
    const wait = waits?.get(call)?.wait
    if (!wait) return
    wait.endedUs = t
    wait.endedBy = reason
    waits?.delete(call)
  }

  private onWork(timer: string, phase: 'started' | 'worked', t: number): void {
    const span = this.open.get(idIn('work', timer) ?? -1)
    // A `slow` fault sets the timers of the work in progress again.
    if (!span || (phase === 'started' && span.startedUs !== null)) return
    if (phase === 'started') span.startedUs = t
    else span.workedUs = t
    this.report(span, phase, t)
  }

  private onCancelled(span: Span, t: number): void {
    if (span.startedUs !== null && span.workedUs === null) {
      span.workedUs = t
      this.report(span, 'worked', t)
    }
    this.end(span, t)
  }

  private onReset(killed: string, caller: string, t: number): void {
    for (const [call, { node }] of this.waits.get(caller) ?? [])
      if (node === killed) this.stopWaiting(caller, call, t, 'refused')
  }

  private onCrash(node: string, t: number): void {
    for (const span of this.open.values()) if (span.node === node && span.arrivedUs !== null) this.end(span, t)
    for (const call of this.waits.get(node)?.keys() ?? []) this.stopWaiting(node, call, t, 'crash')
  }

  private end(span: Span, t: number): void {
    span.endedUs = t
    this.open.delete(span.id)
    this.report(span, 'ended', t)
  }
}

/** True if a reply, or the refusal of a killed replica, has reached its caller. */
export function isAnswered({ returnedUs, wait }: Span): boolean {
  return returnedUs !== null || wait.endedBy === 'refused'
}

/** True if its caller, or one further upstream, has stopped waiting. */
export function isAbandoned(span: Span): boolean {
  return span.wait.endedUs !== null || (span.parent !== null && isAbandoned(span.parent))
}

/** Returns the spans of one request, in the order in which they began. `trace` may start with that request. */
export function spansOfRequest(
  design: Design,
  trace: Iterable<TraceEvent<DesignTrace>>,
  request: number,
): readonly Span[] {
  const spans: Span[] = []
  const tracker = new SpanTracker(design, (span, phase) => {
    if (phase === 'sent') spans.push(span)
  })
  for (const event of trace) if (!isSending(event) || requestOf(event.message) === request) tracker.add(event)
  return spans
}
