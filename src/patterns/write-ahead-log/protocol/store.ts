// A database that keeps its table in memory and logs each write to disk first (Mohan et al., ARIES, 1992; the file format
// is LevelDB's). It starts in `recovering`, then is `open`, or `damaged` if the log is corrupt. With group commit it is
// `gathering` while writes wait for their shared fsync.
// Simplified: a single thread, which blocks during an fsync. A checkpoint rewrites the whole table.

import { setup } from 'xstate'
import { erase, SYNC, write } from '../../../pattern-parts/node/effects.ts'
import { handlerActions } from '../../../pattern-parts/node/handlerActions.ts'
import type { HandlerResult } from '../../../pattern-parts/node/reducerMachine.ts'
import { shownFields } from '../../../pattern-parts/node/shownFields.ts'
import type { NodeInput } from '../../../sim/model.ts'
import { effects, type Received, type Signal } from '../../../sim/node.ts'
import { SortedMap } from '../../../sim/sortedMap.ts'
import type { WalSettings } from '../parameters.ts'
import { applyChange, changesOf, type Table } from './changes.ts'
import { appendRecord, type Recovered, recover, takeCheckpoint } from './files.ts'
import { type ReadRequest, type StoreTimer, send, startTimer, type WriteRequest } from './trace.ts'

type Write = Received<WriteRequest>
type Read = Received<ReadRequest>

interface StoreContext extends Recovered {
  readonly settings: WalSettings
  readonly variant: string
  /** Writes that are logged but not committed, because they are waiting for an fsync. */
  readonly waiting: SortedMap<Write>
  /** The table with the waiting writes applied. */
  readonly pendingTable: Table
}

export const storeFields = shownFields(({ table, last, files, replayed, waiting }: StoreContext) => ({
  table: changesOf(table),
  records: last,
  mark: files.mark,
  replayed,
  waiting: waiting.size,
}))

type Result = HandlerResult<StoreContext>

const acknowledge = ({ from, message: { call } }: Write, record: number) => send(from, { type: 'saved', call, record })

function startTimers({ settings, variant }: StoreContext): Result {
  const flush = variant === 'background' ? [startTimer(settings.flushInterval, 'flush')] : []
  return { effects: [...flush, startTimer(settings.checkpointInterval, 'checkpoint')] }
}

/** Appends the write to the log, which leaves it in the page cache until the next fsync. */
function append({ settings, last, waiting, ...context }: StoreContext, { message: { change } }: Write): Result {
  const [files, { key, value }] = appendRecord(context.files, change, last + waiting.size + 1, settings.segmentSize)
  return { update: { files, pendingTable: applyChange(context.pendingTable, change) }, effects: [write(key, value)] }
}

function commit({ pendingTable, last }: StoreContext, request: Write): Result {
  return { update: { table: pendingTable, last: last + 1 }, effects: [acknowledge(request, last + 1)] }
}

function commitGroup({ pendingTable, last, waiting }: StoreContext): Result {
  return {
    update: { table: pendingTable, last: last + waiting.size, waiting: SortedMap.EMPTY },
    effects: waiting.values().map((request, index) => acknowledge(request, last + index + 1)),
  }
}

/** Old segments are erased only once the new checkpoint is on disk. */
function writeCheckpoint({ settings, table, last, files }: StoreContext): Result {
  if (last === files.mark) return {}
  const { obsoleteKeys, write: file, ...update } = takeCheckpoint(files, table, last, settings.numbered)
  return { update, effects: [write(file.key, file.value), SYNC, ...obsoleteKeys.map(erase)] }
}

const toAction = handlerActions<StoreContext>()

const actions = {
  startTimers: toAction(startTimers),
  truncateLog: toAction(({ obsoleteKeys }) => ({ update: { isDamaged: false }, effects: obsoleteKeys.map(erase) })),
  append: toAction(append),
  fsync: toAction(() => ({ effects: [SYNC] })),
  commit: toAction(commit),
  startGroup: toAction(({ settings }) => ({ effects: [startTimer(settings.commitDelay, 'flush')] })),
  joinGroup: toAction<Write>(({ waiting }, request) => ({ update: { waiting: waiting.push(request) } })),
  commitGroup: toAction(commitGroup),
  scheduleFlush: toAction(({ settings }) => ({ effects: [startTimer(settings.flushInterval, 'flush')] })),
  scheduleCheckpoint: toAction(({ settings }) => ({
    effects: [startTimer(settings.checkpointInterval, 'checkpoint')],
  })),
  writeCheckpoint: toAction(writeCheckpoint),
  read: toAction<Read>(({ table }, { from, message: { call, key } }) => ({
    effects: [send(from, { type: 'value', call, value: table[String(key)] ?? null })],
  })),
  reject: toAction<Write | Read>((_, { from, message: { call } }) => ({
    effects: [send(from, { type: 'error', call })],
  })),
}

export const storeMachine = setup({
  types: {} as {
    context: StoreContext
    events: Write | Read | StoreTimer | Signal<'repair'>
    input: NodeInput<WalSettings>
  },
  actions: { ...effects, ...actions },
  guards: {
    logCorrupt: ({ context }) => context.isDamaged,
    invalid: ({ context: { pendingTable }, event }) =>
      event.type === 'write' && applyChange(pendingTable, event.message.change) === pendingTable,
    groupCommit: ({ context }) => context.variant === 'group',
    asyncCommit: ({ context }) => context.variant === 'background',
  },
}).createMachine({
  id: 'store',
  context: ({ input: { disk, settings, variant } }) => {
    const recovered = recover(disk, settings)
    return { settings, variant, waiting: SortedMap.EMPTY, pendingTable: recovered.table, ...recovered }
  },
  on: {
    read: { actions: 'read' },
    flush: { actions: ['scheduleFlush', 'fsync'] },
    checkpoint: { actions: ['scheduleCheckpoint', 'writeCheckpoint'] },
  },
  initial: 'recovering',
  states: {
    // Recovery takes no simulated time. A corrupt log is left untouched until an operator decides to truncate it.
    recovering: {
      always: [
        { guard: 'logCorrupt', target: 'damaged', actions: 'startTimers' },
        { target: 'open', actions: ['truncateLog', 'startTimers'] },
      ],
    },
    open: {
      on: {
        write: [
          { guard: 'invalid', actions: 'reject' },
          { guard: 'groupCommit', target: 'gathering', actions: ['append', 'joinGroup', 'startGroup'] },
          { guard: 'asyncCommit', actions: ['append', 'commit'] },
          { actions: ['append', 'fsync', 'commit'] },
        ],
      },
    },
    gathering: {
      on: {
        write: [{ guard: 'invalid', actions: 'reject' }, { actions: ['append', 'joinGroup'] }],
        flush: { target: 'open', actions: ['fsync', 'commitGroup'] },
      },
    },
    damaged: {
      on: {
        write: { actions: 'reject' },
        read: { actions: 'reject' },
        checkpoint: { actions: 'scheduleCheckpoint' },
        repair: { target: 'open', actions: 'truncateLog' },
      },
    },
  },
})
