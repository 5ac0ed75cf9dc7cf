// The kinds of component. A click adds one, and dragging it onto the canvas also chooses its place.
import type { Component } from '../../../designer/design.ts'
import { ALL_KINDS, KINDS } from '../../../designer/kinds.ts'
import { useText, useTexts } from '../../ui/i18n/messages.ts'
import type { DesignSelection } from '../state/designSelection.ts'
import css from './Builder.module.css'
import { addPart, isRemovalKey, removePart } from './buildActions.ts'
import { KindIcon } from './KindIcon.tsx'
import { buildTexts } from './texts.ts'

const dragTypeOf = (kind: Component['kind']) => `application/x-faultline-${kind}`

/** Returns the kind that is being dragged from the palette, if any. */
export function draggedKind({ types }: DataTransfer): Component['kind'] | undefined {
  return ALL_KINDS.find((kind) => types.includes(dragTypeOf(kind)))
}

export function Palette({ selection }: { readonly selection: DesignSelection }) {
  const t = useTexts(buildTexts)
  const text = useText()
  return (
    <section className={css.palette} aria-label={t.palette}>
      {ALL_KINDS.map((kind) => (
        <button
          key={kind}
          type="button"
          draggable
          onDragStart={({ dataTransfer }) => dataTransfer.setData(dragTypeOf(kind), kind)}
          // The focus stays here after a click, while the new component is selected.
          onKeyDown={({ key }) => isRemovalKey(key) && removePart(selection)}
          onClick={() => addPart(kind, text(KINDS[kind].name))}
        >
          <KindIcon kind={kind} size={24} />
          <span>{text(KINDS[kind].name)}</span>
        </button>
      ))}
    </section>
  )
}
