// A worker takes one message per free slot, runs its steps, and acknowledges. Each reply asks the queue for the next
// message. It also repeats its number of free slots every second, in case a message was lost or the queue restarted.
// Simplified: it offers its slots to each replica of the queue, and a poll can cross a delivery. A message that then
// finds no free slot waits in the worker, whatever its `queue` setting.

import type { Received } from '../../sim/node.ts'
import { getsRequests } from '../control/configuration.ts'
import type { Design, Worker } from '../design.ts'
import { type Delivery, isFailure, type Result } from '../messages.ts'
import { nodeIdsOf } from '../nodeIds.ts'
import type { Behaviour } from './program.ts'
import { createJob, finishWork, ownTimeMs, releaseWorker, submit } from './server.ts'
import { runSteps, type StepData, startSteps } from './steps.ts'
import type { Job, Task, Turn } from './turn.ts'

interface WorkerData extends StepData {
  /** For each node of its queue, how many messages from there the worker holds. */
  readonly held: Readonly<Record<string, number>>
}

type WorkerTurn = Turn<Worker, WorkerData>

const POLL_INTERVAL_MS = 1000
const NEXT_POLL = { type: 'pollInterval' }

function sourcesOf(worker: Worker, { components, connections }: Design): readonly string[] {
  const feedsWorker = (id: string) => connections.some(({ from, to }) => from === id && to === worker.id)
  return components.filter(({ id }) => feedsWorker(id)).flatMap(nodeIdsOf)
}

function slotsOf({ state: { id, component, configuration } }: WorkerTurn): number {
  return getsRequests(configuration.phases[id]) ? component.workers : 0
}

function poll(turn: WorkerTurn): void {
  for (const [source, held] of Object.entries(turn.state.data.held))
    turn.send(source, { type: 'poll', slots: Math.max(0, slotsOf(turn) - held) })
  turn.startTimer(NEXT_POLL.type, POLL_INTERVAL_MS, NEXT_POLL)
}

/** Returns the new number of messages from that source. */
function changeHeld({ state }: WorkerTurn, source: string, change: number): number {
  const count = (state.data.held[source] ?? 0) + change
  state.data = { ...state.data, held: { ...state.data.held, [source]: count } }
  return count
}

function reply(turn: WorkerTurn, { id: job, from, message: delivery }: Job<Delivery>, result: Result): void {
  const { request, message, receipt } = delivery
  const isFree = changeHeld(turn, from, -1) < slotsOf(turn)
  if (isFailure(result)) turn.send(from, { type: 'nack', job, request, message, receipt, isFree, failure: result })
  else turn.send(from, { type: 'ack', job, request, message, receipt, isFree })
}

const PROCESS: Task<Delivery, WorkerTurn> = {
  meanMs: ownTimeMs,
  perform: (turn, job) =>
    runSteps(turn, job, turn.state.component.steps, (later, result) => {
      reply(later as WorkerTurn, job, result)
      releaseWorker(later)
    }),
  refuse: reply,
}

export const worker: Behaviour<Worker, WorkerData> = {
  start: (component, _, design) => ({
    ...startSteps(design),
    held: Object.fromEntries(sourcesOf(component, design).map((source) => [source, 0])),
  }),
  onStart: poll,
  onUpdate(turn, before) {
    const { id, configuration } = turn.state
    if (configuration.phases[id] !== before.phases[id]) poll(turn)
  },
  on: {
    pollInterval: poll,
    delivery(turn, event: Received<Delivery>) {
      changeHeld(turn, event.from, 1)
      const fails = event.fail || turn.chance(turn.state.component.errorPercent)
      // The message's id is the idempotency key, so that every delivery of it has the same one.
      const job = createJob(event, PROCESS, fails, Number.POSITIVE_INFINITY, event.message.message)
      submit(turn, job, Number.POSITIVE_INFINITY)
    },
    work: finishWork,
  },
}
