// The local transactions of a service, in both variants: when a step or a compensation starts, and what it commits.
// Each service records the sagas that it has processed, in the same transaction as their effect, which makes it
// idempotent (Richardson, Microservices Patterns §3.3.6).
// Simplified: all transactions take the same time, and any number of them can run concurrently.

import { type Effect, SYNC } from '../../../pattern-parts/node/effects.ts'
import type { HandlerResult } from '../../../pattern-parts/node/reducerMachine.ts'
import { shownFields } from '../../../pattern-parts/node/shownFields.ts'
import type { NodeInput } from '../../../sim/model.ts'
import type { Received } from '../../../sim/node.ts'
import type { SagaSettings } from '../parameters.ts'
import {
  afterCompensation,
  afterStep,
  type Entry,
  entryOf,
  type Ledger,
  latestRecords,
  readLedger,
  withEntry,
  writeEntry,
} from './ledger.ts'
import type { Command, Read, StepEvent } from './messages.ts'
import { shownList } from './shownList.ts'
import { type Finished, send, work } from './trace.ts'

/** What a command or an event asks the service to do. */
export interface Task {
  readonly kind: Command['type']
  readonly saga: number
  /** In a choreography, the event to acknowledge afterwards. */
  readonly trigger: StepEvent['type'] | null
}

/** An open local transaction. A crash rolls it back. */
interface Transaction extends Task {
  readonly id: number
  readonly isRejected: boolean
}

export interface ServiceContext {
  readonly settings: SagaSettings
  readonly ledger: Ledger
  readonly transactions: readonly Transaction[]
  readonly nextId: number
  /** True if an operator has asked the service to reject its next step. */
  readonly rejectsNext: boolean
}

export function startService({ settings, disk }: NodeInput<SagaSettings>): ServiceContext {
  return { settings, ledger: readLedger(disk), transactions: [], nextId: 1, rejectsNext: false }
}

/** How a variant responds to a task that does not start a transaction. */
interface Responses {
  duplicate(entry: Entry): readonly Effect[]
  readonly transientError: readonly Effect[]
}

/** Starts a transaction for the task, unless the task is a duplicate or meets a transient error. */
export function beginTransaction(
  { settings, ledger, transactions, nextId: id, rejectsNext }: ServiceContext,
  task: Task,
  { fail, random }: { readonly fail: boolean; readonly random: number },
  responses: Responses,
): HandlerResult<ServiceContext> {
  const isStep = task.kind === 'execute'
  if (settings.deduplication) {
    // A step is also a duplicate if its compensation arrived first.
    const entry = entryOf(ledger, task.saga)
    if (entry && (isStep || entry.state === 'undone')) return { effects: responses.duplicate(entry) }
    if (transactions.some(({ saga, kind }) => saga === task.saga && (isStep || kind === task.kind))) return {}
  }
  // The `fail` fault makes a service reject steps, and return errors for compensations.
  if ((random / 0x1_0000_0000) * 100 < settings.errorRate || (fail && !isStep))
    return { effects: responses.transientError }
  // A compensation rolls back its step if that is still open.
  const others =
    !isStep && settings.deduplication ? transactions.filter(({ saga }) => saga !== task.saga) : transactions
  return {
    update: {
      transactions: [...others, { ...task, id, isRejected: isStep && (fail || rejectsNext) }],
      nextId: id + 1,
      rejectsNext: rejectsNext && !isStep,
    },
    effects: [work(settings.serviceTime, 'finished', { job: id })],
  }
}

/** Closes a transaction, and returns the ledger entry to commit. Returns null if it has been rolled back. */
export function finishTransaction({ settings, ledger, transactions }: ServiceContext, { job }: Finished) {
  const task = transactions.find(({ id }) => id === job)
  if (!task) return null
  const before = entryOf(ledger, task.saga)
  const entry =
    task.kind === 'execute' ? afterStep(before, task.isRejected) : afterCompensation(before, settings.deduplication)
  return { task, entry, transactions: transactions.filter((other) => other !== task) }
}

/** Returns the ledger with the entry, and the effects that make the entry durable. */
export function commit({ ledger }: ServiceContext, saga: number, entry: Entry) {
  return { ledger: withEntry(ledger, saga, entry), effects: [writeEntry(saga, entry), SYNC] }
}

export const sharedHandlers = {
  read: ({ ledger }: ServiceContext, { from, message: { read } }: Received<Read>) => ({
    effects: [send(from, { type: 'records', read, records: latestRecords(ledger) })],
  }),
  refuseNext: () => ({ update: { rejectsNext: true } }),
}

const isCompensating = ({ transactions }: ServiceContext) => transactions.some(({ kind }) => kind === 'compensate')

export const serviceStates = {
  states: {
    idle: { guard: 'noTransaction', when: ({ transactions }: ServiceContext) => transactions.length === 0 },
    executing: {
      guard: 'onlySteps',
      when: (context: ServiceContext) => context.transactions.length > 0 && !isCompensating(context),
    },
    compensating: { guard: 'someCompensation', when: isCompensating },
  },
}

export const serviceFields = shownFields(({ transactions }: ServiceContext) => {
  const sagasOf = (wanted: Task['kind']) =>
    shownList(
      transactions.filter(({ kind }) => kind === wanted),
      ({ saga }) => saga,
    )
  return { executing: sagasOf('execute'), compensating: sagasOf('compensate') }
})
