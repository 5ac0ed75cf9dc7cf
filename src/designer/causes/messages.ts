// Why a message waited too long, became a dead letter, or was lost.
import { US_PER_MS } from '../../sim/time.ts'
import type { MessageSent } from '../../sim/trace.ts'
import { joinSentences } from '../../text/sentences.ts'
import type { Design, Queue } from '../design.ts'
import { targetsOf } from '../document/wiring.ts'
import { measureDesign } from '../measurements/measureDesign.ts'
import type { Severity } from '../measurements/measurements.ts'
import type { Outcomes } from '../measurements/outcomes.ts'
import type { DesignTrace, Failure } from '../messages.ts'
import { componentsByNode, nodeIdsOf } from '../nodeIds.ts'
import { acceptedMessage } from '../objectives/queueEvents.ts'
import * as account from './accountTexts.ts'
import { describeBottleneck, findBottleneck, findHoldUp, followWaits, summarizeBottleneck } from './bottleneck.ts'
import type { Cause, TracedViolation } from './cause.ts'
import * as texts from './causeTexts.ts'

/** Measures from the moment when the message was accepted. */
export function causeOfBacklog(design: Design, withinMs: number, violation: TracedViolation): Cause {
  const acceptance = violation.evidence[0] as MessageSent<DesignTrace>
  const { from: node, t: fromUs } = acceptance
  const untilUs = violation.event.t
  const measured = measureDesign(design, violation.trace, { fromUs, untilUs })
  const components = componentsByNode(design)
  const queue = components.get(node) as Queue
  const jobs = jobsOf(acceptedMessage(acceptance), violation)
  const lastFailure = jobs.findLast(({ failure }) => failure)?.failure ?? null
  const bottleneck = findBottleneck(design, measured, queue.id)
  const waits = lastFailure
    ? []
    : targetsOf(design, queue.id).flatMap((worker) => followWaits(design, worker, measured))

  const lengthUs = ({ delivery, endUs = untilUs }: Job) => endUs - delivery.t
  const [longest] = jobs.filter(({ isLost }) => !isLost).toSorted((a, b) => lengthUs(b) - lengthUs(a))
  const leaseUs = queue.leaseMs * US_PER_MS
  const isBlocked = lastFailure !== null || waits.some(({ isUnanswered }) => isUnanswered)
  const isLong = longest && !isBlocked && lengthUs(longest) > Math.min(leaseUs, (untilUs - fromUs) / 2)
  const worker = components.get(longest?.delivery.to ?? node)?.id as string
  const fate = isLong ? texts.longJob(worker, lengthUs(longest), leaseUs) : texts.deliveries(jobs.length, lastFailure)
  // Workers that have time to spare and finish their jobs quickly are not held up by what they call.
  const harmfulWaits = isBlocked || isLong ? waits : []

  const isDead = violation.evidence.length > 1
  const label = isDead ? account.LABELS.deadLetter : account.LABELS.lateMessage
  const told = jobs.filter((_, index) => index === 0 || index === jobs.length - 1)
  return {
    what: account.messageWaited(queue.id, { fromUs, untilUs }, isDead),
    marks: [{ node, label, isWrong: true }],
    steps: [
      { event: acceptance, says: account.accepts(node) },
      ...told.map((job) => ({ event: job.delivery, says: account.delivers(job.delivery, jobs.indexOf(job) + 1) })),
    ],
    diagram: {
      kind: 'lanes',
      bars: [{ node, label, from: fromUs, to: untilUs, isWrong: true }],
      points: told.map(({ delivery }) => ({ node: delivery.to, t: delivery.t, label: account.LABELS.delivery })),
      ...(!isDead && { line: { t: fromUs + withinMs * US_PER_MS, label: account.LABELS.timeLimit } }),
    },
    severity: severityOfBacklog(violation.outcomes, nodeIdsOf(queue)),
    main: bottleneck && !isLong ? summarizeBottleneck(design, bottleneck, measured) : fate,
    details: joinSentences([
      fate,
      texts.backlogReached(measured.components[queue.id]?.backlog?.maxMessages ?? 0),
      ...(bottleneck
        ? describeBottleneck(design, bottleneck, measured)
        : harmfulWaits.map((wait) => texts.waited(wait, false))),
    ]),
    // A dead letter has used up its deliveries, whatever kept the workers busy in between.
    holdUp: isDead ? undefined : findHoldUp(design, measured, violation.event, queue.id),
    bottleneck,
    failures: lastFailure ? [{ ...lastFailure, count: 1 }] : [],
    time: isLong ? [{ at: worker, activity: 'work', meanMs: lengthUs(longest) / US_PER_MS }] : [],
  }
}

/** One delivery of a message. It is lost if it never arrived, or if its worker crashed. */
interface Job {
  readonly delivery: MessageSent<DesignTrace>
  endUs?: number
  failure?: Failure
  isLost?: boolean
}

function jobsOf(message: number | null, { trace, event: violated }: TracedViolation): Job[] {
  const jobs = new Map<number, Job>()
  for (const event of trace) {
    if (event.t > violated.t) break
    if (event.type === 'node.crashed')
      for (const job of jobs.values()) job.isLost ||= job.delivery.to === event.node && job.endUs === undefined
    if (event.type === 'message.dropped') for (const job of jobs.values()) job.isLost ||= job.delivery.id === event.id
    if (event.type !== 'message.sent') continue
    const sent = event.message
    if (!('receipt' in sent) || sent.message !== message) continue
    const job = jobs.get(sent.receipt)
    if (sent.type === 'delivery') jobs.set(sent.receipt, { delivery: event })
    else if (job) job.endUs = event.t
    if (job && sent.type === 'nack') job.failure = sent.failure
  }
  return [...jobs.values()]
}

/** A dead letter is worse than any wait, even if a late message came first. */
function severityOfBacklog({ messages, nowUs }: Outcomes, nodes: readonly string[]): Severity {
  const own = [...messages.values()].filter(({ node }) => nodes.includes(node))
  const deadLetters = own.filter(({ isDead }) => isDead).length
  if (deadLetters > 0) return { unit: 'dead-letters', value: deadLetters }
  const waits = own.map(
    ({ acceptedUs, acknowledgedUs }): Severity => ({
      unit: 'wait-ms',
      value: Math.round(((acknowledgedUs ?? nowUs) - acceptedUs) / US_PER_MS),
      isLowerBound: acknowledgedUs === undefined,
    }),
  )
  return waits.reduce((longest, next) => (next.value > longest.value ? next : longest))
}

export function causeOfLoss({ evidence, event }: TracedViolation): Cause {
  const acceptance = evidence[0] as MessageSent<DesignTrace>
  const { from: node, t } = acceptance
  const mark = { node, label: account.LABELS.lostMessage, isWrong: true }
  return {
    what: account.messageLost(node, t),
    marks: [mark],
    steps: [{ event: acceptance, says: account.accepts(node) }],
    diagram: { kind: 'lanes', bars: [{ ...mark, from: t, to: event.t }] },
    severity: { unit: 'lost-messages', value: 1, isLowerBound: true },
    main: texts.noCopyLeft(node),
  }
}
