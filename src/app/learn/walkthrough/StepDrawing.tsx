// One run as a story draws it: the pattern's picture, the network or both.
import type { Size } from '../../../drawing/canvas/geometry.ts'
import type { Pattern } from '../../../pattern-api/definePattern.ts'
import type { Step, Walkthrough } from '../../../pattern-api/walkthrough.ts'
import type { Side } from '../../../session/side.ts'
import { type LayerRenderer, PictureArea } from '../../display/picture/PictureArea.tsx'
import { StepStage } from './StepStage.tsx'
import css from './StepView.module.css'

/** The fields mean the same as in `Step` and `Walkthrough`. */
export interface DrawingOptions {
  readonly shows?: Step['shows'] | undefined
  readonly places?: Walkthrough['places'] | undefined
  readonly fields?: Step['fields'] | undefined
  readonly nodes?: Step['nodes'] | undefined
  readonly parts?: Step['parts'] | undefined
  readonly hides?: Step['hides'] | undefined
}

interface Props extends DrawingOptions {
  readonly pattern: Pattern
  readonly side: Side
  readonly turnsAsIn?: Size | undefined
  /** Renders a layer on top of the picture. */
  readonly renderLayer?: LayerRenderer
}

export function StepDrawing({
  pattern,
  side,
  shows = 'topology',
  places,
  fields,
  nodes,
  parts,
  hides,
  turnsAsIn,
  renderLayer,
}: Props) {
  return (
    <div className={css.drawings} data-shows={shows}>
      {shows !== 'topology' && (
        <div className={css.picture}>
          <PictureArea
            side={side}
            highlighted={[...(nodes ?? []), ...(parts ?? [])]}
            hidden={hides}
            turnsAsIn={turnsAsIn}
            renderLayer={renderLayer}
          />
        </div>
      )}
      {shows !== 'picture' && (
        <div className={css.network}>
          <StepStage pattern={pattern} side={side} places={places} fields={fields} nodes={nodes} />
        </div>
      )}
    </div>
  )
}
