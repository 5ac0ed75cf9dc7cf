import { isCommand } from '../../pattern-parts/raft/state.ts'
import { formatEntry } from '../../patterns/consensus/protocol/fields.ts'
import type { LogEntry, ProgramAppendEntries } from '../raft-election/trace.ts'

/** Returns the term of each entry in a list that starts after the index `after`. */
export function termsIn(entries: ProgramAppendEntries['entries'] = [], after = 0): number[] {
  const terms: number[] = []
  for (const item of entries) {
    if ('command' in item) terms.push(item.term)
    else while (after + terms.length < item.lastIndex) terms.push(item.term)
  }
  return terms
}

/** The built-in server sends the commands beside the entries, and a program sends them inside. */
export function commandsIn({ entries = [], commands }: ProgramAppendEntries): readonly LogEntry['command'][] {
  // These exercises have no configuration entries.
  if (commands) return commands.map((entry) => (isCommand(entry) ? entry : null))
  return entries.map((item) => ('command' in item ? item.command : null))
}

/** Returns the entries of an AppendEntries message, as a server shows them in its log. */
export function entriesIn(message: ProgramAppendEntries): string[] {
  const commands = commandsIn(message)
  return termsIn(message.entries, message.prevLogIndex).map((term, offset) =>
    formatEntry(term, commands[offset] ?? null),
  )
}
