// Draws transition labels. Each has an icon for the kind of trigger, then the event and the guard.
import { type CSSProperties, useContext } from 'react'
import { COUNT_GAP } from './arrowLabel.ts'
import { GUARD_INDENT, ICON_WIDTH, type LabelLine, type TransitionLabel } from './boxContent.ts'
import { LINE_HEIGHT } from './measureText.ts'
import styles from './Statechart.module.css'
import { UnreachedContext } from './UnreachedContext.ts'

interface Props {
  readonly x: number
  readonly y: number
  readonly lines: readonly LabelLine[]
  readonly highlighted: ReadonlySet<number>
  /** Ends the last line. */
  readonly more?: string
}

/** (x, y) is the top left corner of the first line. */
export function StatechartLabel({ x, y, lines, highlighted, more }: Props) {
  const unreached = useContext(UnreachedContext)
  return lines.map(({ label, trigger, guard }, index) => {
    // Only the second line of a wrapped label omits the trigger. A label without a trigger is never wrapped.
    const isFirstLine = trigger !== '' || label.trigger === ''
    const centreY = y + index * LINE_HEIGHT + LINE_HEIGHT / 2
    return (
      <g
        key={`${label.id} ${isFirstLine}`}
        className={styles.line}
        data-highlighted={highlighted.has(label.id)}
        data-unreached={unreached?.transitions.has(label.id)}
      >
        {isFirstLine && <TriggerIcon label={label} x={x + 6} y={centreY + 0.5} />}
        <text x={x + ICON_WIDTH + (isFirstLine ? 0 : GUARD_INDENT)} y={centreY - 0.5} dominantBaseline="central">
          {trigger !== '' && <tspan className={styles.trigger}>{trigger}</tspan>}
          {guard !== '' && <tspan className={styles.guard}>{trigger === '' ? guard : ` ${guard}`}</tspan>}
          {more && index === lines.length - 1 && (
            <tspan className={styles.more} dx={COUNT_GAP}>
              {more}
            </tspan>
          )}
        </text>
      </g>
    )
  })
}

export function TriggerIcon({
  label: { triggerKind, tone },
  x,
  y,
}: {
  label: Pick<TransitionLabel, 'triggerKind' | 'tone'>
  x: number
  y: number
}) {
  const colourStyle = { '--icon-colour': tone ? `var(--message-${tone})` : 'var(--ink-soft)' } as CSSProperties
  return (
    <g className={styles.icon} transform={`translate(${x} ${y})`} style={colourStyle}>
      {TRIGGER_ICONS[triggerKind]}
    </g>
  )
}

const TRIGGER_ICONS = {
  message: <circle className={styles.dot} r={4} />,
  timer: <path d="M0-5a5 5 0 1 0 0 10A5 5 0 1 0 0-5M0-2.5V0L2 1.5" />,
  operator: <path d="M0-5 5 0 0 5-5 0z" />,
  operation: <path d="M-4.5-4.5h9v9h-9z" />,
  always: <path d="m-4.5-4 4 4-4 4M.5-4l4 4-4 4" />,
} as const satisfies Record<TransitionLabel['triggerKind'], unknown>
