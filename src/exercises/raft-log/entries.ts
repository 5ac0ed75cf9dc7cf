// A program's entries are the paper's plain list, whereas the built-in server run-length encodes their terms. The same
// claims judge both, so this file reads either form.
import type { TermRun } from '../../pattern-parts/raft/log.ts'
import type { Entry } from '../../pattern-parts/raft/state.ts'
import type { Command } from '../../pattern-parts/raft/stateMachine.ts'
import { formatEntry } from '../../patterns/consensus/claims/serverLogs.ts'
import type { Json } from '../../sim/json.ts'
import type { Message } from '../../sim/trace.ts'

/** An entry as a program sees it. */
export type LogEntry = { readonly term: number; readonly command: Omit<Command, 'first'> | null }

/** Returns the term of each entry in a list that starts after the index `after`. */
export function termsIn(entries: Json | undefined, after = 0): number[] {
  const terms: number[] = []
  for (const item of (entries ?? []) as readonly (LogEntry | TermRun)[]) {
    if ('command' in item) terms.push(item.term)
    else while (after + terms.length < item.lastIndex) terms.push(item.term)
  }
  return terms
}

/** Returns the entries of an AppendEntries message, as a server shows them in its log. */
export function entriesIn({ entries = [], commands, prevLogIndex }: Message): string[] {
  const contents = (commands as readonly Entry[]) ?? (entries as readonly LogEntry[]).map(({ command }) => command)
  return termsIn(entries, Number(prevLogIndex)).map((term, offset) => formatEntry(term, contents[offset] ?? null))
}
