// Finds where the errors and the time of a violation came from, by measuring the period that led to it.
import type { Design, Objective, Queue, SuccessTarget } from '../../designer/design.ts'
import { callsWithoutTimeout } from '../../designer/document/warnings.ts'
import { stepsOf, targetsOf } from '../../designer/document/wiring.ts'
import { measureDesign } from '../../designer/measurements/measureDesign.ts'
import type { ComponentMeasurements, Measurements } from '../../designer/measurements/measurements.ts'
import type { DesignTrace, Failure, Reply } from '../../designer/messages.ts'
import { componentsByNode } from '../../designer/nodeIds.ts'
import { type Target, targetIn, WINDOW_US, windowEnd } from '../../designer/objectives/successWindows.ts'
import { describeObjective } from '../../designer/objectives/wording.ts'
import { US_PER_MS } from '../../sim/time.ts'
import type { MessageSent, OperationInvoked, TraceEvent } from '../../sim/trace.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import * as texts from './causeTexts.ts'
import { nameComponents } from './componentNames.ts'
import { longestJob } from './longestJob.ts'
import type { ViolationCause } from './weakPoints.ts'

/** `at` is the time of the violation (µs), and `evidence` has the ids of the events that prove it. */
interface TracedViolation {
  readonly trace: Iterable<TraceEvent<DesignTrace>>
  readonly at: number
  readonly evidence: readonly number[]
  /** When the run's fault ended (µs). Only a `recovery` objective needs it. */
  readonly faultEndUs: number
}

/** A replica whose workers were taken for this share of the time has run out of them. */
const SATURATED_PERCENT = 85
/** An error or a wait is only named if it makes up this share of the whole. */
const NOTABLE_SHARE = 0.15
const NAMED_MAX = 2
/** A callee is named if the workers of its caller spent this share of their busy time waiting for it. */
const WAITING_PERCENT = 33
/** Of several clients, one is named if it caused this share of a component's requests. */
const MAIN_CLIENT_PERCENT = 60

export function findCause(design: Design, objective: Objective, violation: TracedViolation): ViolationCause {
  const cause = measureCause(design, objective, violation)
  return { ...cause, text: nameComponents(cause.text, design), summary: nameComponents(cause.summary, design) }
}

function measureCause(design: Design, objective: Objective, violation: TracedViolation): ViolationCause {
  const unmeasured = (text: LocalizedText) => ({ text, summary: text, bottleneck: null, failures: [], time: [] })
  switch (objective.kind) {
    case 'success':
      return causeOfFailedRequests(design, objective, 0, violation)
    case 'recovery': {
      const firstWindowUs = violation.faultEndUs + Math.round(objective.afterMs * US_PER_MS)
      return causeOfFailedRequests(design, objective, firstWindowUs, violation)
    }
    case 'backlog':
      return causeOfBacklog(design, violation)
    case 'no-duplicate-write':
      return unmeasured(explainDuplicate(design, violation))
    case 'database-calls':
    case 'no-lost-message':
      return unmeasured(describeObjective(objective).failure)
  }
}

/** Counts the requests of the window that was violated, and measures the load from the first of them that failed. */
function causeOfFailedRequests(
  design: Design,
  objective: SuccessTarget,
  firstWindowUs: number,
  violation: TracedViolation,
): ViolationCause {
  const period = { fromUs: firstEvidence(violation).t, untilUs: violation.at }
  const endUs = windowEnd(firstWindowUs, period.fromUs)
  const window = { fromUs: endUs - WINDOW_US, untilUs: endUs }
  const { counts, withinMs } = targetIn(design, objective)
  const isInWindow = (request: OperationInvoked<DesignTrace>) =>
    request.t >= window.fromUs && request.t < endUs && counts(request)
  const { total, failed, late } = sortRequests(violation, isInWindow, withinMs * US_PER_MS)
  const includes = ({ id }: OperationInvoked<DesignTrace>) => failed.has(id) || late.has(id)
  const measured = measureDesign(design, violation.trace, { ...period, includes })
  // A request that is still waiting at the end of the period is explained by where it waits.
  const errors = measured.failures.filter(({ cause }) => cause !== 'unanswered')
  const failures = failed.size >= NOTABLE_SHARE * late.size ? notable(errors, ({ count }) => count) : []
  const totalMs = measured.time.reduce((sum, { meanMs }) => sum + meanMs, 0)
  const time = totalMs >= NOTABLE_SHARE * withinMs ? notable(measured.time, ({ meanMs }) => meanMs) : []
  const bottleneck = findBottleneck(design, measured)
  const tally = { total, failed: failed.size, late: late.size }
  const sentences = [
    texts.requestsMissed(window, tally),
    time.length > 0 && texts.timeSpent(time),
    failures.length > 0 && texts.errors(failures, failed.size),
    ...(bottleneck ? describeBottleneck(design, bottleneck, measured) : []),
  ]
  // A timeout only says who gave up. The time says what the requests were waiting for.
  const ranOutOfTime = failed.size < late.size || ['timeout', 'deadline'].includes(failures[0]?.cause ?? '')
  const [mainCause = false] = [
    ...(bottleneck ? [summarizeBottleneck(design, bottleneck, measured)] : []),
    ...(ranOutOfTime ? measured.time.map(texts.mainDelay) : failures.map(texts.mainError)),
  ]
  const summary = joinSentences([texts.tooManyMissed(tally), mainCause])
  return { text: joinSentences(sentences), summary, bottleneck, failures, time }
}

/** Finds the requests that had failed or were late at the time of the violation. One that still hangs is `late`. */
function sortRequests(
  violation: TracedViolation,
  counts: Target['counts'],
  limitUs: number,
): { total: number; failed: ReadonlySet<number>; late: ReadonlySet<number> } {
  const open = new Map<number, number>()
  const [failed, late] = [new Set<number>(), new Set<number>()]
  let total = 0
  for (const event of eventsUntil(violation)) {
    if (event.type === 'operation.invoked' && counts(event)) {
      open.set(event.id, event.t)
      total += 1
    }
    if (event.type !== 'operation.completed') continue
    const start = open.get(event.id)
    if (start === undefined) continue
    open.delete(event.id)
    if (event.outcome !== 'ok') failed.add(event.id)
    else if (event.t - start > limitUs) late.add(event.id)
  }
  for (const [id, start] of open) if (start + limitUs <= violation.at) late.add(id)
  return { total, failed, late }
}

/** Measures from the moment when the message was accepted. */
function causeOfBacklog(design: Design, violation: TracedViolation): ViolationCause {
  const acceptance = firstEvidence(violation) as MessageSent<DesignTrace>
  const period = { fromUs: acceptance.t, untilUs: violation.at }
  const measured = measureDesign(design, violation.trace, period)
  const components = componentsByNode(design)
  const { id: queue, leaseMs } = components.get(acceptance.from) as Queue
  const { job: message } = acceptance.message as Extract<Reply, { type: 'stored' }>
  let deliveries = 0
  let lastFailure: Failure | null = null
  for (const event of eventsUntil(violation)) {
    const sent = event.type === 'message.sent' ? event.message : null
    if (sent?.type === 'delivery' && sent.message === message) deliveries += 1
    if (sent?.type === 'nack' && sent.message === message) lastFailure = sent.failure
  }
  const bottleneck = findBottleneck(design, measured)
  const isDead = violation.evidence.length > 1
  const maxMessages = measured.components[queue]?.backlog?.maxMessages ?? 0
  const waits = lastFailure ? [] : targetsOf(design, queue).flatMap((worker) => followWaits(design, worker, measured))
  const waited = texts.messageWaited(queue, period, isDead, maxMessages)
  const load = bottleneck
    ? describeBottleneck(design, bottleneck, measured)
    : waits.map((wait) => texts.waited(wait, false))
  const job = longestJob(eventsUntil(violation), message, violation.at)
  const leaseUs = leaseMs * US_PER_MS
  const isBlocked = lastFailure !== null || waits.some(({ isUnanswered }) => isUnanswered)
  if (job && !isBlocked && job.durationUs > Math.min(leaseUs, (period.untilUs - period.fromUs) / 2)) {
    const worker = components.get(job.node)?.id as string
    const summary = joinSentences([waited, texts.longJob(worker, job.durationUs, leaseUs)])
    const time = [{ at: worker, activity: 'work', meanMs: job.durationUs / US_PER_MS } as const]
    return { text: joinSentences([summary, ...load]), summary, bottleneck, failures: [], time }
  }
  const delivered = texts.deliveries(deliveries, lastFailure)
  const summary = joinSentences([waited, bottleneck ? summarizeBottleneck(design, bottleneck, measured) : delivered])
  const failures = lastFailure ? [{ ...lastFailure, count: 1 }] : []
  return { text: joinSentences([waited, delivered, ...load]), summary, bottleneck, failures, time: [] }
}

/** Names the first repetition on the way to the write: a retry, or a redelivery. */
function explainDuplicate(design: Design, violation: TracedViolation): LocalizedText {
  const first = firstEvidence(violation) as MessageSent<DesignTrace>
  const { request, path } = first.message as Extract<Reply, { type: 'written' }>
  const components = componentsByNode(design)
  const idOf = (node: string) => components.get(node)?.id ?? node
  const written = texts.writtenTwice(idOf(first.from), first.t, violation.at)
  for (const event of eventsUntil(violation)) {
    if (event.type !== 'message.sent') continue
    const sent = event.message
    if ((sent.type !== 'request' && sent.type !== 'delivery') || sent.request !== request) continue
    if (sent.path !== '' && !`${path}.`.startsWith(`${sent.path}.`)) continue
    const [from, to] = [idOf(event.from), idOf(event.to)]
    if (sent.type === 'request' && sent.attempt > 1) return joinSentences([written, texts.retried(from, to)])
    if (sent.type === 'delivery' && sent.receipt > 1) return joinSentences([written, texts.redelivered(from, to)])
  }
  return written
}

/** A caller runs out of workers when its callee does, so the bottleneck is a saturated component that calls no other. */
function findBottleneck(design: Design, { components }: Measurements): string | null {
  const isSaturated = (id: string) => (components[id]?.busiestReplicaPercent ?? 0) >= SATURATED_PERCENT
  const waitsForSaturated = (id: string): boolean =>
    !components[id]?.backlog && targetsOf(design, id).some((target) => isSaturated(target) || waitsForSaturated(target))
  return design.components.find(({ id }) => isSaturated(id) && !waitsForSaturated(id))?.id ?? null
}

function summarizeBottleneck(design: Design, id: string, measured: Measurements): LocalizedText {
  const last = followWaits(design, id, measured).at(-1)
  return last ? texts.blockedBy(id, last.callee) : texts.saturated(id, measured.components[id] as ComponentMeasurements)
}

/** Also says what its workers waited for, who sent its load, and the hit rate of the caches that protect it. */
function describeBottleneck(design: Design, id: string, measured: Measurements): LocalizedText[] {
  const { components } = measured
  const load = components[id] as ComponentMeasurements
  const waits = followWaits(design, id, measured)
  const caches = design.components
    .flatMap(stepsOf)
    .flatMap(({ step }) => ('call' in step && step.call === id && step.cache !== undefined ? [step.cache] : []))
  const hitRates = [...new Set(caches)].flatMap((cache) => {
    const hitPercent = components[cache]?.hitPercent ?? null
    return hitPercent === null ? [] : [texts.hitRate(cache, hitPercent)]
  })
  return [
    texts.saturated(id, load),
    ...waits.map((wait, index) => texts.waited(wait, index === 0)),
    // No client is to blame for workers that wait for lost calls.
    ...(waits.some(({ isUnanswered }) => isUnanswered) ? [] : describeMainClient(design, id, load)),
    ...hitRates,
  ]
}

/** Returns the call for which a component's workers waited longest, then the same for that callee, and so on. */
function followWaits(design: Design, caller: string, measured: Measurements): texts.Wait[] {
  const [longest] = measured.components[caller]?.waits ?? []
  if (!longest || longest.percent < WAITING_PERCENT) return []
  const isUnanswered = longest.unansweredPercent > longest.percent / 2
  const hasTimeout = !callsWithoutTimeout(design).some(({ from, to }) => from === caller && to === longest.callee)
  const further = isUnanswered ? [] : followWaits(design, longest.callee, measured)
  return [{ ...longest, caller, isUnanswered, hasTimeout }, ...further]
}

function describeMainClient(design: Design, id: string, load: ComponentMeasurements): LocalizedText[] {
  if (design.components.filter(({ kind }) => kind === 'client').length === 1) return []
  return Object.entries(load.receivedByClient).flatMap(([client, count]) => {
    const percent = (100 * count) / load.received
    return percent >= MAIN_CLIENT_PERCENT ? [texts.mainClient(id, client, percent)] : []
  })
}

/** `items` are sorted from the largest. */
function notable<Item>(items: readonly Item[], sizeOf: (item: Item) => number): Item[] {
  const total = items.reduce((sum, item) => sum + sizeOf(item), 0)
  return items.filter((item, index) => index === 0 || sizeOf(item) >= NOTABLE_SHARE * total).slice(0, NAMED_MAX)
}

function firstEvidence({ trace, evidence }: TracedViolation): TraceEvent<DesignTrace> {
  let id = 0
  for (const event of trace) if (id++ === evidence[0]) return event
  throw new Error('A violation has no evidence.')
}

function* eventsUntil({ trace, at }: TracedViolation): Generator<TraceEvent<DesignTrace>> {
  for (const event of trace) {
    if (event.t > at) return
    yield event
  }
}

function joinSentences(sentences: readonly (LocalizedText | false)[]): LocalizedText {
  const present = sentences.filter((sentence) => sentence !== false)
  return { en: present.map(({ en }) => en).join(' '), fr: present.map(({ fr }) => fr).join(' ') }
}
