// Draws one state: its box (or its frame, if it has child states), its name, its condition and the marker of an initial state.
import type { CSSProperties } from 'react'
import type { Tone } from '../../pattern-api/role.ts'
import { PADDING } from './boxContent.ts'
import type { StateBox } from './chartLayout.ts'
import { LINE_HEIGHT } from './measureText.ts'
import styles from './Statechart.module.css'

interface Props {
  readonly box: StateBox
  /** The centre of its title. */
  readonly titleX: number
  /** Accessible name. */
  readonly name: string
  readonly tone: Tone
  readonly active: boolean
  readonly unreached: boolean
  readonly selected: boolean
  readonly tabbable: boolean
  readonly onHover: (isHovered: boolean) => void
  readonly onFocus: (isFocused: boolean) => void
  readonly onSelect: () => void
}

export function StatechartBox({ box, titleX, name, tone, active, unreached, selected, tabbable, ...callbacks }: Props) {
  const { x, y, width, height, isCompound, isAnyState, state, content } = box
  const { title, condition } = content
  const cornerRadius = state.kind === 'history' ? height / 2 : 8
  return (
    // biome-ignore lint/a11y/useSemanticElements: SVG has no button
    <g
      className={styles.state}
      style={toneStyle(tone)}
      data-box={box.id}
      data-active={active}
      data-unreached={unreached}
      role="button"
      tabIndex={tabbable ? 0 : -1}
      aria-pressed={selected}
      aria-label={name}
      {...(active && { 'aria-current': 'true' as const })}
      // A chart that appears under a resting pointer is entered too, but without any movement.
      onPointerMove={({ movementX, movementY }) => (movementX !== 0 || movementY !== 0) && callbacks.onHover(true)}
      onPointerLeave={() => callbacks.onHover(false)}
      onFocus={() => callbacks.onFocus(true)}
      onBlur={() => callbacks.onFocus(false)}
      onClick={callbacks.onSelect}
    >
      <rect className={styles.halo} x={x - 4} y={y - 4} width={width + 8} height={height + 8} rx={cornerRadius + 4} />
      <rect
        className={`${isCompound ? styles.frame : styles.box} ${isAnyState ? styles.anyState : ''}`}
        x={x}
        y={y}
        width={width}
        height={height}
        rx={cornerRadius}
      />
      {state.kind === 'final' && (
        <rect
          className={styles.finalBorder}
          x={x + 3}
          y={y + 3}
          width={width - 6}
          height={height - 6}
          rx={cornerRadius - 3}
        />
      )}
      {[...title, ...condition].map((line, index) => (
        <text
          key={line}
          className={index < title.length ? styles.title : styles.condition}
          x={titleX}
          y={y + PADDING.y + (index + 0.5) * LINE_HEIGHT}
          textAnchor="middle"
          dominantBaseline="central"
        >
          {line}
        </text>
      ))}
      {state.initial && !isAnyState && <InitialMark x={x} y={y + PADDING.y + LINE_HEIGHT / 2} />}
    </g>
  )
}

export function toneStyle(tone: Tone): CSSProperties {
  return {
    '--stroke': `var(--tone-${tone})`,
    '--wash': `var(--tone-${tone}-wash)`,
    '--text': `var(--tone-${tone}-ink)`,
  } as CSSProperties
}

function InitialMark({ x, y }: { readonly x: number; readonly y: number }) {
  return (
    <g className={styles.initial}>
      <circle cx={x - 19} cy={y} r={3.5} />
      <path d={`M${x - 16} ${y}h10M${x - 1} ${y}l-7-4v8z`} />
    </g>
  )
}
