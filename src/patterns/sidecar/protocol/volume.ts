// The volume that the containers of a pod share. The app writes its log there, and the sidecar reads and removes it.
// Simplified: a line is a record with its order's number, and each is synced to disk. The volume is a node, which stands
// in for the machine's kernel.

import { erase, SYNC, write } from '../../../pattern-parts/node/effects.ts'
import { type HandlerResult, reducerMachine } from '../../../pattern-parts/node/reducerMachine.ts'
import { shownFields } from '../../../pattern-parts/node/shownFields.ts'
import type { Received, Signal } from '../../../sim/node.ts'
import { SortedMap } from '../../../sim/sortedMap.ts'
import type { SidecarSettings } from '../parameters.ts'
import { type Batch, type Read, send, type Write } from './trace.ts'

type VolumeEvent = Received<Write | Read | Batch<'remove'>> | Signal<'diskFull'>

/** The maximum number of lines in one read. */
export const BATCH_SIZE = 50

export const keyOf = (line: number) => `line ${line}`
export const lineOf = (key: string) => Number(key.slice('line '.length))

interface VolumeContext {
  readonly settings: SidecarSettings
  /** The set of line numbers, oldest first. */
  readonly lines: SortedMap<true>
  /** The latest write, and whether a line has already been dropped to make room for it. */
  readonly writing: { readonly from: string; readonly call: number; readonly hasMadeRoom: boolean } | null
}

// A line that is still being written may turn out not to fit.
export const volumeFields = shownFields(({ lines, settings }: VolumeContext) => ({
  lines: Math.min(lines.size, settings.diskSize),
}))

const writeLine = (from: string, call: number) => [
  write(keyOf(call), true),
  SYNC,
  send(from, { type: 'written', call }),
]

/** Drops the oldest line to make room for the latest write or, if every line must be kept, rejects the write. */
function handleFullDisk({ settings, lines, writing: pending }: VolumeContext): HandlerResult<VolumeContext> {
  if (!pending) return {}
  const { from, call, hasMadeRoom } = pending
  const written = lines.delete(call)
  const oldest = written.first()?.key
  if (settings.keepEveryLine || hasMadeRoom || oldest === undefined)
    return { update: { lines: written, writing: null }, effects: [send(from, { type: 'full', call })] }
  return {
    update: { lines: lines.delete(oldest), writing: { ...pending, hasMadeRoom: true } },
    effects: [erase(keyOf(oldest)), ...writeLine(from, call)],
  }
}

function oldestBatch(lines: VolumeContext['lines']): number[] {
  const batch: number[] = []
  for (const [line] of lines) if (batch.push(line) === BATCH_SIZE) break
  return batch
}

export const volumeMachine = reducerMachine<VolumeContext, VolumeEvent, SidecarSettings>({
  id: 'volume',
  start: ({ settings, disk }) => {
    const lines = Object.keys(disk).reduce<SortedMap<true>>((all, key) => all.set(lineOf(key), true), SortedMap.EMPTY)
    return { settings, lines, writing: null }
  },
  on: {
    write: ({ lines }, { from, message: { call } }) => {
      // The network has duplicated the request.
      if (lines.has(call)) return { effects: [send(from, { type: 'written', call })] }
      return {
        update: { lines: lines.set(call, true), writing: { from, call, hasMadeRoom: false } },
        effects: writeLine(from, call),
      }
    },
    diskFull: handleFullDisk,
    read: ({ lines }, { from }) => ({
      effects: [send(from, { type: 'lines', lines: oldestBatch(lines) })],
    }),
    remove: ({ lines }, { message }) => {
      const removed = message.lines.filter((line) => lines.has(line))
      return {
        update: { lines: removed.reduce((left, line) => left.delete(line), lines) },
        effects: removed.map((line) => erase(keyOf(line))),
      }
    },
  },
  states: {
    free: { guard: 'roomLeft', when: ({ lines, settings }) => lines.size < settings.diskSize },
    full: { guard: 'noRoomLeft', when: ({ lines, settings }) => lines.size >= settings.diskSize },
  },
})
