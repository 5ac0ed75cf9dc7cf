// The orchestrator. It routes each reply and timer to the statechart of its saga (sagaMachine.ts), and performs that
// statechart's actions. After a crash it restores the sagas from its progress log (Garcia-Molina & Salem 1987 §4–5).
// Simplified: there is only one orchestrator, and the delay between retries is constant.

import { type Effect, SYNC } from '../../../pattern-parts/node/effects.ts'
import { type HandlerResult, reduceEach, reducerMachine } from '../../../pattern-parts/node/reducerMachine.ts'
import { shownFields } from '../../../pattern-parts/node/shownFields.ts'
import type { NodeInput } from '../../../sim/model.ts'
import type { Received, Signal } from '../../../sim/node.ts'
import { SortedMap } from '../../../sim/sortedMap.ts'
import type { SagaSettings } from '../parameters.ts'
import { keyOf, sagaOfKey } from './ledger.ts'
import { CLIENT, type Outcome, type Reply, type Request } from './messages.ts'
import {
  type Phase,
  parseProgress,
  progressRecords,
  type Saga,
  type SagaAction,
  type SagaEvent,
  sagaAt,
  sagaChart,
} from './sagaMachine.ts'
import { servicesOf } from './steps.ts'
import { cancelTimer, type StepRetry, send, startTimer } from './trace.ts'

type OpenPhase = Exclude<Phase, Outcome>

interface Context {
  readonly settings: SagaSettings
  readonly services: readonly string[]
  readonly open: SortedMap<Saga>
  /** The ids of the open sagas in each phase, in ascending order. */
  readonly byPhase: Readonly<Record<OpenPhase, readonly number[]>>
  readonly outcomes: SortedMap<Outcome>
}

const isOutcome = (phase: Phase): phase is Outcome => phase === 'completed' || phase === 'compensated'

/** Stores the new state of a saga. Of a finished saga, only the outcome is kept. */
function store({ open, byPhase, outcomes }: Context, id: number, saga: Saga): Partial<Context> {
  const from = open.get(id)?.state
  const to = saga.state
  if (from === to) return { open: open.set(id, saga) }
  const others = from && !isOutcome(from) ? { ...byPhase, [from]: byPhase[from].filter((one) => one !== id) } : byPhase
  if (isOutcome(to)) return { open: open.delete(id), byPhase: others, outcomes: outcomes.set(id, to) }
  const ids = others[to].toSpliced(others[to].findLastIndex((one) => one < id) + 1, 0, id)
  return { open: open.set(id, saga), byPhase: { ...others, [to]: ids } }
}

function perform({ settings, services }: Context, id: number, saga: Saga, action: SagaAction): readonly Effect[] {
  const phase = saga.state
  const { step } = saga.context
  switch (action) {
    case 'logProgress':
      return [
        cancelTimer('retry', id),
        ...(settings.progressLog ? [progressRecords.write(keyOf(id), { phase, step }), SYNC] : []),
      ]
    case 'sendCommand':
      return [
        send(services[step] as string, { type: phase === 'executing' ? 'execute' : 'compensate', saga: id }),
        startTimer(settings.retryDelay, 'retry', id),
      ]
    case 'reportOutcome':
      return isOutcome(phase) ? [send(CLIENT, { type: 'result', saga: id, outcome: phase })] : []
  }
}

function dispatch(context: Context, id: number, event: SagaEvent): HandlerResult<Context> {
  const before = context.open.get(id)
  if (!before) return {}
  const { actions, records, ...saga } = sagaChart.step(id, before.state, before.context, event)
  const effects = actions.flatMap((action) => perform(context, id, saga, action))
  return { update: store(context, id, saga), effects: [...effects, ...records] }
}

/** A reply from any service but that of the current step is late or duplicated, so it is ignored. */
function handleReply(context: Context, { from, message }: Received<Reply>): HandlerResult<Context> {
  const saga = context.open.get(message.saga)
  return saga && from === context.services[saga.context.step] ? dispatch(context, message.saga, message) : {}
}

function handleRequest(context: Context, { message: { saga: id } }: Received<Request>): HandlerResult<Context> {
  const outcome = context.outcomes.get(id)
  if (outcome) return { effects: [send(CLIENT, { type: 'result', saga: id, outcome })] }
  const accept = send(CLIENT, { type: 'accepted', saga: id })
  if (context.open.has(id)) return { effects: [accept] }
  const saga = sagaAt({ phase: 'executing', step: 0 }, context.services.length, context.settings.attempts)
  return {
    update: store(context, id, saga),
    effects: [
      ...perform(context, id, saga, 'logProgress'),
      accept,
      ...perform(context, id, saga, 'sendCommand'),
      sagaChart.start(id, id),
    ],
  }
}

function recover({ settings, disk }: NodeInput<SagaSettings>): Context {
  const services = servicesOf(settings)
  const byPhase = { executing: [], compensating: [], stuck: [] }
  let context: Context = { settings, services, open: SortedMap.EMPTY, byPhase, outcomes: SortedMap.EMPTY }
  for (const [key, value] of Object.entries(disk)) {
    const id = sagaOfKey(key)
    const progress = parseProgress(key, value)
    if (id === null || !progress) continue
    context = { ...context, ...store(context, id, sagaAt(progress, services.length, settings.attempts)) }
  }
  return context
}

function resume(context: Context): Effect[] {
  return [
    // A crash can come after a saga's outcome has reached the disk, and before it has been recorded.
    ...[...context.outcomes].map(([id, outcome]) => sagaChart.recover(id, outcome)),
    ...[...context.open].flatMap(([id, saga]) => [
      sagaChart.recover(id, saga.state),
      ...(saga.state === 'stuck' ? [] : perform(context, id, saga, 'sendCommand')),
    ]),
  ]
}

type Event = Received<Request | Reply> | StepRetry | Signal<'resolve'>

/** The node's own state summarizes its sagas: it is the most serious phase that any of them is in. */
export const orchestratorMachine = reducerMachine<Context, Event, SagaSettings>({
  id: 'orchestrator',
  start: recover,
  onStart: resume,
  on: {
    request: handleRequest,
    done: handleReply,
    refused: handleReply,
    compensated: handleReply,
    error: handleReply,
    retry: (context, { about }) => dispatch(context, about, { type: 'retry' }),
    resolve: (context) =>
      reduceEach(context, {}, context.byPhase.stuck, (current, id) => dispatch(current, id, { type: 'resolve' })),
  },
  states: {
    idle: { guard: 'noOpenSaga', when: ({ open }) => open.size === 0 },
    executing: {
      guard: 'allExecuting',
      when: ({ open, byPhase }) => open.size > 0 && byPhase.executing.length === open.size,
    },
    compensating: {
      guard: 'someCompensating',
      when: ({ byPhase }) => byPhase.compensating.length > 0 && byPhase.stuck.length === 0,
    },
    waitingForHuman: { guard: 'someStuck', when: ({ byPhase }) => byPhase.stuck.length > 0 },
  },
})

export const orchestratorFields = shownFields(({ byPhase }: Context) => ({
  underWay: byPhase.executing,
  rollingBack: byPhase.compensating,
  needsHuman: byPhase.stuck,
}))
