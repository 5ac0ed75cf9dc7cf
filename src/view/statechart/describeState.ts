// Builds the accessible name of a state: its title, its condition, its attributes and its outgoing transitions.

import type { Statechart } from '../../sim/machine/statechart.ts'
import type { Unreached } from '../../sim/machine/unreached.ts'
import { transitionsToName } from './arrowLabel.ts'
import type { Labeller } from './boxContent.ts'
import { type ChartLayout, type StateBox, sourceBoxId } from './chartLayout.ts'
import { formatLabel } from './labeller.ts'
import type { StatechartTexts } from './texts.ts'

interface Context {
  readonly chart: Statechart
  readonly layout: ChartLayout
  readonly labeller: Labeller
  readonly texts: StatechartTexts
  readonly active: ReadonlySet<string>
  readonly unreached?: Unreached | undefined
}

export function describeState(
  { id, isAnyState, state, content, loop }: StateBox,
  { chart, layout, labeller, texts, active, unreached }: Context,
): string {
  const titleOf = (path: string) => {
    const match = chart.states.find((candidate) => candidate.path === path)
    return match ? labeller.title(match) : path
  }
  const arrows = layout.edges.filter((edge) => sourceBoxId(edge) === id)
  const exits = (loop ? [...arrows, { target: state.path, ids: loop.ids }] : arrows).map(({ target, ids }) => {
    const labels = transitionsToName(chart, ids).map((transition) => {
      const label = formatLabel(labeller.label(transition))
      return unreached?.transitions.has(transition.id) ? texts.unreachedTransition(label) : label
    })
    return labels.length === 0 ? titleOf(target) : texts.exit(titleOf(target), labels.join(', '))
  })
  if (isAnyState) return texts.describeState(labeller.anyState, [], exits)
  // If the parent state has an "any state" box, that box's transitions also apply to this state.
  const hasAnyStateSibling = layout.boxes.some((box) => box.isAnyState && box.state.path === (state.parent ?? ''))
  if (hasAnyStateSibling) exits.push(texts.anyStateExits(labeller.anyState))
  const attributes = [
    active.has(state.path) ? texts.current : '',
    state.initial ? texts.initial : '',
    state.kind === 'final' ? texts.final : '',
    state.kind === 'history' ? texts.history : '',
    unreached?.states.has(state.path) ? texts.unreached : '',
  ]
  return texts.describeState(
    `${labeller.title(state)} ${content.condition}`.trim(),
    attributes.filter((attribute) => attribute !== ''),
    exits,
  )
}
