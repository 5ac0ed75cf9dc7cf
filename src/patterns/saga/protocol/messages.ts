// The messages of both variants. `saga` is the id of the client operation that started the saga.

export const CLIENT = 'client'
export const ORCHESTRATOR = 'orchestrator'
export const BUS = 'bus'

type SagaMessage<Type extends string> = { readonly type: Type; readonly saga: number }

/** Starts a saga. It goes to the orchestrator, or to the first service of a choreography. */
export type Request = SagaMessage<'request'>
/** The saga has started, so the client can stop retrying. */
export type Accepted = SagaMessage<'accepted'>
export type Outcome = 'completed' | 'compensated'
export type Result = SagaMessage<'result'> & { readonly outcome: Outcome }

export type Command = SagaMessage<'execute'> | SagaMessage<'compensate'>
/** `refused` is a business rejection, which is final. `error` is transient, so the command `of` can be retried. */
export type Reply =
  | SagaMessage<'done'>
  | SagaMessage<'refused'>
  | SagaMessage<'compensated'>
  | (SagaMessage<'error'> & { readonly of: Command['type'] })

/** An event of a choreography. They are listed in steps.ts. */
export type StepEvent = SagaMessage<`${string}-successfully` | `${string}-failed`>
/** The bus has stored the event `of` (`published`), or a subscriber has processed it (`ack`) or failed to (`nack`). */
export type Receipt = SagaMessage<'published' | 'ack' | 'nack'> & { readonly of: string }

export type EntryState = 'done' | 'refused' | 'undone'

/** `read` is the id of the reader's operation. */
export type Read = { readonly type: 'read'; readonly read: number }
/** A service's latest records, oldest first. */
export type Records = {
  readonly type: 'records'
  readonly read: number
  readonly records: readonly { readonly saga: number; readonly state: EntryState }[]
}

export type Message = Request | Accepted | Result | Command | Reply | StepEvent | Receipt | Read | Records

const isStepEvent = (type: string) => type.endsWith('-successfully') || type.endsWith('-failed')

/** True for the messages that make a service run a local transaction, apart from the client's request. */
export const isCommandOrEvent = (message: Message): message is Command | StepEvent =>
  message.type === 'execute' || message.type === 'compensate' || isStepEvent(message.type)

/** Reads are not part of a saga. */
export const isAboutSaga = (message: Message): message is Exclude<Message, Read | Records> =>
  message.type !== 'read' && message.type !== 'records'
