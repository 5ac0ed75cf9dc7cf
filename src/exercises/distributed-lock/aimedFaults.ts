// The faults and requests whose timing depends on the program.
import { isNode } from '../../patterns/blank-page/protocol/cluster.ts'
import { US_PER_MS } from '../../sim/time.ts'
import type { AimedFault } from '../exercise.ts'

/** Delays the first message between nodes after `fromMs`. The link must reorder, or later messages would wait too. */
export function delayNextMessage(fromMs: number, byMs: number): AimedFault {
  return {
    linesFor: (event, { after }) => {
      if (event.type !== 'message.sent' || event.t < fromMs * US_PER_MS) return undefined
      const isBetweenNodes = isNode(event.from) && isNode(event.to) && event.from !== event.to
      return isBetweenNodes ? [`delay message ${event.id} +${byMs}ms at ${after(1)}`] : undefined
    },
  }
}

/** These clients ask just after the first one has got the lock. */
export function askDuringHold(clients: readonly string[]): AimedFault {
  return {
    linesFor: (event, { after }) =>
      event.type === 'operation.completed'
        ? clients.map((client) => `ask ${client} acquire hold=200 at ${after(1)}`)
        : undefined,
  }
}

/** Restarts the node as the client releases the lock, and before the news can reach it. */
export function restartAtRelease(client: string, node: string): AimedFault {
  return {
    linesFor: (event, { after }) =>
      event.type === 'message.sent' && event.from === client && event.message.type === 'release'
        ? [`crash ${node} at ${after(1)}`, `restart ${node} at ${after(10)}`]
        : undefined,
  }
}
