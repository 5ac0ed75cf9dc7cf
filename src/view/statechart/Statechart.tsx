// Draws a statechart, with the active states in their tones and the last transition highlighted. The small version
// labels only the transition just taken and those that leave the hovered, focused or selected state. The full version
// labels every arrow, except the derived ones.
import { type KeyboardEvent, memo, useMemo, useRef, useState } from 'react'
import type { Tone } from '../../pattern-api/role.ts'
import type { Statechart as Chart } from '../../sim/machine/statechart.ts'
import type { Unreached } from '../../sim/machine/unreached.ts'
import { boxAround, centreOfBox } from '../geometry/boxes.ts'
import { chooseArrowLabel } from './arrowLabel.ts'
import type { Labeller } from './boxContent.ts'
import { type ChartLayout, nameAreaOf, type StateBox, sourceBoxId } from './chartLayout.ts'
import { describeState } from './describeState.ts'
import { chooseEdgesToLabel, placeFloatingLabels } from './floatingLabels.ts'
import styles from './Statechart.module.css'
import { StatechartBox } from './StatechartBox.tsx'
import { EdgeArrow, EdgeLabel, SelfLoop } from './StatechartEdge.tsx'
import type { StatechartTexts } from './texts.ts'
import { UnreachedContext } from './UnreachedContext.ts'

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
  /** Ids of the transition that was taken last, or of all candidates if that is ambiguous. */
  readonly highlighted: ReadonlySet<number>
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
    highlighted,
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
    const requests = chooseEdgesToLabel(layout, chart, labeller, highlighted, inspected)
    return placeFloatingLabels(layout, requests, { left, right: left + width })
  }, [layout, chart, labeller, highlighted, inspected, left, width])
  const { boxes, edges } = layout
  const tabStop = boxes.find(({ id }) => id === focused) ?? boxes.find((box) => isActive(box, active)) ?? boxes[0]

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
      <UnreachedContext value={unreached}>
        {boxes.map((box) => (
          <StatechartBox
            key={box.id}
            box={box}
            titleX={centreOfBox(box.isCompound ? nameAreaOf(box, edges) : box).x}
            name={describeState(box, { chart, layout, labeller, texts, active, unreached })}
            tone={tone(box.state.path)}
            active={isActive(box, active)}
            highlighted={highlighted}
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
            edge={edge}
            tone={tone(edge.target)}
            highlighted={edge.ids.some((id) => highlighted.has(id))}
            emphasis={inspected === null ? 'normal' : sourceBoxId(edge) === inspected ? 'strong' : 'dimmed'}
          />
        ))}
        {boxes.map(
          (box) =>
            box.loop && (
              <SelfLoop key={box.id} box={box} loop={box.loop} tone={tone(box.state.path)} highlighted={highlighted} />
            ),
        )}
        {edges.map(({ id, target, label: room }) => {
          if (!room) return null
          const label = chooseArrowLabel(room, highlighted)
          const placed = { ...label, ...boxAround(centreOfBox(room), label) }
          return <EdgeLabel key={id} label={placed} tone={tone(target)} highlighted={highlighted} />
        })}
        {floatingLabels.map((label) => (
          <EdgeLabel
            key={label.edge.id}
            label={label}
            tone={tone(label.edge.target)}
            highlighted={highlighted}
            isFloating
          />
        ))}
      </UnreachedContext>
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
