// The liveness monitors. Each open saga waits for the orchestrator's next message, for one reason at a time.

import type { SagaSettings } from '../../patterns/saga/parameters.ts'
import { ORCHESTRATOR } from '../../patterns/saga/protocol/messages.ts'
import type { EventRef } from '../../sim/interventions/disturbance.ts'
import { sharedFold } from '../../sim/replay/traceFold.ts'
import type { MessageDelivered, MessageSent, TraceEvent } from '../../sim/trace.ts'
import { REPLY_MS } from '../common/answersRequests.ts'
import { deadlineMonitor, dueAfter } from '../common/ruleMonitor.ts'
import { type Commands, commandsFold, crashesDuring, type OrchestratorTrace, sagaOf } from './commands.ts'

/**
 * - `nextStep`, `nextCompensation`: a reply has let the saga move on.
 * - `stepRetry`, `compensationRetry`: a command has not succeeded yet.
 * - `stepRecovery`, `compensationRecovery`: the orchestrator has restarted.
 */
type Reason =
  'nextStep' | 'nextCompensation' | 'stepRetry' | 'compensationRetry' | 'stepRecovery' | 'compensationRecovery'

type MessageType = OrchestratorTrace['message']['type']
type ByType<Value> = { readonly [Type in MessageType]?: Value }

interface Wait {
  readonly saga: number
  /** Null while the orchestrator is down. */
  readonly reason: Reason | null
  readonly since: EventRef
  /** The latest command since the orchestrator started. */
  readonly command?: { readonly type: MessageType; readonly service: string }
}

export interface Progress {
  readonly commands: Commands
  readonly waits: readonly Wait[]
}

/** For each command, what its replies call for. The retry delay may start again at an error. */
const REASON_AFTER_REPLY: ByType<ByType<Reason>> = {
  execute: { done: 'nextStep', refused: 'nextCompensation', error: 'stepRetry' },
  compensate: { compensated: 'nextCompensation', error: 'compensationRetry' },
}

const isMovingOn = (reason: Reason | null) => reason === 'nextStep' || reason === 'nextCompensation'

const waitOf = ({ waits }: Progress, saga: number) => waits.find((wait) => wait.saga === saga)

/** True if the orchestrator has restarted, and has sent no command for this saga since. */
export const isRecovering = (progress: Progress, saga: number) =>
  waitOf(progress, saga)?.reason?.endsWith('Recovery') === true

function afterSending(
  { to, message }: MessageSent<OrchestratorTrace>,
  wait: Wait | undefined,
  commands: Commands,
  since: EventRef,
): Wait | undefined {
  const { type, saga } = message
  if (type === 'result' || sagaOf(commands, message).hasEnded) return undefined
  if (type === 'accepted')
    return wait ?? { saga, since, reason: crashesDuring(commands, message) > 0 ? 'stepRecovery' : 'nextStep' }
  // Going back to a step that is already undone does not repeat the compensation that is still missing.
  const { undone } = sagaOf(commands, message)
  if (wait?.reason === 'compensationRetry' && undone.includes(to) && !undone.includes(wait.command?.service ?? to))
    return wait
  // Repeating a command that has had its reply does not move the saga on.
  if (wait?.command?.type === type && wait.command.service === to && isMovingOn(wait.reason)) return wait
  return { saga, since, reason: type === 'execute' ? 'stepRetry' : 'compensationRetry', command: { type, service: to } }
}

function afterReply(
  { from, message }: MessageDelivered<OrchestratorTrace>,
  wait: Wait | undefined,
  since: EventRef,
): Wait | undefined {
  if (wait?.command?.service !== from || isMovingOn(wait.reason)) return wait
  const reason = REASON_AFTER_REPLY[wait.command.type]?.[message.type]
  return reason ? { ...wait, reason, since } : wait
}

function nextWaits(progress: Progress, event: TraceEvent<OrchestratorTrace>, id: number): readonly Wait[] {
  const { commands, waits } = progress
  const since = { id, t: event.t }
  const isSent = event.type === 'message.sent' && event.from === ORCHESTRATOR
  if (isSent || (event.type === 'message.delivered' && event.to === ORCHESTRATOR)) {
    const before = waitOf(progress, event.message.saga)
    const after =
      event.type === 'message.sent' ? afterSending(event, before, commands, since) : afterReply(event, before, since)
    return after === before ? waits : [...waits.filter((wait) => wait !== before), ...(after ? [after] : [])]
  }
  if (!('node' in event) || event.node !== ORCHESTRATOR) return waits
  if (event.type === 'node.crashed') return waits.map(({ saga }) => ({ saga, since, reason: null }))
  if (event.type !== 'node.restarted') return waits
  return waits.map(({ saga }) => {
    const reason = sagaOf(commands, { saga }).isCompensating ? 'compensationRecovery' : 'stepRecovery'
    return { saga, since, reason }
  })
}

export const progressFold = sharedFold<Progress, OrchestratorTrace>({
  start: { commands: commandsFold.start, waits: [] },
  next: (before, event, id) => {
    const commands = commandsFold.next(before.commands, event, id)
    const waits = nextWaits(before, event, id)
    return commands === before.commands && waits === before.waits ? before : { commands, waits }
  },
})

/** Requires the orchestrator to send the next command, or the result, of each saga that waits for this reason. */
export function proceedsInTime(reason: Reason, { retryDelay, attempts }: SagaSettings) {
  const withinMs = isMovingOn(reason) ? REPLY_MS : retryDelay + REPLY_MS
  // After that many errors, the built-in orchestrator calls on an operator. For a program, `saga-ends` takes over.
  const mayNeedOperator = (commands: Commands, { saga }: Wait) =>
    !isMovingOn(reason) && sagaOf(commands, { saga }).compensationErrors >= attempts
  return deadlineMonitor(
    progressFold,
    (_, { waits }) => waits.some((wait) => wait.reason === reason),
    ({ commands, waits }) =>
      waits
        .filter((wait) => wait.reason === reason && !mayNeedOperator(commands, wait))
        .map(({ since }) => dueAfter(since, withinMs)),
  )
}
