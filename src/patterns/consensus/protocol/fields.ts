// The fields that a server shows. Its log is shown as one short label per entry.
import { shownFields } from '../../../pattern-parts/node/shownFields.ts'
import { type Log, termAt } from '../../../pattern-parts/raft/log.ts'
import type { Configuration, Entry, Server } from '../../../pattern-parts/raft/state.ts'
import type { Command } from '../../../pattern-parts/raft/stateMachine.ts'
import { membershipFields, voterFields } from '../../../pattern-parts/raft/trace.ts'

export const serverFields = shownFields((server: Server) => {
  const { log, commands, compacted, commitIndex, store } = server
  const { term, votedFor, leader, votes } = voterFields.show(server)
  const { members } = membershipFields.show(server)
  return {
    term,
    votedFor,
    leader,
    votes,
    members,
    compacted,
    log: shownLog(commands, log, compacted),
    committed: commitIndex,
    data: Object.entries(store.values).map(([key, value]) => `${key}=${value}`),
  }
})

/** Formats an entry as its term and its command: "2 x=7", "2 x?" for a read, "2 x=–" for a deletion. */
export function formatEntry(
  term: number,
  command: Pick<Command, 'does' | 'key' | 'value'> | Configuration | null,
): string {
  if (!command) return String(term)
  if (!('does' in command)) return `${term} ${command.change}`
  const { does, key, value } = command
  return `${term} ${key}${does === 'get' ? '?' : `=${does === 'put' ? value : '–'}`}`
}

// Most steps leave the log alone, and writing it out again would cost more than the step itself.
const shownLogs = new WeakMap<readonly Entry[], readonly string[]>()
const labels = new WeakMap<object, string>()

/** A command object belongs to one entry, so its label is computed once, however long it stays in the logs. */
function labelOf(command: Entry, log: Log, index: number): string {
  const cached = command && labels.get(command)
  if (cached) return cached
  const label = formatEntry(termAt(log, index), command)
  if (command) labels.set(command, label)
  return label
}

/** Cached by `commands`, which is replaced whenever `log` or `compacted` changes. */
function shownLog(commands: readonly Entry[], log: Log, compacted: number): readonly string[] {
  const cached = shownLogs.get(commands)
  if (cached) return cached
  const shown = commands.map((command, offset) => labelOf(command, log, compacted + offset + 1))
  shownLogs.set(commands, shown)
  return shown
}
