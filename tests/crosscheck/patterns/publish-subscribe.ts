// Naive checks of the publish-subscribe claims, each computed from the whole trace.
import { pick } from '../../../src/sim/random.ts'
import type { Settings } from '../../../src/sim/run.ts'
import type { TraceEvent, Untyped } from '../../../src/sim/trace.ts'
import type { Violation } from '../../../src/sim/violation.ts'
import { checkWaitsFinish, type Wait } from '../backlog.ts'
import {
  type CrossCheck,
  eventsOf,
  type FaultPeriod,
  type FinishedRun,
  faultPeriods,
  type NaiveVerdict,
} from '../naiveCheck.ts'

const SUBSCRIBERS = ['sub1', 'sub2', 'sub3', 'sub4']
const HANDLERS = ['email', 'analytics', 'gift']

const persistentSubscribers = ({ durable }: Settings) =>
  SUBSCRIBERS.filter((id) => durable === 'all' || (durable === 'notSub3' && id !== 'sub3'))

/** The messages that a node handled, in order. */
function handledBy(trace: readonly TraceEvent[], id: string) {
  let shown = {}
  return eventsOf(trace, 'node.context').flatMap(({ node, changes, t }) => {
    if (node !== id) return []
    shown = { ...shown, ...changes }
    return changes.got ? [{ t, ...(shown as { value: number; retained?: boolean }) }] : []
  })
}

/** The messages that were first sent by the publisher after the node had subscribed. */
function publishedFor({ trace, run }: FinishedRun, id: string) {
  const subscribed = trace.findIndex(
    (e) => e.type === 'message.delivered' && e.to === id && e.message.type === 'SUBACK',
  )
  if (subscribed < 0 && run.variant !== 'inTurn') return []
  const first = new Map<number, { t: number; at: number }>()
  for (const [at, event] of trace.entries()) {
    if (event.type !== 'message.sent' || !['publisher', 'users'].includes(event.from)) continue
    const { value } = event.message
    if (typeof value === 'number' && !first.has(value)) first.set(value, { t: event.t, at })
  }
  return [...first].filter(([, { at }]) => at > subscribed).map(([value, { t }]) => ({ value, t }))
}

function hasDuplicate({ trace }: FinishedRun, id: string): boolean {
  const values = handledBy(trace, id).flatMap(({ value, retained }) => (retained ? [] : [value]))
  return new Set(values).size < values.length
}

function hasGap(finished: FinishedRun, id: string): boolean {
  const handled = handledBy(finished.trace, id)
  return publishedFor(finished, id).some(({ value }) => {
    const next = handled.find((message) => message.value === value || (message.value > value && !message.retained))
    return next !== undefined && next.value !== value
  })
}

/** True if the node handled a message while a fault could keep its acknowledgement from the broker. */
function handlesWhileCutOff(finished: FinishedRun, id: string): boolean {
  const isOnItsLinks = (fault: FaultPeriod['fault']) =>
    fault.kind === 'partition' ||
    ((fault.kind === 'cut' || fault.kind === 'drop') &&
      [fault.link.a, fault.link.b].some((end) => end === id || end === '*'))
  const handled = handledBy(finished.trace, id)
  return faultPeriods(finished).some(
    ({ fault, from, to }) => isOnItsLinks(fault) && handled.some(({ t }) => from <= t && t <= to),
  )
}

function checkSafety(
  finished: FinishedRun,
  nodes: readonly string[],
  isViolatedAt: (id: string) => boolean,
): NaiveVerdict {
  const { trace } = finished
  if (nodes.some(isViolatedAt)) return 'violated'
  if (nodes.some((id) => handlesWhileCutOff(finished, id))) return 'held'
  const hasFault = trace.some(({ type }) => ['message.dropped', 'message.duplicated', 'node.crashed'].includes(type))
  return hasFault && nodes.some((id) => handledBy(trace, id).length > 0) ? 'held' : 'untested'
}

function checkAllDelivered(finished: FinishedRun, nodes: readonly string[]): NaiveVerdict {
  const setting = (id: string) => Number(finished.settings[id])
  const usualMs = 2000 + 10 * (setting('latency') + 4 * setting('jitter'))
  const hasFault = finished.run.interventions.some(({ kind }) => kind !== 'ask')
  const verdicts = nodes.map((id) => {
    const handled = handledBy(finished.trace, id)
    const waits: Wait[] = publishedFor(finished, id).map(({ value, t }) => ({
      from: t,
      to: handled.find((message) => message.value === value)?.t ?? Number.POSITIVE_INFINITY,
    }))
    const isOther = (node: string) => node !== id && nodes.includes(node)
    const tolerated = ({ fault }: FaultPeriod) =>
      'node' in fault ? isOther(fault.node) : 'link' in fault && (isOther(fault.link.a) || isOther(fault.link.b))
    const recoveryMs = hasFault ? 3 * setting('keepAlive') + 3000 + waits.length * (2 * setting('handleTime') + 12) : 0
    const hasLeft = finished.trace.some((event) => event.type === 'node.away' && event.node === id && event.t > 0)
    const longMs = hasLeft
      ? Number.POSITIVE_INFINITY
      : usualMs + 30 * setting('handleTime') + Math.min(recoveryMs, 63_000) + 100
    return checkWaitsFinish(finished, waits, { shortMs: usualMs + 5 * setting('handleTime'), longMs, tolerated })
  })
  return (['violated', 'borderline', 'held'] as const).find((verdict) => verdicts.includes(verdict)) ?? 'untested'
}

/** The receivers that have not processed the cited message. */
function receiversWithoutMessage({ trace, cited }: Violation<Settings, Untyped>): string[] {
  const published = cited('message.sent')[0]?.message.value
  return [...SUBSCRIBERS, ...HANDLERS].filter((id) => !handledBy(trace, id).some(({ value }) => value === published))
}

export const crossCheck: CrossCheck = {
  claims: {
    'at-most-once': (finished) => checkSafety(finished, SUBSCRIBERS, (id) => hasDuplicate(finished, id)),
    'exactly-once': (finished) =>
      checkSafety(
        finished,
        persistentSubscribers(finished.settings),
        (id) => hasDuplicate(finished, id) || hasGap(finished, id),
      ),
    'durable-gets-all': (finished) => checkAllDelivered(finished, persistentSubscribers(finished.settings)),
    'handlers-isolated': (finished) => checkAllDelivered(finished, HANDLERS),
  },
  derived: {
    'exactly-once': ({ trace, cited }) =>
      handledBy(trace, cited('node.context')[0]?.node ?? '')
        .slice(-1)
        .map(({ value }) => value),
    'durable-gets-all': receiversWithoutMessage,
    'handlers-isolated': receiversWithoutMessage,
  },
  typedRequest: (random, _, variant) =>
    `ask ${variant === 'mqtt' ? 'publisher' : 'users'} ${pick(random, ['publish', 'publish', 'clear'])}`,
}
