// Writes the clients' side of a scenario, and makes it long enough for a stuck request to miss its deadline.
import { WAIT_S } from '../../patterns/blank-page/workloads/distributed-lock/claims.ts'
import type { Scenario } from '../exercise.ts'

export type Turn = readonly [client: string, atMs: number, holdMs: number]

/** The time allowed for passing the lock on, when estimating the end of the last turn. */
const HANDOVER_MS = 150

/** The deadline, and time for a request to be repeated. */
const TAIL_MS = WAIT_S * 1000 + 600

export const toLine = ([client, atMs, holdMs]: Turn): string => `ask ${client} acquire hold=${holdMs} at ${atMs}ms`

/** Each client asks for `count` turns, one straight after the other. */
export function rounds(clients: readonly string[], count: number, atMs: number, holdMs: number): Turn[] {
  return Array.from({ length: count }, () => clients.map((client): Turn => [client, atMs, holdMs])).flat()
}

/** Allows for a program that grants nothing before `faultsEndMs`. */
export function script(
  turns: readonly Turn[],
  faults: readonly string[] = [],
  faultsEndMs = 0,
): Pick<Scenario, 'interventions' | 'untilMs'> {
  const inOrder = turns.toSorted((a, b) => a[1] - b[1])
  const endMs = inOrder.reduce((freeMs, [, atMs, holdMs]) => Math.max(freeMs, atMs) + holdMs + HANDOVER_MS, faultsEndMs)
  return { interventions: [...faults, ...inOrder.map(toLine)], untilMs: endMs + TAIL_MS }
}
