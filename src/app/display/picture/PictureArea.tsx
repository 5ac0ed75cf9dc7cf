// Shows a pattern's picture in a story or on the projector.

import type { ReactNode } from 'react'
import type { Size } from '../../../drawing/canvas/geometry.ts'
import type { Side } from '../../../session/side.ts'
import { LoadingMessage } from '../../ui/lazy/LoadingMessage.tsx'
import { useScreenHas } from '../../ui/state/screenMode.ts'
import css from './PictureArea.module.css'
import { type DrawnPicture, SidePicture } from './SidePicture.tsx'
import { usePicture } from './usePicture.ts'

export type LayerRenderer = (drawn: DrawnPicture) => ReactNode

interface Props {
  readonly side: Side
  /** The ids of the nodes and parts to draw attention to. */
  readonly highlighted?: readonly string[]
  /** The ids of the nodes and parts to leave out. */
  readonly hidden?: readonly string[] | undefined
  readonly turnsAsIn?: Size | undefined
  /** Renders a layer on top of the picture. */
  readonly renderLayer?: LayerRenderer | undefined
}

export function PictureArea({ side, highlighted = [], hidden, turnsAsIn, renderLayer }: Props) {
  const picture = usePicture(side)
  const isProjected = useScreenHas('slides')
  return (
    <div className={css.plainArea}>
      {picture === 'loading' && <LoadingMessage />}
      {picture && picture !== 'loading' && (
        <SidePicture
          side={side}
          picture={picture}
          isProjected={isProjected}
          turnsAsIn={turnsAsIn}
          highlighted={highlighted}
          hidden={hidden}
          selectedPart={highlighted[0]}
        >
          {(drawn) => renderLayer?.(drawn)}
        </SidePicture>
      )}
    </div>
  )
}
