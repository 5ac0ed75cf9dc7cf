// Cross-checks the write-ahead log. After each restart, the table must result from a prefix of the received writes, and
// that prefix must include the last acknowledged write.
import { pick } from '../../../src/sim/random.ts'
import type { TraceEvent } from '../../../src/sim/trace.ts'
import { type CrossCheck, eventsOf, type FinishedRun, type NaiveVerdict } from '../naiveCheck.ts'

type Table = ReadonlyMap<string, string>

function apply(before: Table, change: string): Table {
  const table = new Map(before)
  const [key = '', value = ''] = change.split(/\+?=(.*)/s)
  if (change.startsWith('!')) table.delete(change.slice(1))
  else if (change.startsWith(`${key}=`)) table.set(key, value)
  else table.set(key, String(Number(table.get(key) ?? 0) + Number(value)))
  return table
}

const serialize = (table: Table) => JSON.stringify([...table].map(([key, value]) => `${key}=${value}`).sort())

interface Restart {
  /** The recovered table includes every acknowledged write. */
  readonly isCurrent: boolean
  /** The recovered table predates the last acknowledged write. Both can be true if writes repeat a value. */
  readonly isStale: boolean
  readonly isOpen: boolean
  /** Every table that the writes since the previous restart have produced. */
  readonly tables: readonly Table[]
  /** The trace up to the restart. */
  readonly before: readonly TraceEvent[]
}

function restartsOf({ trace }: Pick<FinishedRun, 'trace'>): Restart[] {
  const restarts: Restart[] = []
  const staleTables = new Set<string>()
  let start: Table = new Map()
  let from: number = 0
  for (const [index, event] of trace.entries()) {
    if (event.type !== 'node.restarted' || event.node !== 'store') continue
    const replies = eventsOf(trace.slice(from, index), 'message.sent').filter((reply) => reply.from === 'store')
    const rejected = replies.filter(({ message }) => message.type === 'error').map(({ message }) => message.call)
    const writes = eventsOf(trace.slice(from, index), 'message.delivered')
      .filter(({ message }) => message.type === 'write' && !rejected.includes(message.call))
      .map(({ message }) => String(message.change))
    const tables = [start]
    for (const change of writes) tables.push(apply(tables.at(-1) as Table, change))
    const acknowledged = replies.filter(({ message }) => message.type === 'saved').length
    for (const table of tables.slice(0, acknowledged)) staleTables.add(serialize(table))
    const after = trace.slice(index)
    const shown = eventsOf(after, 'node.context')[0]?.changes.table as string[]
    const recovered = shown.reduce(apply, new Map())
    const isCurrent = tables.slice(acknowledged).some((table) => serialize(table) === serialize(recovered))
    const isOpen = eventsOf(after, 'node.state')[0]?.state !== 'damaged'
    restarts.push({
      isCurrent,
      isStale: staleTables.has(serialize(recovered)),
      isOpen,
      tables,
      before: trace.slice(0, index),
    })
    for (const table of tables)
      if (!isOpen || serialize(table) !== serialize(recovered)) staleTables.add(serialize(table))
    start = recovered
    from = index
  }
  return restarts
}

/** In the trace, a torn write is a disk write that immediately follows the crash intervention. */
const hasBadBytes = ({ before }: Restart) =>
  before.some(
    ({ type }, index) =>
      type === 'disk.corrupted' || (type === 'disk.written' && before[index - 1]?.type === 'intervention'),
  )
const hasLostDisk = ({ before }: Restart) => eventsOf(before, 'disk.lost').length > 0
const hasCheckpoint = ({ before }: Restart) =>
  eventsOf(before, 'disk.written').some(({ key }) => key.startsWith('table'))
const hasAcknowledged = ({ before }: Restart) =>
  eventsOf(before, 'message.sent').some(({ message }) => message.type === 'saved')
const isUnexplained = ({ isCurrent, isStale }: Restart) => !isCurrent && !isStale

function worstOf(restarts: readonly Restart[], judge: (restart: Restart) => NaiveVerdict): NaiveVerdict {
  const verdicts = restarts.map(judge)
  return (['violated', 'borderline', 'held'] as const).find((verdict) => verdicts.includes(verdict)) ?? 'untested'
}

/** The keys and values that the table has held. An account names one of them as the right value. */
const writtenValues = (run: Pick<FinishedRun, 'trace'>) => [
  ...new Set(restartsOf(run).flatMap(({ tables }) => tables.flatMap((table) => [...table].flat()))),
]

// A wrong table can come from bad bytes or from a checkpoint without an LSN. If both apply, the verdict is borderline.
export const crossCheck: CrossCheck = {
  claims: {
    'acked-survives-crash': (finished) =>
      worstOf(restartsOf(finished).filter(hasAcknowledged), (restart) => {
        if (restart.isCurrent) return restart.isStale ? 'borderline' : 'held'
        if (restart.isStale) return 'violated'
        const isOnlyReplay = !hasBadBytes(restart) && !hasLostDisk(restart) && finished.run.variant !== 'background'
        return isOnlyReplay ? 'held' : 'borderline'
      }),
    'corruption-detected': (finished) =>
      worstOf(restartsOf(finished).filter(hasBadBytes), (restart) => {
        if (!restart.isOpen || (restart.isCurrent && !restart.isStale)) return 'held'
        if (!isUnexplained(restart)) return finished.settings.crc === true ? 'held' : 'borderline'
        return finished.settings.numbered === true ? 'violated' : 'borderline'
      }),
    'replay-idempotent': (finished) =>
      worstOf(restartsOf(finished).filter(hasCheckpoint), (restart) => {
        if (!isUnexplained(restart))
          return restart.isStale && finished.settings.numbered !== true ? 'borderline' : 'held'
        return hasBadBytes(restart) || hasLostDisk(restart) ? 'borderline' : 'violated'
      }),
  },
  derived: {
    'acked-survives-crash': writtenValues,
    'corruption-detected': writtenValues,
    'replay-idempotent': writtenValues,
  },
  typedRequest: (random) => {
    const key = pick(random, ['a', 'b', 'account'])
    const value = pick(random, [random.int(0, 9999), 'text', 'NaN', '"1\\nb=2"'])
    const requests = [`put ${key}=${value}`, `add ${key}=${random.int(-9, 9)}`, `delete key=${key}`, `get key=${key}`]
    return `ask client ${pick(random, [...requests, 'delete key="a=5"', 'put constructor=1'])}`
  },
}
