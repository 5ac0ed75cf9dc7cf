// A picture that follows the playhead. React updates only its description and its buttons.

import { type RefObject, useMemo } from 'react'
import type { Size } from '../../../drawing/canvas/geometry.ts'
import type { Drawing } from '../../../drawing/compose.ts'
import { MAX_SCALE } from '../../../drawing/layout/fit.ts'
import type { Picture } from '../../../drawing/picture.ts'
import type { Pattern } from '../../../pattern-api/definePattern.ts'
import type { Side } from '../../../session/side.ts'
import type { Topology } from '../../../sim/model.ts'
import type { Settings } from '../../../sim/run.ts'
import type { Mark } from '../../../sim/violation.ts'
import type { Frame, OwnMessagesAt } from '../../../view/frame.ts'
import { createMomentBuilder } from '../../../view/picture/moment.ts'
import { PictureView } from '../../../view/picture/PictureView.tsx'
import { useMedia } from '../../ui/browser/useMedia.ts'
import { useMessages } from '../../ui/i18n/messages.ts'
import { ActionButtons, type ButtonActions } from './ActionButtons.tsx'
import { PartButtons } from './PartButtons.tsx'
import type { MarkSource } from './pictureMarks.ts'
import { type OnType, TextFields } from './TextFields.tsx'

export interface PictureOptions {
  readonly picture: Picture<unknown>
  readonly side: Side
  /** A projector enlarges the picture without limit. */
  readonly isProjected?: boolean
  /** See `Area`. Must be referentially stable. */
  readonly turnsAsIn?: Size | undefined
  /** The ids of the nodes and parts to draw attention to. */
  readonly highlighted: readonly string[]
  /** Must be referentially stable. */
  readonly violationMarks?: readonly Mark[] | undefined
  /** The ids of the nodes and parts to leave out. */
  readonly hidden?: readonly string[] | undefined
  readonly selectedMessage?: number | undefined
  /** Must be referentially stable. */
  readonly ownMessagesAt?: OwnMessagesAt | undefined
  readonly selectedPart: string | undefined
  /** Without it, the user cannot select the picture's parts. */
  readonly onSelectPart?: ((part: string | undefined) => void) | undefined
  /** Without it, the picture has no buttons. */
  readonly buttonActions?: ButtonActions | undefined
  /** Without it, the picture has no text fields. */
  readonly onType?: OnType | undefined
}

interface Props extends PictureOptions {
  readonly pattern: Pattern
  readonly topology: Topology
  readonly settings: Settings
  readonly variant: string
  /** In px. */
  readonly size: Size
  readonly marks: MarkSource
  readonly latestDrawing: RefObject<Drawing | null>
  /** Returns the state of the picture's fold. Call it while rendering, so that the error boundary catches its errors. */
  foldAt(frame: Frame): unknown
}

export function AnimatedPicture(props: Props) {
  const { picture, side, pattern, topology, settings, variant, foldAt, size, isProjected, turnsAsIn } = props
  const { selectedPart, selectedMessage, ownMessagesAt, violationMarks, onSelectPart, buttonActions, onType } = props
  const { language: lang } = useMessages()
  const reducesMotion = useMedia('(prefers-reduced-motion: reduce)')
  const highlighted = useStableList(props.highlighted)
  const hidden = useStableList(props.hidden ?? [])
  const maxScale = isProjected ? Number.POSITIVE_INFINITY : MAX_SCALE
  const area = useMemo(() => ({ ...size, maxScale, turnsAsIn }), [size, maxScale, turnsAsIn])
  const momentOf = useMemo(() => {
    const run = { patternStyles: pattern, topology, settings, variant }
    const build = createMomentBuilder({
      ...run,
      lang,
      reducesMotion,
      highlighted,
      violationMarks,
      hidden,
      selectedPart,
      selectedMessage,
      ownMessagesAt,
    })
    return (frame: Frame) => build(frame, foldAt(frame))
  }, [
    pattern,
    topology,
    settings,
    variant,
    foldAt,
    lang,
    reducesMotion,
    highlighted,
    violationMarks,
    hidden,
    selectedPart,
    selectedMessage,
    ownMessagesAt,
  ])
  // The parent renders this for a throttled frame. Reading the current one spares the fold from going back in time.
  const moment = momentOf(side.frames.current())
  return (
    <>
      <PictureView
        picture={picture}
        frames={side.frames}
        area={area}
        description={picture.describe(moment)}
        latestDrawing={props.latestDrawing}
        momentOf={momentOf}
      />
      {onSelectPart && picture.selectableParts && (
        <PartButtons
          marks={props.marks}
          parts={picture.selectableParts(moment)}
          selected={selectedPart}
          onSelect={onSelectPart}
        />
      )}
      {onType && picture.fields && <TextFields marks={props.marks} fields={picture.fields(moment)} onType={onType} />}
      {buttonActions && picture.buttons && (
        <ActionButtons marks={props.marks} buttons={picture.buttons(moment)} actions={buttonActions} />
      )}
    </>
  )
}

/** Returns the same array for as long as its items stay the same. */
function useStableList(items: readonly string[]): readonly string[] {
  const json = JSON.stringify(items)
  return useMemo(() => JSON.parse(json), [json])
}
