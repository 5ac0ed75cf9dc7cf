// The history of every saga, folded from the trace: when it started and ended, and what each service has committed.
// The monitors, charts and metrics share it. Effects are read from the disks, not from what the nodes report.

import { withKey } from '../../../pattern-parts/node/records.ts'
import { merge } from '../../../sim/merge.ts'
import { EMPTY, lookUp, type PersistentMap, put } from '../../../sim/persistentMap.ts'
import { sharedFold } from '../../../sim/replay/traceFold.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import type { MessageSent, TraceEvent } from '../../../sim/trace.ts'
import { busFields } from '../protocol/bus.ts'
import { type Entry, netEffect, parseEntry, sagaOfKey } from '../protocol/ledger.ts'
import { type Accepted, BUS, type Outcome, type Result } from '../protocol/messages.ts'
import { orchestratorFields } from '../protocol/orchestrator.ts'
import type { SagaTrace } from '../protocol/trace.ts'

/** A ledger entry, and the id of the trace event that wrote it. */
export interface WrittenEntry {
  readonly entry: Entry
  readonly id: number
}

type EffectCounts = Pick<Entry, 'applied' | 'undone'>

export interface SagaHistory {
  /** When the saga was accepted (µs). */
  readonly startedAt: number | null
  readonly ended: { readonly t: number; readonly id: number; readonly outcome: Outcome } | null
  /** The durable entries, by service. */
  readonly records: Readonly<Record<string, WrittenEntry>>
  /** By service: the effects that disappeared with its disk. Its own counters restart from zero. */
  readonly erased?: Readonly<Record<string, EffectCounts>>
  /** The trace event that announced a different outcome from `ended`. */
  readonly contradicted?: number
}

export interface Commit {
  readonly saga: number
  readonly node: string
  readonly before: WrittenEntry | null
  readonly after: WrittenEntry
}

/** The sagas that wait for an operator, by the node that reports them. */
export type StuckSagas = Readonly<Record<string, readonly number[]>>

export interface History {
  /** No saga is ever dropped, because a late message can still change a finished one. */
  readonly sagas: PersistentMap<SagaHistory>
  /** The number of unfinished sagas, and of their steps that are in effect. */
  readonly open: { readonly sagas: number; readonly steps: number }
  readonly stuck: StuckSagas
  /** By service: the sagas whose entries are gone from its disk. It works from memory until its next crash. */
  readonly wiped: Readonly<Record<string, readonly number[]>>
  readonly down: readonly string[]
  /** By service: the entries that are written but not yet synced. */
  readonly buffered: Readonly<Record<string, readonly (readonly [saga: number, WrittenEntry])[]>>
  /** The sagas that the last change to the history affected, and the commits that it made durable. */
  readonly touched: readonly number[]
  readonly commits: readonly Commit[]
}

const NEW_SAGA: SagaHistory = { startedAt: null, ended: null, records: {} }

export const sagaIn = ({ sagas }: History, saga: number) => lookUp(sagas, String(saga)) ?? NEW_SAGA

/** Returns a copy with these changes, in which no saga has been touched yet. */
const update = (history: History, changes: Partial<History> = {}): History => ({
  ...history,
  touched: [],
  commits: [],
  ...changes,
})

const isOpen = ({ startedAt, ended }: SagaHistory) => startedAt !== null && ended === null

const openSteps = (saga: SagaHistory) =>
  isOpen(saga) ? Object.values(saga.records).reduce((sum, { entry }) => sum + netEffect(entry), 0) : 0

function touch(history: History, saga: number, changes: Partial<SagaHistory>): History {
  const { sagas, open, touched } = history
  const before = sagaIn(history, saga)
  const after = { ...before, ...changes }
  return {
    ...history,
    sagas: put(sagas, String(saga), after),
    open: {
      sagas: open.sagas + Number(isOpen(after)) - Number(isOpen(before)),
      steps: open.steps + openSteps(after) - openSteps(before),
    },
    touched: touched.includes(saga) ? touched : [...touched, saga],
  }
}

function next(history: History, event: TraceEvent<SagaTrace>, id: number): History {
  const { buffered, down, wiped } = history
  switch (event.type) {
    case 'disk.written': {
      const saga = sagaOfKey(event.key)
      const entry = parseEntry(event.key, event.value)
      if (saga === null || !entry) return history
      const entries = [...(buffered[event.node] ?? []), [saga, { entry, id }] as const]
      return update(history, { buffered: withKey(buffered, event.node, entries) })
    }
    case 'disk.synced':
      return afterSync(history, event.node)
    case 'node.crashed':
      return afterWipe(
        update(history, { buffered: { ...buffered, [event.node]: [] }, down: [...down, event.node] }),
        event.node,
      )
    case 'node.restarted':
      return update(history, { down: down.filter((node) => node !== event.node) })
    case 'disk.lost':
    case 'disk.corrupted': {
      const sagas = [...(wiped[event.node] ?? []), ...event.keys.flatMap((key) => sagaOfKey(key) ?? [])]
      const after = update(history, { wiped: { ...wiped, [event.node]: sagas } })
      return down.includes(event.node) ? afterWipe(after, event.node) : after
    }
    case 'message.sent':
      return isStatusMessage(event) ? afterStatus(history, event.message, event.t, id) : history
    default: {
      const stuck = trackStuckSagas(history.stuck, event)
      return stuck === history.stuck ? history : update(history, { stuck })
    }
  }
}

export const historyFold = sharedFold<History, SagaTrace>({
  start: {
    sagas: EMPTY,
    open: { sagas: 0, steps: 0 },
    stuck: {},
    wiped: {},
    down: [],
    buffered: {},
    touched: [],
    commits: [],
  },
  next,
})

/** An entry stands for the rows that its step touched, so the step is no longer in effect once the entry is gone. */
function afterWipe(history: History, node: string): History {
  let after = { ...history, wiped: { ...history.wiped, [node]: [] } } as History
  for (const id of history.wiped[node] ?? []) {
    const saga = sagaIn(after, id)
    const { [node]: lost, ...records } = saga.records
    if (lost) after = touch(after, id, { records, erased: { ...saga.erased, [node]: totalEffects(saga, node) } })
  }
  return after
}

function afterSync(history: History, node: string): History {
  const entries = history.buffered[node] ?? []
  if (entries.length === 0) return history
  let after = update(history, { buffered: withKey(history.buffered, node, []) })
  const commits: Commit[] = []
  for (const [saga, written] of entries) {
    const { records } = sagaIn(after, saga)
    commits.push({ saga, node, before: records[node] ?? null, after: written })
    after = touch(after, saga, { records: merge(records, { [node]: written }) })
  }
  const stillWiped = history.wiped[node]?.filter((saga) => !after.touched.includes(saga))
  return { ...after, commits, wiped: stillWiped ? { ...history.wiped, [node]: stillWiped } : history.wiped }
}

/** True if the event tells the client that a saga has started or ended. */
export function isStatusMessage(
  event: TraceEvent<SagaTrace>,
): event is MessageSent<SagaTrace> & { readonly message: Accepted | Result } {
  return event.type === 'message.sent' && (event.message.type === 'accepted' || event.message.type === 'result')
}

function afterStatus(history: History, message: Accepted | Result, t: number, id: number): History {
  const { startedAt, ended } = sagaIn(history, message.saga)
  const change = (changes: Partial<SagaHistory>) => touch(update(history), message.saga, changes)
  if (message.type === 'accepted') return startedAt === null ? change({ startedAt: t }) : history
  if (!ended) return change({ startedAt: startedAt ?? t, ended: { t, id, outcome: message.outcome } })
  return ended.outcome === message.outcome ? history : change({ contradicted: id })
}

/** How many times the service has ever applied and compensated its step of the saga. */
export function totalEffects({ records, erased }: SagaHistory, node: string): EffectCounts {
  const now = records[node]?.entry
  const lost = erased?.[node]
  return { applied: (now?.applied ?? 0) + (lost?.applied ?? 0), undone: (now?.undone ?? 0) + (lost?.undone ?? 0) }
}

export function trackStuckSagas(stuck: StuckSagas, event: TraceEvent<SagaTrace>): StuckSagas {
  if (event.type !== 'node.context') return stuck
  const { needsHuman } = (event.node === BUS ? busFields : orchestratorFields).changedBy(event)
  return needsHuman ? { ...stuck, [event.node]: needsHuman } : stuck
}

/** The sagas that are stuck in `after` but not in `before`. */
export function newlyStuck(before: StuckSagas, after: StuckSagas): readonly number[] {
  if (before === after) return []
  const known = new Set(Object.values(before).flat())
  return Object.values(after).flatMap((sagas) => sagas.filter((saga) => !known.has(saga)))
}

/** The sagas that ended between two consecutive states of the history. */
export function newlyEnded(before: History, after: History) {
  if (before === after) return []
  return after.touched.flatMap((saga) => {
    const { startedAt, ended } = sagaIn(after, saga)
    if (!ended || sagaIn(before, saga).ended) return []
    return [{ outcome: ended.outcome, durationMs: (ended.t - (startedAt ?? ended.t)) / US_PER_MS }]
  })
}
