// The fault lines that the scenes and the random check are written in. Nodes and clients are given by their numbers.
import { ANSWER_MS } from '../../patterns/blank-page/workloads/linearizable-register/availability.ts'

export const write = (client: number, value: number, atMs: number) => `ask c${client} write value=${value} at ${atMs}ms`

export const read = (client: number, atMs: number) => `ask c${client} read at ${atMs}ms`

export function reads(clients: readonly number[], fromMs: number, gapMs: number): string[] {
  return clients.map((client, index) => read(client, fromMs + index * gapMs))
}

/** Applies a fault to the messages from each sender to each receiver. */
export function onLinks(fault: string, senders: number[], receivers: number[], fromMs: number, toMs: number): string[] {
  return senders.flatMap((a) => receivers.map((b) => `${fault} on n${a}->n${b} from ${fromMs}ms to ${toMs}ms`))
}

/** A time by which a request made at `atMs` is overdue. */
export const pastDeadline = (atMs: number) => atMs + ANSWER_MS + 150
