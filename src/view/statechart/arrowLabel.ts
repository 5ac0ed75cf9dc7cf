// The label of an arrow: two of its transitions at most, and a count of the others. All lengths are in px.
import { greatest, group, sort } from 'd3-array'
import type { ChartTransition, Statechart } from '../../sim/machine/statechart.ts'
import type { Size } from '../geometry/boxes.ts'
import { type LabelLine, labelSizeOf } from './boxContent.ts'
import { textWidth } from './measureText.ts'

export interface ArrowLabel extends Size {
  readonly lines: readonly LabelLine[]
  /** The count of the transitions that are not named, such as "+2", or ''. It ends the last line. */
  readonly more: string
}

/** The space that a layout keeps for an arrow's label, so that nothing moves when another transition is named. */
export interface LabelRoom extends Size {
  /** The lines of each of the arrow's transitions. */
  readonly transitions: readonly (readonly LabelLine[])[]
}

const MAX_NAMED = 2
export const COUNT_GAP = 8

/**
 * Returns the transitions that an arrow names or counts, starting with those that share its most frequent guard. A
 * derived transition has no label, because its target shows the condition.
 */
export function transitionsToName({ transitions }: Statechart, ids: readonly number[]): ChartTransition[] {
  const written = transitions.filter(({ id, derived }) => !derived && ids.includes(id))
  // A transition that has no guard, and negates none, is alone in its group.
  const byGuard = group(
    written,
    ({ id, guard, earlierGuards }) => guard ?? (earlierGuards.map((name) => `not ${name}`).join() || id),
  )
  const first = greatest(byGuard.values(), ({ length }) => length) ?? []
  return [...new Set([...first, ...written])]
}

export function createArrowLabel(lines: readonly LabelLine[], omitted: number): ArrowLabel {
  const { width, height } = labelSizeOf(lines)
  const lastWidth = labelSizeOf(lines.slice(-1)).width + countWidthOf(omitted)
  return { lines, more: omitted > 0 ? `+${omitted}` : '', width: Math.max(width, lastWidth), height }
}

export function countWidthOf(omitted: number): number {
  return omitted > 0 ? COUNT_GAP + textWidth(`+${omitted}`) : 0
}

/** Returns the room in which any choice of these transitions fits. */
export function labelRoomFor(transitions: LabelRoom['transitions']): LabelRoom {
  const tallest = sort(transitions, (lines) => -lines.length).slice(0, MAX_NAMED)
  const width = labelSizeOf(transitions.flat()).width + countWidthOf(transitions.length - MAX_NAMED)
  return { transitions, width, height: labelSizeOf(tallest.flat()).height }
}

/** Returns the label that names the `highlighted` transitions, or else the first ones. */
export function chooseArrowLabel({ transitions }: LabelRoom, highlighted: ReadonlySet<number>): ArrowLabel {
  const ranked = sort(transitions, (lines) => (lines.some(({ label }) => highlighted.has(label.id)) ? 0 : 1))
  const named = transitions.filter((lines) => ranked.indexOf(lines) < MAX_NAMED)
  return createArrowLabel(named.flat(), transitions.length - named.length)
}
