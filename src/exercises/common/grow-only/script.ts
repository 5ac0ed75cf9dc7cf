// The requests and aimed faults from which the checks of broadcast and of the counter are made.
import { clientIds, clientOf } from '../../../patterns/blank-page/protocol/cluster.ts'
import { ANSWER_MS } from '../../../patterns/blank-page/workloads/grow-only/claims.ts'
import { CONVERGENCE_S } from '../../../patterns/blank-page/workloads/grow-only/history.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import type { AimedFault, Scenario } from '../../exercise.ts'

/** The line that asks a client to write. `number` is 0 or more, and may repeat. */
export type Write = (client: string, number: number, atMs: number) => string

/** The longest that a client of a correct program waits for a reply. */
const REPLY_MS = ANSWER_MS + 100

export const readAll = (nodes: number, atMs: number): string[] =>
  clientIds(nodes).map((client) => `ask ${client} read at ${atMs}ms`)

/**
 * Has no other load than `lines`, whose last write or fault is at `lastMs`, since a later write could repair a loss by
 * accident. Every client then reads twice: at the deadline, and again in case a slow reply has pushed it back.
 */
export function thenSilence(nodes: number, lastMs: number, lines: readonly string[]) {
  const deadlineMs = lastMs + CONVERGENCE_S * 1000 + 100
  return {
    parameters: { nodes, requestRate: 0 },
    untilMs: deadlineMs + 2 * REPLY_MS,
    interventions: [...lines, ...readAll(nodes, deadlineMs), ...readAll(nodes, deadlineMs + REPLY_MS)],
  } satisfies Scenario
}

/** Crashes a node during or just after its first save in a period. A sync takes 1 ms. */
export function crashWhileSaving(node: string, fromMs: number, toMs: number, delayMs = 0.5): AimedFault {
  return {
    linesFor: (event, { after }) =>
      event.type === 'disk.written' &&
      event.node === node &&
      event.t >= fromMs * US_PER_MS &&
      event.t <= toMs * US_PER_MS
        ? [`crash ${node} at ${after(delayMs)}`, `restart ${node} at ${after(50)}`]
        : undefined,
  }
}

/** Holds back the first message from n1 to n2 in a period, and has the client read just before and after it arrives. */
export function lateMessage(fromMs: number, toMs: number, byMs: number): AimedFault {
  return {
    linesFor: (event, { after }) => {
      if (event.type !== 'message.sent' || event.from !== 'n1' || event.to !== 'n2') return undefined
      if (event.t < fromMs * US_PER_MS || event.t > toMs * US_PER_MS) return undefined
      const arrivalMs = (event.due - event.t) / US_PER_MS + byMs
      const reads = [100, 10].map((earlyMs) => `ask ${clientOf(event.to)} read at ${after(arrivalMs - earlyMs)}`)
      return [`delay message ${event.id} +${byMs}ms at ${after(1)}`, ...reads]
    },
  }
}
