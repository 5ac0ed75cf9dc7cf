// Follows each write: it waits until the database is free, is appended to the log, and is applied to the table.

import { seriesColour } from '../../../drawing/canvas/style.ts'
import type { Token } from '../../../drawing/canvas/token.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import { SortedMap } from '../../../sim/sortedMap.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import { historyFold } from '../claims/history.ts'
import type { LogHistory } from '../claims/historyState.ts'
import type { WalTrace } from '../protocol/trace.ts'

export interface Writes {
  readonly history: LogHistory
  /** The changes that the database has received but not handled, by the trace event of their delivery. */
  readonly waiting: SortedMap<string>
}

export const writesFold: TraceFold<Writes, WalTrace> = {
  start: { history: historyFold.start, waiting: SortedMap.EMPTY },
  next: (before, event, id) => {
    const history = historyFold.next(before.history, event, id)
    const waiting = nextWaiting(before.waiting, event, id)
    return history === before.history && waiting === before.waiting ? before : { history, waiting }
  },
}

function nextWaiting(waiting: Writes['waiting'], event: TraceEvent<WalTrace>, id: number): Writes['waiting'] {
  if (event.type === 'message.delivered' && event.message.type === 'write') return waiting.set(id, event.message.change)
  if (event.type === 'node.crashed' && event.node === 'store') return SortedMap.EMPTY
  return event.cause !== undefined && waiting.has(event.cause) ? waiting.delete(event.cause) : waiting
}

/** The key that a change such as `a=7`, `a+=7` or `!a` affects. */
export const keyOf = (change: string): string => /[^!+=]+/.exec(change)?.[0] ?? ''

/** How many characters fit on one line of a cell. */
const LINE_LENGTH = 4

/** A change has the colour of its key, on a message, in the log and in the table. */
export function changeToken(change: string): Token {
  const detail = change.replaceAll('\0', '?')
  const lines = detail.length > LINE_LENGTH ? detail.split(/\+?=/) : [detail]
  const [text, subtext] = lines.map((line) => line.slice(0, LINE_LENGTH))
  // Grey, the first colour of the series, is left out. The key `a` gets the second.
  const colour = seriesColour(1 + (((keyOf(change).codePointAt(0) ?? 0) + 3) % 5))
  return { key: `write ${change}`, shape: 'cell', colour, text, subtext, detail }
}
