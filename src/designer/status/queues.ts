// Whether the workers process the messages that each queue has accepted.

import { explain, say } from '../../pattern-api/say.ts'
import type { Status } from '../../pattern-api/status.ts'
import { describeWaiting } from '../../pattern-parts/status/messaging.ts'
import { findNoReply } from '../../pattern-parts/status/obstacles.ts'

import type { LocalizedText } from '../../text/localizedText.ts'
import { counted, toSentence } from '../../text/sentences.ts'
import { getsRequests } from '../control/configuration.ts'
import type { Queue, Worker } from '../design.ts'
import { findComponent, targetsOf } from '../document/wiring.ts'
import { reaches } from '../editing/reach.ts'
import { nodeIdsOf } from '../nodeIds.ts'
import { designFields } from '../shownFields.ts'
import { describeDown, serve, type Walk } from './calls.ts'
import { describeOverload } from './load.ts'
import { isFailing, type Now, worstTrouble } from './survey.ts'

/** This many messages may wait by chance, beyond those that the workers hold. */
const USUAL_BACKLOG = 10

const WORKERS_BEHIND = { en: 'the workers have fallen behind', fr: 'les workers ont pris du retard' }

type Queues = Pick<Now, 'design' | 'nodes'>

const queuesOf = ({ design }: Queues) => design.components.filter((component) => component.kind === 'queue')

function countIn({ nodes }: Queues, queues: readonly Queue[], field: 'messages' | 'deadLetters'): number {
  return queues.flatMap(nodeIdsOf).reduce((sum, node) => sum + (designFields.of(nodes[node])[field] ?? 0), 0)
}

export function describeDeadLetters(now: Queues): LocalizedText | undefined {
  const count = countIn(now, queuesOf(now), 'deadLetters')
  const en = ['# message is in a dead-letter queue', '# messages are in a dead-letter queue'] as const
  const fr = ['# message est en dead-letter queue', '# messages sont en dead-letter queue'] as const
  return count > 0 ? counted(count, en, fr) : undefined
}

/**
 * Returns the status of a queue that is stalled or long. `strain` names the loss or the slowness that the workers
 * suffer, if any.
 */
export function findBacklog(walk: Walk, strain: LocalizedText | undefined): Status | undefined {
  const queues = queuesOf(walk)
  return (
    queues.map((queue) => findStall(walk, queue)).find(Boolean) ??
    queues.map((queue) => findLongWait(walk, queue, strain)).find(Boolean)
  )
}

function workersOf({ design, phases }: Now, queue: Queue) {
  return targetsOf(design, queue.id).flatMap((id) => {
    const component = findComponent(design, id) as Worker
    const started = nodeIdsOf(component).filter((node) => getsRequests(phases[node]) || phases[node] === 'lost')
    return started.map((node) => ({ node, component }))
  })
}

function findStall(walk: Walk, queue: Queue): Status | undefined {
  const workers = workersOf(walk, queue)
  const damage = toSentence(describeWaiting(countIn(walk, [queue], 'messages')))
  for (const source of nodeIdsOf(queue)) {
    const obstacles = workers.map(({ node }) => findNoReply(walk, node, source))
    const [obstacle] = obstacles
    if (!obstacle || !obstacles.every(Boolean)) continue
    const cause =
      describeDown(
        walk,
        workers.map(({ node }) => node),
      ) ?? obstacle
    const effect = { en: 'messages go unprocessed', fr: 'des messages ne sont pas traités' }
    return explain({ level: 'behind', cause, effect }, walk.isRunning(source) ? damage : undefined)
  }
  const routes = walk.visits.filter(({ from }) => from === queue.id)
  const active = workers.filter(({ node }) => walk.isRunning(node))
  const trouble = worstTrouble(
    active.flatMap((worker) => routes.map(({ route }) => serve(walk, worker, { route, write: true }))),
  )
  if (!isFailing(trouble)) return undefined
  const effect = { en: 'workers fail to process messages', fr: 'le traitement des messages échoue' }
  return explain({ level: 'behind', cause: trouble.cause, effect }, damage)
}

function findLongWait(now: Now, queue: Queue, strain: LocalizedText | undefined): Status | undefined {
  const workers = workersOf(now, queue).filter(({ node }) => now.isRunning(node))
  const count = countIn(now, [queue], 'messages')
  const slots = workers.reduce((sum, { component }) => sum + component.workers, 0)
  if (count <= slots + (now.wasWorking ? USUAL_BACKLOG : USUAL_BACKLOG / 2)) return undefined
  const waiting = describeWaiting(count)
  // Beside idle workers, the messages have failed, and wait for their lease to expire.
  const busy = workers.reduce((sum, { node }) => sum + (designFields.of(now.nodes[node]).busy ?? 0), 0)
  const isDownstream = (id: string) => reaches(now.design, queue.id, id, 'calls-and-messages')
  const cause = strain ?? (busy >= slots / 2 ? WORKERS_BEHIND : describeOverload(now, isDownstream))
  return cause
    ? say('behind', `${cause.en}, and ${waiting.en}.`, `${cause.fr}, et ${waiting.fr}.`)
    : say('behind', `${waiting.en}.`, `${waiting.fr}.`)
}
