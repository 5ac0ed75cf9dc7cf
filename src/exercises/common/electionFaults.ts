// The random faults of the bully and Raft exercises.
import { pick, type Random } from '../../sim/random.ts'
import { US_PER_MS } from '../../sim/time.ts'
import type { TraceTypes } from '../../sim/trace.ts'
import type { AimedFault } from '../exercise.ts'
import { sendingTests } from './sentBy.ts'

/** A longer delay would end in a burst of messages, and a node that syncs its disk for each one would fall behind. */
const DELAY_MS_MAX = 250

/** Draws cuts and delays on the links of one node each. Most are one-way, which keeps outdated leaders going. */
export function drawLinkFaults(random: Random, nodes: readonly string[], count: number, toMs: number): string[] {
  return Array.from({ length: count }, () => {
    const node = pick(random, nodes)
    const others = nodes.filter((other) => other !== node)
    const links = pick(random, [`*->${node}`, `${node}->*`, `${node}--*`, `${node}->${pick(random, others)}`])
    const fault = random.chance(60) ? `cut ${links}` : `delay +${random.int(20, DELAY_MS_MAX)}ms on ${links}`
    const fromMs = random.int(0, toMs - 100)
    return `${fault} from ${fromMs}ms to ${random.int(fromMs + 100, toMs)}ms`
  })
}

export function drawElectionRequests(random: Random, nodes: readonly string[], count: number, toMs: number): string[] {
  return Array.from({ length: count }, () => `do ${pick(random, nodes)} startElection at ${random.int(1, toMs)}ms`)
}

/** Crashes a node just after it has sent a message of one of these types, and soon restarts it. */
export function drawCrashOfSender<T extends TraceTypes = TraceTypes>(
  random: Random,
  types: readonly T['message']['type'][],
  toMs: number,
): AimedFault {
  const isTarget = sendingTests<T>().sending(pick(random, types))
  const fromUs = random.int(0, toMs) * US_PER_MS
  const delayMs = random.int(1, 10)
  const outageMs = random.int(1, pick(random, [20, 400]))
  return {
    linesFor: (event, { after }) =>
      isTarget(event) && event.t >= fromUs
        ? [`crash ${event.from} at ${after(delayMs)}`, `restart ${event.from} at ${after(delayMs + outageMs)}`]
        : undefined,
  }
}
