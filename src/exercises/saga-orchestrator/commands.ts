// A fold that tracks what the orchestrator has sent and received for each saga.

import {
  type Accepted,
  type Command,
  ORCHESTRATOR,
  type Reply,
  type Request,
  type Result,
} from '../../patterns/saga/protocol/messages.ts'
import type { SagaTrace } from '../../patterns/saga/protocol/trace.ts'
import { EMPTY, lookUp, type PersistentMap, put } from '../../sim/persistentMap.ts'
import { sharedFold } from '../../sim/replay/traceFold.ts'
import type { MessageDelivered, MessageSent } from '../../sim/trace.ts'

type Message = Request | Accepted | Result | Command | Reply

/** The monitors read only the messages that the orchestrator sends or receives, which all concern a saga. */
export interface OrchestratorTrace extends SagaTrace {
  readonly message: Message
}

/** The attempts at one step. */
export interface Attempts {
  /** When the first `execute` was sent, in µs. */
  readonly firstAt: number
  readonly count: number
  readonly errors: number
}

/** What the orchestrator has learned about a step since it last started, and may forget in a crash. */
interface RecentStep extends Attempts {
  readonly isDone: boolean
}

export interface SagaCommands {
  /** The number of times that the orchestrator had crashed when it first heard of the saga. */
  readonly earlierCrashes: number
  readonly requests: number
  /** By service. */
  readonly attempts: Readonly<Record<string, Attempts>>
  /** The latest `execute`. It is needless if the step was known to be done. */
  readonly latest: { readonly service: string; readonly isNeedless: boolean } | null
  /** The services whose `done` has arrived. */
  readonly done: readonly string[]
  /** The services that have refused their step or compensated it, so that it can no longer be in effect. */
  readonly undone: readonly string[]
  readonly isRefused: boolean
  /** True once a `compensate` has been sent. */
  readonly isCompensating: boolean
  readonly compensationErrors: number
  /** True once the result has been sent. */
  readonly hasEnded: boolean
}

export interface Commands {
  readonly sagas: PersistentMap<SagaCommands>
  readonly recent: PersistentMap<RecentStep>
  readonly crashes: number
}

const NEW_SAGA: Omit<SagaCommands, 'earlierCrashes'> = {
  requests: 0,
  attempts: {},
  latest: null,
  done: [],
  undone: [],
  isRefused: false,
  isCompensating: false,
  compensationErrors: 0,
  hasEnded: false,
}

const NO_ATTEMPTS: Attempts = { firstAt: 0, count: 0, errors: 0 }

type AboutSaga = Pick<Message, 'saga'>

export const sagaOf = ({ sagas, crashes }: Commands, { saga }: AboutSaga): SagaCommands =>
  lookUp(sagas, String(saga)) ?? { ...NEW_SAGA, earlierCrashes: crashes }

/** The number of times that the orchestrator has crashed since it first heard of the saga. */
export const crashesDuring = (commands: Commands, message: AboutSaga) =>
  commands.crashes - sagaOf(commands, message).earlierCrashes

export const recentStep = ({ recent }: Commands, service: string, { saga }: Message): RecentStep =>
  lookUp(recent, `${service} ${saga}`) ?? { ...NO_ATTEMPTS, isDone: false }

function update(commands: Commands, message: Message, changes: Partial<SagaCommands>): Commands {
  return { ...commands, sagas: put(commands.sagas, String(message.saga), { ...sagaOf(commands, message), ...changes }) }
}

function updateRecent(commands: Commands, service: string, message: Message, changes: Partial<RecentStep>): Commands {
  const step = { ...recentStep(commands, service, message), ...changes }
  return { ...commands, recent: put(commands.recent, `${service} ${message.saga}`, step) }
}

/** Applies the change both to all the attempts at the step, and to the recent ones. */
function updateAttempts(
  commands: Commands,
  service: string,
  message: Message,
  change: (before: Attempts) => Attempts,
): Commands {
  const { attempts } = sagaOf(commands, message)
  const updated = update(commands, message, {
    attempts: { ...attempts, [service]: change(attempts[service] ?? NO_ATTEMPTS) },
  })
  return updateRecent(updated, service, message, change(recentStep(commands, service, message)))
}

function recordSent(commands: Commands, { t, to, message }: MessageSent<OrchestratorTrace>): Commands {
  if (message.type === 'result') return update(commands, message, { hasEnded: true })
  if (message.type === 'compensate') return update(commands, message, { isCompensating: true })
  if (message.type !== 'execute') return commands
  const latest = { service: to, isNeedless: recentStep(commands, to, message).isDone }
  return updateAttempts(update(commands, message, { latest }), to, message, ({ firstAt, count, errors }) => ({
    firstAt: count === 0 ? t : firstAt,
    count: count + 1,
    errors,
  }))
}

function recordReceived(commands: Commands, { from, message }: MessageDelivered<OrchestratorTrace>): Commands {
  const { requests, done, undone, compensationErrors } = sagaOf(commands, message)
  switch (message.type) {
    case 'request':
      return update(commands, message, { requests: requests + 1 })
    case 'done': {
      // The orchestrator may ignore the reply to a command that it sent before its latest crash.
      const isDone = recentStep(commands, from, message).count > 0
      return update(updateRecent(commands, from, message, { isDone }), message, { done: [...done, from] })
    }
    case 'refused':
      return update(commands, message, { isRefused: true, undone: [...undone, from] })
    case 'compensated':
      return update(commands, message, { undone: [...undone, from] })
    case 'error':
      return message.of === 'compensate'
        ? update(commands, message, { compensationErrors: compensationErrors + 1 })
        : updateAttempts(commands, from, message, (before) => ({ ...before, errors: before.errors + 1 }))
    default:
      return commands
  }
}

export const commandsFold = sharedFold<Commands, OrchestratorTrace>({
  start: { sagas: EMPTY, recent: EMPTY, crashes: 0 },
  next: (commands, event) => {
    if (event.type === 'message.sent' && event.from === ORCHESTRATOR) return recordSent(commands, event)
    if (event.type === 'message.delivered' && event.to === ORCHESTRATOR) return recordReceived(commands, event)
    if (event.type !== 'node.crashed' || event.node !== ORCHESTRATOR) return commands
    return { ...commands, recent: EMPTY, crashes: commands.crashes + 1 }
  },
})
