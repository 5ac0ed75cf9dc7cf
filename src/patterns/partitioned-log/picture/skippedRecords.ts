// A fold that counts the records that each group has skipped: a consumer resumed after them, although none had processed them.
import { withKey } from '../../../pattern-parts/node/records.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import type { LogSettings } from '../parameters.ts'
import { groupOf } from '../protocol/config.ts'
import { consumerFields } from '../protocol/consumer/consumer.ts'
import type { LogTrace } from '../protocol/trace.ts'

interface Position {
  readonly group: string
  /** The offset after the last record that was processed or skipped. */
  readonly next: number
  readonly skipped: number
  /** The latest skipped offsets. A consumer that has been replaced may still process them. */
  readonly gap: readonly [from: number, to: number]
}

/** By group and partition: `g1.0`. */
export type SkippedRecords = Readonly<Record<string, Position>>

const positionOf = (state: SkippedRecords, group: string, partition: number | string): Position =>
  state[`${group}.${partition}`] ?? { group, next: 0, skipped: 0, gap: [0, 0] }

export function skippedRecordsFold(settings: LogSettings): TraceFold<SkippedRecords, LogTrace> {
  return {
    start: {},
    next(before, event) {
      if (event.type === 'message.delivered' && event.message.type === 'WRITE') {
        const { group, partition, offset, records } = event.message
        const { next, skipped, gap } = positionOf(before, group, partition)
        const end = offset + records.length
        const filled = Math.max(0, Math.min(end, gap[1]) - Math.max(offset, gap[0]))
        const position: Position = {
          group,
          next: Math.max(next, end),
          skipped: skipped - filled,
          gap: filled > 0 ? [end, gap[1]] : gap,
        }
        return { ...before, [`${group}.${partition}`]: position }
      }
      const { at } = consumerFields.changedBy(event)
      if (!at || event.type !== 'node.context') return before
      const group = groupOf(event.node, settings)
      return Object.entries(at).reduce((state, [partition, offset]): SkippedRecords => {
        const { next, skipped } = positionOf(state, group, partition)
        if (offset <= next) return state
        const position: Position = { group, next: offset, skipped: skipped + offset - next, gap: [next, offset] }
        return withKey(state, `${group}.${partition}`, position)
      }, before)
    },
  }
}

export function countSkipped(state: SkippedRecords, group: string): number {
  return Object.values(state).reduce((sum, position) => sum + (position.group === group ? position.skipped : 0), 0)
}
