// Follows the messages that miss a backlog objective: those that wait for too long, and dead letters.
import type { TraceFold } from '../../sim/replay/traceFold.ts'
import { US_PER_MS } from '../../sim/time.ts'
import type { Design } from '../design.ts'
import type { DesignTrace } from '../messages.ts'
import { type Backlog, backlogMonitor } from '../objectives/backlog.ts'
import { queueNodes } from '../objectives/claimsOf.ts'
import { messagesIn } from '../objectives/queueEvents.ts'

export interface LateMessages {
  readonly backlogs: readonly { readonly queue: string; readonly limitUs: number; readonly backlog: Backlog }[]
  readonly deadLetters: number
}

export function lateMessagesOf(design: Design): TraceFold<LateMessages, DesignTrace> {
  const queues = design.components.filter(({ kind }) => kind === 'queue').map(({ id }) => id)
  const watches = design.objectives
    .filter((objective) => objective.kind === 'backlog')
    .flatMap(({ queue, withinMs }) => (queue ? [queue] : queues).map((id) => ({ queue: id, withinMs })))
    .map(({ queue, withinMs }) => {
      const nodes = queueNodes(design, queue)
      return { queue, nodes, limitUs: withinMs * US_PER_MS, monitor: backlogMonitor(nodes, withinMs) }
    })
  return {
    start: {
      backlogs: watches.map(({ queue, limitUs, monitor }) => ({ queue, limitUs, backlog: monitor.start })),
      deadLetters: 0,
    },
    next({ backlogs, deadLetters }, event, id) {
      const isWatchedWrite = event.type === 'disk.synced' && watches.some(({ nodes }) => nodes.has(event.node))
      return {
        backlogs: watches.map(({ queue, limitUs, monitor }, index) => ({
          queue,
          limitUs,
          backlog: monitor.next(backlogs[index]?.backlog ?? monitor.start, event, id),
        })),
        deadLetters: deadLetters + (isWatchedWrite ? messagesIn('dead', event).length : 0),
      }
    },
  }
}

export function hasOverdueMessage(late: LateMessages, id: string, t: number): boolean {
  return overdueAgeUs({ ...late, backlogs: late.backlogs.filter(({ queue }) => queue === id) }, t) > 0
}

/** Returns the age at `t` of the oldest message that is over its limit, or 0 if none is. */
export function overdueAgeUs({ backlogs }: LateMessages, t: number): number {
  return backlogs.reduce((oldestUs, { limitUs, backlog }) => {
    const ageUs = t - (backlog.acceptedAt.first()?.value ?? t)
    return ageUs > limitUs ? Math.max(oldestUs, ageUs) : oldestUs
  }, 0)
}
