// A service in an orchestrated saga. It runs its step or its compensation on command, and replies after the commit.

import { type HandlerResult, reducerMachine } from '../../../pattern-parts/node/reducerMachine.ts'
import type { Received, Signal } from '../../../sim/node.ts'
import type { SagaSettings } from '../parameters.ts'
import {
  beginTransaction,
  commit,
  finishTransaction,
  type ServiceContext,
  serviceStates,
  sharedHandlers,
  startService,
} from './localTransactions.ts'
import { type Command, ORCHESTRATOR, type Read } from './messages.ts'
import { type Finished, send } from './trace.ts'

type Event = Received<Command | Read> | Finished | Signal<'refuseNext'>

const REPLIES = { done: 'done', refused: 'refused', undone: 'compensated' } as const

function handleCommand(context: ServiceContext, event: Received<Command>): HandlerResult<ServiceContext> {
  const { type: kind, saga } = event.message
  return beginTransaction(context, { kind, saga, trigger: null }, event, {
    // A step that arrives after its own compensation is rejected.
    duplicate: ({ state }) => [
      send(ORCHESTRATOR, { type: kind === 'execute' && state === 'undone' ? 'refused' : REPLIES[state], saga }),
    ],
    transientError: [send(ORCHESTRATOR, { type: 'error', of: kind, saga })],
  })
}

export const orchestratedServiceMachine = reducerMachine<ServiceContext, Event, SagaSettings>({
  id: 'service',
  start: startService,
  on: {
    execute: handleCommand,
    compensate: handleCommand,
    finished: (context, event) => {
      const finished = finishTransaction(context, event)
      if (!finished) return {}
      const { task, entry, transactions } = finished
      const { ledger, effects } = commit(context, task.saga, entry)
      const reply = send(ORCHESTRATOR, { type: REPLIES[entry.state], saga: task.saga })
      return { update: { ledger, transactions }, effects: [...effects, reply] }
    },
    ...sharedHandlers,
  },
  ...serviceStates,
})
