// The monitors of the orchestrator's replies to the client, and of the conditions under which it may send a command.

import type { SagaSettings } from '../../patterns/saga/parameters.ts'
import { keyOf } from '../../patterns/saga/protocol/ledger.ts'
import { type Command, ORCHESTRATOR, type Outcome } from '../../patterns/saga/protocol/messages.ts'
import { servicesOf } from '../../patterns/saga/protocol/steps.ts'
import { disksFold, durableRecord } from '../../sim/replay/diskSnapshot.ts'
import { US_PER_MS } from '../../sim/time.ts'
import type { MessageSent, TraceEvent } from '../../sim/trace.ts'
import { answersRequests, REPLY_MS } from '../common/answersRequests.ts'
import { ruleMonitor } from '../common/ruleMonitor.ts'
import { sendingTests } from '../common/sentBy.ts'
import {
  type Attempts,
  type Commands,
  commandsFold,
  crashesDuring,
  type OrchestratorTrace,
  recentStep,
  type SagaCommands,
  sagaOf,
} from './commands.ts'
import { isRecovering, progressFold } from './progress.ts'

/** The share of the retry delay that an attempt must be given. It allows for timers that start before a disk sync. */
const TOLERANCE = 0.9

const { sending } = sendingTests<OrchestratorTrace>()

/** Selects a command, and the result that takes its place after the last service. */
const sendingOrEnding =
  (command: Command['type'], outcome: Outcome) =>
  (event: TraceEvent<OrchestratorTrace>): event is MessageSent<OrchestratorTrace> =>
    event.type === 'message.sent' &&
    (event.message.type === command || (event.message.type === 'result' && event.message.outcome === outcome))

const isGoingForward = sendingOrEnding('execute', 'completed')

const isGoingBack = sendingOrEnding('compensate', 'compensated')

/** Requires a reply of one of these types to each request for a saga that `isSubject` selects. */
export function answersWith(
  types: readonly OrchestratorTrace['message']['type'][],
  isSubject: (saga: SagaCommands) => boolean,
) {
  return answersRequests({
    isServer: (node) => node === ORCHESTRATOR,
    withinMs: REPLY_MS,
    fold: commandsFold,
    requestKey: ({ message }, commands) =>
      message.type === 'request' && isSubject(sagaOf(commands, message)) ? String(message.saga) : null,
    replyKey: ({ message }) => (types.includes(message.type) ? String(message.saga) : null),
  })
}

export function savesBeforeStarting() {
  return ruleMonitor(
    disksFold,
    sending('accepted', 'execute'),
    ({ message }, disks) => durableRecord(disks, ORCHESTRATOR, keyOf(message.saga)) !== undefined,
  )
}

export function executesInOrder(settings: SagaSettings) {
  const services = servicesOf(settings)
  return ruleMonitor(commandsFold, isGoingForward, ({ to, message }, commands) => {
    const previous = message.type === 'result' ? services.at(-1) : services[services.indexOf(to) - 1]
    return previous === undefined ? null : sagaOf(commands, message).done.includes(previous)
  })
}

export function limitsAttempts({ attempts }: SagaSettings) {
  return ruleMonitor(
    commandsFold,
    sending('execute'),
    ({ to, message }, commands) => recentStep(commands, to, message).count < attempts,
  )
}

/** True if, by time `t` (µs), `count` attempts have either returned an error or had their full delay. */
function haveFailed(count: number, { firstAt, errors }: Attempts, t: number, { retryDelay }: SagaSettings): boolean {
  return t - firstAt >= (count - errors) * retryDelay * TOLERANCE * US_PER_MS
}

/** The orchestrator may also repeat its command each time the client repeats its request. */
export function waitsBeforeRetry(settings: SagaSettings) {
  return ruleMonitor(commandsFold, sending('execute'), ({ t, to, message }, commands) => {
    const step = recentStep(commands, to, message)
    const repeatedRequests = sagaOf(commands, message).requests - 1
    return step.count === 0 ? null : haveFailed(step.count - repeatedRequests, step, t, settings)
  })
}

/** An orchestrator that saves its count of attempts may lose one attempt in each crash. */
function mayGiveUp(
  { t, message }: MessageSent<OrchestratorTrace>,
  commands: Commands,
  settings: SagaSettings,
): boolean {
  const { isRefused, latest, attempts, requests } = sagaOf(commands, message)
  if (isRefused) return true
  const step = latest && !latest.isNeedless && attempts[latest.service]
  const required = settings.attempts - crashesDuring(commands, message)
  if (!step) return !latest && required <= 0
  return step.count >= required && haveFailed(required - (requests - 1), step, t, settings)
}

/** Judges the moment at which a saga turns back: either as the first reaction to a restart, or at any other time. */
export function givesUpOnlyOnFailure(when: 'onRestart' | 'otherwise', settings: SagaSettings) {
  return ruleMonitor(progressFold, isGoingBack, (event, progress) => {
    const { isCompensating, hasEnded } = sagaOf(progress.commands, event.message)
    if (hasEnded || isRecovering(progress, event.message.saga) !== (when === 'onRestart')) return null
    if (isCompensating) return true
    if (!mayGiveUp(event, progress.commands, settings)) return false
    // A result alone does not show that the orchestrator can compensate.
    return event.message.type === 'result' ? null : true
  })
}

/** A step may be in effect from its first `execute` until its service has refused or compensated it. */
export function awaitsCompensations(settings: SagaSettings) {
  const services = servicesOf(settings)
  return ruleMonitor(commandsFold, isGoingBack, ({ to, message }, commands) => {
    const { attempts, undone } = sagaOf(commands, message)
    const later = message.type === 'result' ? services : services.slice(services.indexOf(to) + 1)
    const started = later.filter((service) => attempts[service])
    return started.length === 0 ? null : started.every((service) => undone.includes(service))
  })
}

export function neverResumesSteps() {
  return ruleMonitor(commandsFold, sending('execute', 'compensate'), ({ message }, commands) =>
    sagaOf(commands, message).isCompensating ? message.type === 'compensate' : null,
  )
}

export function stopsAfterResult() {
  return ruleMonitor(commandsFold, sending('execute', 'compensate', 'result'), ({ message }, commands) => {
    if (message.type === 'result') return true
    return sagaOf(commands, message).hasEnded ? false : null
  })
}
