// The servers' logs. They share their columns, so a follower that lags has a shorter row. A cell is hollow while its
// write waits to be applied. The empty entry that starts an epoch is left out, so a column is a write's rank in its log,
// from 1, rather than its index. An acknowledged write that was lost leaves a hole at the end of its epoch.
import { type LogCell, log, type Part } from '../../../drawing/kit.ts'
import { entryAt, logOf } from '../claims/disks.ts'
import {
  type AcknowledgedWrite,
  countWrites,
  epochStartsOf,
  type History,
  hasWrite,
  replicaOf,
  writeIn,
} from './history.ts'
import { type Props, writeToken } from './writes.ts'

const TEXTS = {
  unreadable: { en: 'not yet visible to reads', fr: 'pas encore visible en lecture' },
  lost: { en: 'acknowledged, then lost', fr: 'acquittée, puis perdue' },
  damaged: { en: 'Damaged entry', fr: 'Entrée endommagée' },
}

export function cellAt(props: Props, server: string, column: number): LogCell | undefined {
  const { folded, lang } = props
  const starts = epochStartsOf(logOf(folded.history.disks, server))
  const index = starts.reduce((shifted, start) => (start <= shifted ? shifted + 1 : shifted), column)
  const entry = entryAt(folded.history.disks, server, index)
  if (entry === undefined) return undefined
  if (entry === null) return { key: `damaged ${server} ${index}`, shape: 'cross', detail: TEXTS.damaged[lang] }
  const token = writeToken(props, server, entry.call, entry)
  const { applied, maxApplied } = replicaOf(folded.history, server)
  if (index <= applied) return token
  // A restart resets `applied`, but the writes that the server had applied are not waiting for anything.
  return { ...token, isHollow: index > (applied || maxApplied), detail: `${token.detail}, ${TEXTS.unreadable[lang]}` }
}

interface Hole {
  readonly column: number
  readonly write: AcknowledgedWrite
}

/** A follower has a hole only once it has moved on to a later epoch. Until then, it may just be lagging. */
function holesIn(history: History, server: string): Hole[] {
  const terms = logOf(history.disks, server)
  const isOver = (epoch: number) => server === history.leader || terms.some(({ term }) => term > epoch)
  return history.lost
    .values()
    .filter((write) => isOver(write.term) && !hasWrite(history, server, write))
    .sort((a, b) => a.term - b.term || a.index - b.index)
    .map((write, rank) => {
      const earlier = terms.filter(({ term }) => term <= write.term)
      return { write, column: (earlier.at(-1)?.lastIndex ?? 0) - epochStartsOf(earlier).length + rank + 1 }
    })
}

function cellOrHoleAt(props: Props, server: string, holes: readonly Hole[], column: number): LogCell | undefined {
  const passed = holes.filter((hole) => hole.column <= column)
  const hole = passed.at(-1)
  if (hole?.column !== column) return cellAt(props, server, column - passed.length)
  // With its value, a hole would look like a copy from afar.
  const detail = `${writeIn(hole.write.entry)}, ${TEXTS.lost[props.lang]}`
  return { key: `lost ${server} ${hole.write.call}`, id: 'loss', isMissing: true, detail }
}

/** Returns a function that gives a server's log. All show the same columns, which include the end of the shortest. */
export function alignedLogs(props: Props, servers: readonly string[]): (server: string) => Part {
  const { history } = props.folded
  const holes = new Map(servers.map((server) => [server, holesIn(history, server)]))
  const holesOf = (server: string) => holes.get(server) ?? []
  const lengths = servers.map((server) => countWrites(history, server) + holesOf(server).length)
  const window = { first: 1, last: Math.max(...lengths), keeps: Math.min(...lengths), columns: { min: 6, max: 9 } }
  return (server) =>
    log({
      ...window,
      rows: [{ id: `log-${server}`, cellAt: (column) => cellOrHoleAt(props, server, holesOf(server), column) }],
    })
}
