// A read model: totals projected from events, with the ranges of events that it has applied. During a rebuild, the old
// model keeps serving queries until the new one has caught up.

import { diskRecords } from '../../../pattern-parts/node/diskRecords.ts'
import type { CqrsSettings } from '../parameters.ts'
import { INITIAL_STATE, replay, type State } from './stream.ts'
import type { Apply } from './trace.ts'

/** A range of event numbers, inclusive. */
export type EventRange = readonly [from: number, to: number]

/** `build` counts the rebuilds, and `counted` lists the ranges applied, in order. */
export type ReadModel = State & {
  readonly build: number
  readonly counted: readonly EventRange[]
}

export type ReadModels = {
  readonly live: ReadModel
  readonly next: ReadModel | null
}

export const READ_MODELS_KEY = 'pages'

export const readModelRecords = diskRecords<ReadModels>((key) => key === READ_MODELS_KEY)

type ProjectionSettings = Pick<CqrsSettings, 'keepOldPage' | 'placeWithCount' | 'catchUp'>

const EMPTY: ReadModel = { ...INITIAL_STATE, build: 0, counted: [] }

export const NO_READ_MODELS: ReadModels = { live: EMPTY, next: null }

/** Applies a batch to the build that it is for. Returns null if a newer build has replaced that one. */
export function applyBatch(
  { live, next }: ReadModels,
  apply: Apply,
  settings: ProjectionSettings,
): { model: ReadModel; models: ReadModels } | null {
  const { build } = apply
  if (build === live.build) {
    const model = applyEvents(live, apply, settings)
    return { model, models: { live: model, next } }
  }
  const newest = next ?? live
  if (build < newest.build) return null
  const model = applyEvents(build === newest.build ? newest : { ...EMPTY, build }, apply, settings)
  const isReady = !settings.keepOldPage || model.at >= live.at
  return { model, models: isReady ? { live: model, next: null } : { live, next: model } }
}

function applyEvents(model: ReadModel, { call, events = [], row }: Apply, settings: ProjectionSettings): ReadModel {
  // A late copy of an older row must not replace a newer one.
  if (row) return row.at < model.at ? model : { ...model, ...row, counted: [[1, row.at]] }
  // A model that keeps its own checkpoint never skips events. It may be behind because it was restored from a backup.
  if (call > model.at && settings.placeWithCount && settings.catchUp) return model
  const duplicates = settings.placeWithCount ? Math.max(0, model.at - call) : 0
  const newEvents = events.slice(duplicates)
  if (newEvents.length === 0) return model
  const from = call + duplicates + 1
  const to = call + events.length
  const last = model.counted.at(-1)
  const others = model.counted.slice(0, -1)
  const ranges: ReadModel['counted'] =
    last && from === last[1] + 1 ? [...others, [last[0], to]] : [...model.counted, [from, to]]
  return { ...model, ...replay({ ...model, at: from - 1 }, newEvents), counted: ranges }
}

/** The last event before the first gap. */
export function reachOf(counted: ReadModel['counted']): number {
  return counted.reduce((reach, [from, to]) => (from <= reach + 1 ? Math.max(reach, to) : reach), 0)
}

/** The part of the last range that had already been applied; null if there is none. */
export function countedTwice(counted: ReadModel['counted']): EventRange | null {
  const [from, to] = counted.at(-1) ?? [1, 0]
  const before = Math.max(0, ...counted.slice(0, -1).map(([, last]) => last))
  return from <= before ? [from, Math.min(to, before)] : null
}
