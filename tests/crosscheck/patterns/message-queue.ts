// Naive checks of the message queue's claims, each computed from the whole trace.
import { pick } from '../../../src/sim/random.ts'
import type { TraceEvent } from '../../../src/sim/trace.ts'
import { checkWaitsFinish, type Wait, waitsAtHead } from '../backlog.ts'
import { type CrossCheck, eventsOf, faultPeriods, type NaiveCheck, verdictOver } from '../naiveCheck.ts'

interface Attempt extends Wait {
  readonly consumer: string
  readonly message: number
  readonly succeeded: boolean
}

/** Returns every attempt to process a message, and the messages that the consumers still hold at the end. */
function replayConsumers(trace: readonly TraceEvent[]) {
  const attempts: Attempt[] = []
  const holding = new Map<string, { messages: readonly number[]; from: number }>()
  const endAttempt = (consumer: string, to: number, succeeded: boolean) => {
    const { messages: [message] = [], from = 0 } = holding.get(consumer) ?? {}
    if (message !== undefined) attempts.push({ consumer, message, from, to, succeeded })
  }
  for (const event of trace) {
    if (event.type !== 'node.crashed' && !(event.type === 'node.context' && event.changes.holds)) continue
    const { holds = [], done } = event.type === 'node.context' ? event.changes : {}
    endAttempt(event.node, event.t, Boolean(done))
    holding.set(event.node, { messages: holds as number[], from: event.t })
  }
  for (const consumer of holding.keys()) endAttempt(consumer, Number.POSITIVE_INFINITY, false)
  return { attempts, held: [...holding.values()].flatMap(({ messages }) => messages) }
}

/** The queue's messages and dead letters after each change. */
function replayQueue(trace: readonly TraceEvent[]) {
  let shown = { waiting: [] as number[], handedOut: {}, setAside: [] as number[] }
  return eventsOf(trace, 'node.context').flatMap(({ node, changes, t }) => {
    if (node !== 'queue') return []
    shown = { ...shown, ...changes }
    return [{ t, live: [...Object.keys(shown.handedOut).map(Number), ...shown.waiting], dead: shown.setAside }]
  })
}

const notLost: NaiveCheck = (finished) => {
  const { trace, run } = finished
  const accepted = eventsOf(trace, 'message.sent').filter(({ message }) => message.type === 'sent')
  const { attempts, held } = replayConsumers(trace)
  const lastEventOf = (node: string, ...types: string[]) =>
    trace.findLast((e) => types.includes(e.type) && 'node' in e && e.node === node)
  const isDown = lastEventOf('queue', 'node.crashed', 'node.restarted')?.type === 'node.crashed'
  const lastOnDisk = new Map(
    trace.flatMap((event) => ('keys' in event ? event.keys.map((key) => [key, event.type]) : [])),
  )
  const { live = [], dead = [] } = replayQueue(trace).at(-1) ?? {}
  const isAtQueue = (call: number) =>
    isDown ? lastOnDisk.get(`message ${call}`) === 'disk.synced' : live.includes(call) || dead.includes(call)
  const transfers = new Map(trace.flatMap((e) => ('message' in e && e.message.type === 'message' ? [[e.id, e]] : [])))
  const inFlight = [...transfers.values()].filter(
    ({ type }) => type !== 'message.delivered' && type !== 'message.dropped',
  )
  const lost = accepted
    .map(({ message }) => Number(message.call))
    .filter((call) => !attempts.some(({ message, succeeded }) => message === call && succeeded))
    .filter(
      (call) => !isAtQueue(call) && !held.includes(call) && !inFlight.some(({ message }) => message.message === call),
    )
  // A paused or slow consumer may have unread messages, and a duplicated request can replace a message that was lost.
  const periods = faultPeriods(finished)
  const hasUnread = periods.some(({ fault, to }) => ['pause', 'slow'].includes(fault.kind) && to + 1e6 > run.until)
  if (lost.length > 0) return hasUnread ? 'borderline' : 'violated'
  const canLose =
    finished.settings.acknowledge !== true || periods.some(({ fault }) => /^disk(Lose|Corrupt)/.test(fault.kind))
  if (canLose && eventsOf(trace, 'message.duplicated').some(({ message }) => message.type === 'send'))
    return 'borderline'
  const hasFailure = eventsOf(trace, 'node.context').some(({ changes }) => changes.failed)
  return accepted.length > 0 && (periods.length > 0 || hasFailure) ? 'held' : 'untested'
}

const oneAtATime: NaiveCheck = ({ trace, settings }) => {
  const attempts = settings.consumers === 1 ? [] : replayConsumers(trace).attempts
  return verdictOver(attempts, (a) =>
    attempts.some((b) => a.message === b.message && a.consumer !== b.consumer && a.from < b.to && b.from < a.to),
  )
}

const queueDrains: NaiveCheck = (finished) => {
  const states = replayQueue(finished.trace)
  const waits = states.flatMap(({ t, live }, at) =>
    live
      .filter((message) => !states[at - 1]?.live.includes(message))
      .map((message) => {
        const left = states.find((later, index) => index > at && !later.live.includes(message))
        return { from: t, to: left?.t ?? Number.POSITIVE_INFINITY }
      }),
  )
  if (finished.settings.acknowledge !== true && waits.length === 0) return 'held'
  const setting = (id: string) => Number(finished.settings[id])
  const deliveries = finished.settings.deadLetterQueue === true ? setting('maxReceiveCount') : 5
  const workMs = (setting('prefetch') + 1) * setting('serviceTime') * (setting('jitter') > 0 ? 3 : 1)
  const longMs =
    15_000 +
    (deliveries + 1) * (setting('visibilityTimeout') + workMs + 6 * (setting('latency') + 4 * setting('jitter')))
  return checkWaitsFinish(finished, waitsAtHead(waits), {
    shortMs: deliveries * (setting('visibilityTimeout') + setting('serviceTime')),
    longMs,
  })
}

export const crossCheck: CrossCheck = {
  claims: { 'not-lost': notLost, 'one-at-a-time': oneAtATime, 'queue-drains': queueDrains },
  derived: {
    'queue-drains': ({ cited, all }) => {
      const key = cited('disk.written')[0]?.key
      const deliveries = all('message.sent').filter(({ message }) => message.type === 'message')
      return [deliveries.filter(({ message }) => `message ${message.message}` === key).length]
    },
  },
  typedRequest: (random) =>
    `ask producer send ${pick(random, ['', '', 'poison=true', 'poison=false', 'poison=constructor'])}`,
}
