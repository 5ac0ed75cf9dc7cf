// A part's place in its course plan, and its title.
import type { PartInPlan } from '../../learn/course/navigation.ts'
import { PART_KIND_NAMES } from '../../learn/course/partKinds.ts'
import { useMessages, useText, useTexts } from '../../ui/i18n/messages.ts'
import css from './Slides.module.css'
import { projectorTexts } from './texts.ts'

export function PartHeading({ plan, index, part, isLast = false }: PartInPlan & { readonly isLast?: boolean }) {
  const m = useMessages()
  const text = useText()
  const { endOfPlan } = useTexts(projectorTexts)
  const minutes = m.walkthrough.minutes(part.minutes)
  return (
    <>
      <p className={css.planPosition}>
        {[
          part.kind !== 'slide' && text(PART_KIND_NAMES[part.kind]),
          m.walkthrough.part(index + 1, plan.parts.length),
          minutes,
          isLast && endOfPlan,
        ]
          .filter(Boolean)
          .join(' · ')}
      </p>
      <h2 className={part.kind === 'slide' ? css.coverTitle : css.title} aria-live="polite">
        {text(part.title)}
      </h2>
    </>
  )
}
