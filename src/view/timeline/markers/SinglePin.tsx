// The pin of a single marker: a button that can also be dragged, or moved with the keyboard. `data-marker` holds the
// marker's index, so that `useKeepFocus` can find it.

import { accessibleName } from '../../../text/accessibleName.ts'
import { formatInstant } from '../../../text/axisTime.ts'
import styles from '../Timeline.module.css'
import { type TimeScale, xOf } from '../timeScale.ts'
import type { Marker } from './markers.ts'
import { Flag, handleMarkerKey, MARKER_SHORTCUTS, type MarkerCallbacks, pinPlacement } from './pin.tsx'
import type { PlacedLabel } from './placeLabels.ts'
import { useMarkerDrag } from './useMarkerDrag.ts'

interface SinglePinProps extends MarkerCallbacks {
  readonly marker: Marker
  /** The pin's centre, in px. */
  readonly x: number
  readonly label: PlacedLabel | null
  readonly scale: TimeScale
  readonly lang: 'en' | 'fr'
  /** The index of the selected marker. Undefined if these markers cannot be selected. */
  readonly selected?: number | null
  /** The provisional time in µs during a drag, otherwise null. */
  readonly dragTime: number | null
  readonly onDrag: (t: number | null) => void
  readonly onDrop: (t: number) => void
}

export function SinglePin(props: SinglePinProps) {
  const { marker, scale, selected, dragTime, lang, onDrag, onDrop } = props
  const drag = useMarkerDrag({ scale, timeUs: marker.from, onDrag, onDrop })
  const x = dragTime === null ? props.x : xOf(scale, dragTime)
  const label: PlacedLabel | null =
    dragTime === null ? props.label : { text: formatInstant(dragTime, lang), side: 'right', room: scale.width }
  return (
    <button
      type="button"
      className={styles.pin}
      data-kind={marker.kind}
      {...pinPlacement(x, label, scale)}
      aria-label={accessibleName(marker.text, props.label?.text)}
      title={marker.text}
      aria-pressed={selected === undefined ? undefined : marker.index === selected}
      data-marker={marker.index}
      data-dragged={dragTime !== null}
      {...drag.handlers}
      onPointerDown={(event) => {
        // Only the flag can be dragged by touch. A finger on the label is probably swiping along the timeline.
        if (event.pointerType === 'touch' && event.target instanceof HTMLSpanElement) event.stopPropagation()
        else drag.handlers.onPointerDown(event)
      }}
      onClick={() => !drag.consumeDragClick() && props.onSelect(marker.index)}
      onDoubleClick={() => props.onEdit(marker.index)}
      onKeyDown={(event) => {
        if (event.key === 'Escape' && drag.cancel()) event.preventDefault()
        else handleMarkerKey(event, marker.index, props)
      }}
      onFocus={() => props.onReveal(marker.from)}
      {...MARKER_SHORTCUTS}
    >
      <Flag kind={marker.kind} />
      {label && <span className={styles.pinLabel}>{label.text}</span>}
    </button>
  )
}
