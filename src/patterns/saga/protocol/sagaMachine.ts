// The statechart of one saga. The orchestrator runs an instance of it for each open saga (Richardson, Microservices
// Patterns §4.2.2). It implements backward recovery: the transactions T1 … Tj are followed by the compensations
// Cj … C1 (Garcia-Molina & Salem 1987 §4).
// Simplified: there is no pivot (Richardson §4.3.2), so any step can be rejected and any step can be compensated.

import { assign, setup } from 'xstate'
import { diskRecords } from '../../../pattern-parts/node/diskRecords.ts'
import { instanceChart, reducerActions, type StateOf } from '../../../pattern-parts/node/instances.ts'
import type { Json } from '../../../sim/json.ts'
import { isSagaKey } from './ledger.ts'
import type { Command } from './messages.ts'

interface SagaContext {
  /** The index of the step that is being executed or compensated. */
  readonly step: number
  readonly stepCount: number
  /** The commands sent, and the errors received, since the saga reached this step. */
  readonly attempts: number
  readonly errors: number
  readonly maxAttempts: number
}

/** The replies of the current step's service, the retry timer, and the operator's action. */
export type SagaEvent =
  | { readonly type: 'done' | 'refused' | 'compensated' | 'retry' | 'resolve' }
  | { readonly type: 'error'; readonly of: Command['type'] }

const ACTIONS = reducerActions('logProgress', 'sendCommand', 'reportOutcome')

export type SagaAction = keyof typeof ACTIONS

/** An error from the step itself can arrive late, and says nothing about its compensation. */
const isCompensationError = (event: SagaEvent) => event.type === 'error' && event.of === 'compensate'

// Progress is logged before the command is sent. At worst, a restart repeats the command, and the service ignores it.
const startStep = ['resetCounters', 'logProgress', 'sendCommand'] as const
const resend = ['countAttempt', 'sendCommand'] as const
const compensatePreviousStep = [
  { guard: 'firstStep', target: 'compensated' },
  { target: 'compensating', reenter: true, actions: 'previousStep' },
] as const

export const sagaMachine = setup({
  types: {} as { context: SagaContext; events: SagaEvent; input: SagaContext },
  actions: {
    ...ACTIONS,
    nextStep: assign({ step: ({ context }) => context.step + 1 }),
    previousStep: assign({ step: ({ context }) => context.step - 1 }),
    resetCounters: assign({ attempts: 1, errors: 0 }),
    countAttempt: assign({ attempts: ({ context }) => context.attempts + 1 }),
    countError: assign({ errors: ({ context }) => context.errors + 1 }),
  },
  guards: {
    firstStep: ({ context }) => context.step === 0,
    lastStep: ({ context }) => context.step === context.stepCount - 1,
    noAttemptsLeft: ({ context }) => context.attempts >= context.maxAttempts,
    tooManyErrors: ({ context, event }) => isCompensationError(event) && context.errors + 1 >= context.maxAttempts,
    compensationFailed: ({ event }) => isCompensationError(event),
  },
}).createMachine({
  id: 'saga',
  context: ({ input }) => input,
  initial: 'executing',
  states: {
    executing: {
      entry: startStep,
      on: {
        done: [
          { guard: 'lastStep', target: 'completed' },
          { target: 'executing', reenter: true, actions: 'nextStep' },
        ],
        refused: compensatePreviousStep,
        // A step that never replied may still have committed, so it is compensated too.
        retry: [{ guard: 'noAttemptsLeft', target: 'compensating' }, { actions: resend }],
      },
    },
    compensating: {
      entry: startStep,
      on: {
        compensated: compensatePreviousStep,
        error: [
          { guard: 'tooManyErrors', target: 'stuck' },
          { guard: 'compensationFailed', actions: 'countError' },
        ],
        retry: { actions: resend },
      },
    },
    stuck: {
      entry: 'logProgress',
      // A late reply can show that the compensation succeeded after all.
      on: { resolve: 'compensating', compensated: compensatePreviousStep },
    },
    completed: { type: 'final', entry: ['logProgress', 'reportOutcome'] },
    compensated: { type: 'final', entry: ['logProgress', 'reportOutcome'] },
  },
})

export const sagaChart = instanceChart(sagaMachine, ACTIONS)

export type Phase = StateOf<typeof sagaMachine>

export interface Saga {
  readonly state: Phase
  readonly context: SagaContext
}

/** A record of the progress log. */
export type Progress = { readonly phase: Phase; readonly step: number }

export const progressRecords = diskRecords<Progress>(isSagaKey)

/** Returns null if the value is not a progress record, for example because the disk is corrupted. */
export function parseProgress(key: string, value: Json | undefined): Progress | null {
  const progress = progressRecords.read(key, value)
  return progress && progress.phase in sagaMachine.states && typeof progress.step === 'number' ? progress : null
}

/** Returns a saga that has just sent its first command for the given step. It runs no entry action. */
export function sagaAt({ phase, step }: Progress, stepCount: number, maxAttempts: number): Saga {
  return { state: phase, context: { step, stepCount, attempts: 1, errors: 0, maxAttempts } }
}
