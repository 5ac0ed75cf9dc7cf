// Draws a statechart, with the active states in their tones and the last transition highlighted. If the layout has no
// room for labels, only the arrow just taken and those that leave the hovered, focused or selected state get theirs.
import { type KeyboardEvent, memo, useMemo, useRef, useState } from 'react'
import type { Tone } from '../../pattern-api/role.ts'
import type { Statechart as Chart } from '../../sim/machine/statechart.ts'
import type { Unreached } from '../../sim/machine/unreached.ts'
import { centreOfBox } from '../geometry/boxes.ts'
import { type Arrow, isArrowUnreached } from './arrows.ts'
import { type ChartLayout, nameAreaOf, placeLoopLabels, type StateBox, sourceBoxId } from './chartLayout.ts'
import { describeState } from './describeState.ts'
import { chooseEdgesToLabel, placeFloatingLabels } from './floatingLabels.ts'
import type { Labeller } from './labeller.ts'
import styles from './Statechart.module.css'
import { StatechartBox } from './StatechartBox.tsx'
import { type ArrowLook, EdgeArrow, EdgeLabel, SelfLoop } from './StatechartEdge.tsx'
import type { StatechartTexts } from './texts.ts'

export interface StatechartProps {
  readonly chart: Chart
  readonly layout: ChartLayout
  readonly labeller: Labeller
  readonly texts: StatechartTexts
  /** Accessible name. */
  readonly name: string
  readonly tone: (state: string) => Tone
  /** Paths of the active states. */
  readonly active: ReadonlySet<string>
  /** Ids of the arrows that were taken last, or of all candidates if that is ambiguous. */
  readonly taken: ReadonlySet<string>
  /** The states and transitions that were not reached, or undefined if coverage is not shown. */
  readonly unreached: Unreached | undefined
  /** In px. A narrower chart is centred in this width. */
  readonly availableWidth: number
  /** Scale factor. */
  readonly zoom: number
  /** Id of the selected box. A second click deselects it. */
  readonly selected: string | null
  readonly onSelect: (id: string | null) => void
}

/** The keys that move the focus between states. The other two arrows step through time. */
const ARROW_STEPS: Readonly<Record<string, number>> = { ArrowUp: -1, ArrowDown: 1 }

export const Statechart = memo(function Statechart(props: StatechartProps) {
  const {
    chart,
    layout,
    labeller,
    texts,
    name,
    tone,
    active,
    taken,
    unreached,
    availableWidth,
    zoom,
    selected,
    onSelect,
  } = props
  const [hovered, setHovered] = useState<string | null>(null)
  const [focused, setFocused] = useState<string | null>(null)
  const svg = useRef<SVGSVGElement>(null)
  const width = Math.max(layout.width, availableWidth / zoom)
  const left = (layout.width - width) / 2
  const inspected = hovered ?? focused ?? selected
  const floatingLabels = useMemo(() => {
    const edges = chooseEdgesToLabel(layout, taken, inspected)
    return placeFloatingLabels(layout, edges, labeller, { left, right: left + width })
  }, [layout, labeller, taken, inspected, left, width])
  const { boxes, edges } = layout
  const tabStop = boxes.find(({ id }) => id === focused) ?? boxes.find((box) => isActive(box, active)) ?? boxes[0]

  const lookOf = (arrow: Arrow): ArrowLook => ({
    tone: tone(arrow.target),
    highlighted: taken.has(arrow.id),
    unreached: isArrowUnreached(arrow, unreached),
  })

  function handleKeyDown(event: KeyboardEvent): void {
    const index = boxes.findIndex(({ id }) => id === focused)
    const step = ARROW_STEPS[event.key]
    if (index < 0) return
    if (event.key === 'Enter') onSelect(selected === focused ? null : focused)
    else if (step) boxElements(svg.current)[(index + step + boxes.length) % boxes.length]?.focus()
    else return
    event.preventDefault()
  }

  return (
    // biome-ignore lint/a11y/useSemanticElements: an SVG drawing cannot be a fieldset
    <svg
      ref={svg}
      className={styles.chart}
      role="group"
      aria-label={name}
      width={width * zoom}
      height={layout.height * zoom}
      viewBox={`${left} 0 ${width} ${layout.height}`}
      onKeyDown={handleKeyDown}
    >
      {boxes.map((box) => (
        <StatechartBox
          key={box.id}
          box={box}
          titleX={centreOfBox(box.isCompound ? nameAreaOf(box, edges) : box).x}
          name={describeState(box, { chart, layout, labeller, texts, active, unreached })}
          tone={tone(box.state.path)}
          active={isActive(box, active)}
          unreached={!box.isAnyState && (unreached?.states.has(box.state.path) ?? false)}
          selected={selected === box.id}
          tabbable={tabStop === box}
          onHover={(isHovered) => setHovered(isHovered ? box.id : null)}
          onFocus={(isFocused) => setFocused(isFocused ? box.id : null)}
          onSelect={() => onSelect(selected === box.id ? null : box.id)}
        />
      ))}
      {edges.map((edge) => (
        <EdgeArrow
          key={edge.id}
          {...lookOf(edge)}
          points={edge.points}
          emphasis={inspected === null ? 'normal' : sourceBoxId(edge) === inspected ? 'strong' : 'dimmed'}
        />
      ))}
      {boxes.map((box) => {
        const loop = box.loops.find(({ id }) => taken.has(id)) ?? box.loops[0]
        return loop && <SelfLoop key={box.id} {...lookOf(loop)} box={box} />
      })}
      {[...boxes.flatMap(placeLoopLabels), ...edges].map(
        (edge) => edge.label && <EdgeLabel key={edge.id} {...lookOf(edge)} label={edge.label} />,
      )}
      {floatingLabels.map((label) => (
        <EdgeLabel key={label.edge.id} {...lookOf(label.edge)} label={label} isFloating />
      ))}
    </svg>
  )
})

function isActive({ isAnyState, state }: StateBox, active: ReadonlySet<string>): boolean {
  return !isAnyState && active.has(state.path)
}

/** Returns the elements of the boxes, in the same order as `layout.boxes`. */
function boxElements(svg: SVGSVGElement | null): SVGElement[] {
  return [...(svg?.querySelectorAll<SVGElement>('[data-box]') ?? [])]
}
