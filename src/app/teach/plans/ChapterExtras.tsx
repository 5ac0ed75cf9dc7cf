// What follows a textbook chapter's plan: its other class, its lessons, and the material that is in no class.
import { partLink } from '../../../runs/plans/partLink.ts'
import { isLinked, type Plan } from '../../../runs/plans/plan.ts'
import { cardOfPart } from '../../learn/cards/cards.ts'
import { findChapterOfPlan } from '../../learn/course/chapters/chapterPlans.ts'
import { chapterPlanIds, textbookLink } from '../../learn/course/chapters/textbookLinks.ts'
import { textbookTexts } from '../../learn/course/chapters/texts.ts'
import { findPlan } from '../../learn/course/followedPart.ts'
import { planLink } from '../../learn/course/navigation.ts'
import { PART_KIND_NAMES } from '../../learn/course/partKinds.ts'
import { partKey } from '../../learn/course/planProgress.ts'
import controls from '../../ui/components/controls.module.css'
import { useMessages, useText, useTexts } from '../../ui/i18n/messages.ts'
import { useCatalogue } from '../../ui/state/useCatalogue.ts'
import css from './ChapterExtras.module.css'

export function ChapterExtras({ plan }: { readonly plan: Plan }) {
  const { language } = useMessages()
  const text = useText()
  const texts = useTexts(textbookTexts)
  const catalogue = useCatalogue()
  const found = findChapterOfPlan(plan.id)
  if (!found) return null
  const planIds = chapterPlanIds(found)
  const taught = planIds.flatMap((id) => findPlan(id)?.parts.filter(isLinked).map(partKey) ?? [])
  const extras = plan.extras?.filter((part) => !taught.includes(partKey(part))) ?? []
  return (
    <section className={css.extras}>
      <h3>{texts.extras}</h3>
      <p>
        {planIds.map(
          (id, index) =>
            id !== plan.id && (
              <a key={id} className={controls.button} href={planLink({ id })}>
                {texts.otherClass(index + 1)}
              </a>
            ),
        )}
        <a className={controls.button} href={textbookLink(found.book.id, found.number)}>
          {texts.lessons}
        </a>
      </p>
      <ul aria-label={texts.extras}>
        {extras.map((part) => (
          <li key={partKey(part)}>
            <a href={partLink(part, language)}>{text(part.title)}</a>{' '}
            <small>{`${text(cardOfPart(part, catalogue).title)} · ${text(PART_KIND_NAMES[part.kind])}`}</small>
          </li>
        ))}
      </ul>
    </section>
  )
}
