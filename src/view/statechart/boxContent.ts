// The text in a statechart's boxes and labels, and the space that it needs. All lengths are in px.
import type { MessageTone } from '../../pattern-api/role.ts'
import type { ChartState, ChartTransition } from '../../sim/machine/statechart.ts'
import { wrapText } from '../../text/wrapText.ts'
import { LINE_HEIGHT, textWidth } from './measureText.ts'

/** What triggers a transition. It selects the icon in front of the label. */
export type TriggerKind = 'message' | 'timer' | 'operator' | 'operation' | 'always'

export interface TransitionLabel {
  readonly id: number
  readonly triggerKind: TriggerKind
  /** The tone of the triggering message, or null for other triggers. */
  readonly tone: MessageTone | null
  readonly trigger: string
  /** The guard in square brackets, or '' if there is none. */
  readonly guard: string
}

export interface Labeller {
  readonly title: (state: ChartState) => string
  readonly label: (transition: ChartTransition) => TransitionLabel
  /** Returns the label's guard, in which an `[else]` also names the guards that it negates. */
  readonly fullGuard: (transition: ChartTransition) => string
  readonly anyState: string
}

/** One line of a label. A guard that does not fit after its trigger gets a second line, which has no icon. */
export interface LabelLine {
  readonly label: TransitionLabel
  readonly trigger: string
  readonly guard: string
}

export interface BoxContent {
  readonly title: readonly string[]
  /** A derived state's condition, which goes under its name, or ''. */
  readonly condition: string
  readonly lines: readonly LabelLine[]
  readonly width: number
  readonly height: number
}

export const PADDING = { x: 12, y: 7 }
export const ICON_WIDTH = 18
const MIN_CONTENT_WIDTH = 44
/** Indent of a guard on its own line. */
export const GUARD_INDENT = 10
export const INITIAL_MARKER_WIDTH = 26
export const LOOP_WIDTH = 22

export function toLabelLines(label: TransitionLabel, maxWidth: number): LabelLine[] {
  const { trigger, guard } = label
  if (guard === '' || trigger === '' || lineWidth({ label, trigger, guard }) <= maxWidth)
    return [{ label, trigger, guard }]
  return [
    { label, trigger, guard: '' },
    { label, trigger: '', guard },
  ]
}

function lineWidth({ label, trigger, guard }: LabelLine): number {
  const indent = trigger === '' && label.trigger !== '' ? GUARD_INDENT : 0
  const space = trigger !== '' && guard !== '' ? ' ' : ''
  return ICON_WIDTH + indent + textWidth(`${trigger}${space}${guard}`)
}

/** Returns the size of a label, including padding. */
export function labelSizeOf(lines: readonly LabelLine[]): { readonly width: number; readonly height: number } {
  return { width: Math.max(0, ...lines.map(lineWidth)) + 8, height: lines.length * LINE_HEIGHT + 4 }
}

/** Padding inside a compound state, below its title. */
export const FRAME_PADDING = { top: 2, side: 14, bottom: 14 }

/** Measures a state's box. `lines` are listed under its name and its condition. */
export function measureBoxContent(
  state: ChartState,
  name: string,
  lines: readonly LabelLine[],
  maxTitleWidth: number,
): BoxContent {
  const condition = state.condition === null ? '' : `[${state.condition}]`
  const title = wrapText(name, (line) => textWidth(line) <= Math.max(maxTitleWidth, textWidth(condition)))
  const heading = condition === '' ? title : [...title, condition]
  const block = lines.length > 0 ? labelSizeOf(lines) : { width: 0, height: 0 }
  const minWidth = state.kind === 'history' ? 0 : MIN_CONTENT_WIDTH
  return {
    title,
    condition,
    lines,
    // The box has its own padding, so the 8 px that `labelSizeOf` adds are removed.
    width: Math.max(minWidth, ...heading.map(textWidth), block.width - 8) + 2 * PADDING.x,
    height: heading.length * LINE_HEIGHT + 2 * PADDING.y + (lines.length > 0 ? block.height + PADDING.y : 0),
  }
}
