// Draws the gesture in progress: a message being dragged off its path or held to delay it, or a selection box.

import type { FrameSource } from '../frame.ts'
import { useObservable } from '../observable.ts'
import styles from './GestureFeedback.module.css'
import type { Gestures } from './gestures.ts'
import type { HeldMessage } from './heldMessage.ts'
import type { ActionWording } from './tools/actionWording.ts'
import { describeMessage } from './tools/describeAction.ts'

interface Props {
  readonly gestures: Gestures
  readonly frames: FrameSource
  readonly wording: ActionWording
  /** Width of the stage, in px. */
  readonly width: number
}

export function GestureFeedback({ gestures, frames, wording, width }: Props) {
  const held = useObservable(gestures.heldMessage)
  const selectionBox = useObservable(gestures.selectionBox)
  return (
    <>
      <svg className={styles.layer} aria-hidden="true">
        {held?.isDeliberate && <HeldMessageMarker held={held} />}
        {selectionBox && <rect className={styles.selectionBox} {...selectionBox} rx={6} />}
      </svg>
      {held?.isDeliberate && <HeldMessageTooltip held={held} frames={frames} wording={wording} width={width} />}
    </>
  )
}

/** Radius of the ring around a held message, in px. */
const RING_RADIUS = 17

function HeldMessageMarker({ held: { position, pointer, dragState, delayUs } }: { held: HeldMessage }) {
  if (dragState === 'offPath') {
    return (
      <g className={styles.draggedMessage}>
        <circle className={styles.origin} cx={position.x} cy={position.y} r={9} />
        <line x1={position.x} y1={position.y} x2={pointer.x} y2={pointer.y} />
        <circle className={styles.dot} cx={pointer.x} cy={pointer.y} r={9} />
        <path d={`M${pointer.x - 4} ${pointer.y - 4}l8 8m0 -8l-8 8`} />
      </g>
    )
  }
  // The key changes with each step of the delay, which restarts the ring's animation.
  return (
    <circle
      key={delayUs}
      className={styles.holdRing}
      data-held={delayUs > 0}
      cx={position.x}
      cy={position.y}
      r={RING_RADIUS}
      pathLength={1}
    />
  )
}

function HeldMessageTooltip({ held, frames, wording, width }: { held: HeldMessage } & Omit<Props, 'gestures'>) {
  const { texts } = wording
  const { position, pointer, dragState, delayUs, message } = held
  const willDrop = dragState === 'offPath'
  const name = describeMessage(message, frames.current().snapshot, wording)
  const sentence = willDrop
    ? texts.releaseToDrop(name)
    : dragState === 'returned'
      ? texts.releaseToCancel
      : delayUs > 0
        ? texts.addedDelay(delayUs)
        : texts.holdOrDrag
  // The `translate` below centres the tooltip on x, but keeps it at least 4 px inside the left and right edges.
  const { x, y } = willDrop ? pointer : position
  return (
    <p
      className={styles.tooltip}
      aria-hidden="true"
      data-will-drop={willDrop}
      data-held={delayUs > 0}
      style={{ left: x, top: y - 34, translate: `max(min(-50%, ${width - x - 4}px - 100%), ${4 - x}px) -100%` }}
    >
      {sentence}
    </p>
  )
}
