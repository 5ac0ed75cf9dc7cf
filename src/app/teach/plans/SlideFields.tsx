// The points of a slide in the plan editor, beside a small copy of what the projector will show.
import { listPoints, PLAN_LIMITS, type SlidePart } from '../../../runs/plans/plan.ts'
import { useText, useTexts } from '../../ui/i18n/messages.ts'
import { FittedPoints, MAX_POINT_SIZE } from '../projector/FittedPoints.tsx'
import slideCss from '../projector/Slides.module.css'
import { OptionalTextField } from './fields.tsx'
import css from './PlanEditor.module.css'
import { planTexts } from './texts.ts'

/** In characters from the limit. */
const NEARLY_FULL = 20

export function SlideFields({ part, onChange }: { readonly part: SlidePart; onChange(part: SlidePart): void }) {
  const text = useText()
  const texts = useTexts(planTexts)
  const typed = part.points ? text(part.points) : ''
  return (
    <div className={css.slideFields}>
      <div className={css.points}>
        <OptionalTextField field="slide" value={part.points} onChange={(points) => onChange({ ...part, points })} />
        {/* The field cuts off whatever is pasted beyond its limit. */}
        <p className={css.help} aria-live="polite">
          {typed.length >= PLAN_LIMITS.slide - NEARLY_FULL && texts.slideLimit(PLAN_LIMITS.slide)}
        </p>
      </div>
      <figure className={css.preview} aria-label={texts.preview}>
        <div>
          <p className={slideCss.coverTitle}>{text(part.title)}</p>
          <FittedPoints points={listPoints(typed)} maxSize={MAX_POINT_SIZE} />
        </div>
      </figure>
    </div>
  )
}
