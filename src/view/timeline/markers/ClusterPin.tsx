// A pin that represents several overlapping markers and opens a list of them. `data-markers` on the pin holds the
// indices of its markers, and `data-marker` on each list item holds that marker's index. `useKeepFocus` uses both to
// find a marker.
import { type ToggleEvent, useId, useRef } from 'react'
import { accessibleName } from '../../../text/accessibleName.ts'
import styles from '../Timeline.module.css'
import type { TimelineTexts } from '../texts.ts'
import type { TimeScale } from '../timeScale.ts'
import { leadingKind, type Marker } from './markers.ts'
import { Flag, handleMarkerKey, MARKER_SHORTCUTS, type MarkerCallbacks, pinPlacement } from './pin.tsx'
import type { PlacedLabel } from './placeLabels.ts'

interface ClusterPinProps extends MarkerCallbacks {
  /** The cluster's name, such as "3 faults". */
  readonly name: string
  /** The pin's centre, in px. */
  readonly x: number
  readonly label: PlacedLabel | null
  readonly members: readonly Marker[]
  /** The index of the selected marker. Undefined if these markers cannot be selected. */
  readonly selected?: number | null
  readonly scale: TimeScale
  readonly texts: TimelineTexts
}

export function ClusterPin(props: ClusterPinProps) {
  const { name, x, label, members, scale, selected, texts } = props
  const kind = leadingKind(members)
  const id = useId()
  const button = useRef<HTMLButtonElement>(null)
  const description = texts.cluster(name, members.map(({ text }) => text).join('; '))
  const isSelected = members.some(({ index }) => index === selected)

  // Places the list just above the pin, and far enough from the sides of the window to be fully visible.
  function positionList(event: ToggleEvent<HTMLUListElement>) {
    const box = button.current?.getBoundingClientRect()
    if (event.newState !== 'open' || !box) return
    event.currentTarget.style.left = `${Math.max(8, Math.min(box.left, window.innerWidth - 328))}px`
    event.currentTarget.style.bottom = `${window.innerHeight - box.top + 4}px`
  }
  return (
    <>
      <button
        type="button"
        ref={button}
        className={styles.pin}
        data-kind={kind}
        {...pinPlacement(x, label, scale)}
        aria-label={accessibleName(description, label ? `${members.length} ${label.text}` : '')}
        title={members.map(({ text }) => text).join('\n')}
        data-selected={isSelected}
        data-markers={members.map(({ index }) => index).join(' ')}
        popoverTarget={id}
        onPointerDown={(event) => event.stopPropagation()}
        onFocus={() => props.onReveal(members[0]?.from ?? 0)}
      >
        <Flag kind={kind} count={members.length} />
        {label && <span className={styles.pinLabel}>{label.text}</span>}
      </button>
      <ul
        id={id}
        popover="auto"
        aria-label={name}
        className={styles.clusterList}
        onBeforeToggle={positionList}
        onPointerDown={(event) => event.stopPropagation()}
      >
        {members.map(({ index, kind: memberKind, text }) => (
          <li key={index} data-kind={memberKind}>
            <button
              type="button"
              data-marker={index}
              aria-pressed={selected === undefined ? undefined : index === selected}
              onClick={() => props.onSelect(index)}
              onDoubleClick={() => props.onEdit(index)}
              onKeyDown={(event) => handleMarkerKey(event, index, props)}
              {...MARKER_SHORTCUTS}
            >
              {text}
            </button>
          </li>
        ))}
      </ul>
    </>
  )
}
