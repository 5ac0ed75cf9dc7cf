// Tells a draft's author where a handler threw. A stack differs between machines, so it goes to the console, not the trace.
import type { MachineEvent } from '../sim/machine/step.ts'

/** The stacks logged so far, since a check or a rewind meets the same exception many times. */
const logged = new Set<string>()

export function logError(error: unknown, node: string, event?: MachineEvent): void {
  const stack = (error instanceof Error && error.stack) || String(error)
  // The frames below the draft's own are those of the kernel and of XState.
  const place = /^.*[\\/]drafts[\\/][^\n]*/s.exec(stack)?.[0] ?? stack
  if (logged.has(place)) return
  logged.add(place)
  const activity = event ? `handling ${JSON.stringify(event)}` : 'starting'
  // biome-ignore lint/suspicious/noConsole: the terminal and the browser share no other outlet
  console.error(`The node “${node}” threw an exception while ${activity}:\n${place}`)
}
