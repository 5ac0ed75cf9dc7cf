// The link at the end of a story: to the next part of its course plan, or to a story that the learner has not done.
import type { Pattern } from '../../../pattern-api/definePattern.ts'
import type { StepRef } from '../../../runs/links/walkthroughLink.ts'
import { storyKey } from '../../../runs/progress/progress.ts'
import { Icon } from '../../../view/icons.tsx'
import { useMessages, useText, useTexts } from '../../ui/i18n/messages.ts'
import { useCatalogue } from '../../ui/state/useCatalogue.ts'
import { useProgress } from '../progress/progressStore.ts'
import css from './NextStep.module.css'
import { findPlanPosition, planLink } from './navigation.ts'
import { PartAnchor } from './PartAnchor.tsx'
import { partsOf, resumeLink, suggestNextStory } from './planProgress.ts'
import { nextTexts } from './texts.ts'

export function NextStep({ pattern, stepRef }: { readonly pattern: Pattern; readonly stepRef: StepRef }) {
  const m = useMessages()
  const text = useText()
  const texts = useTexts(nextTexts)
  const { progress } = useProgress()
  const position = findPlanPosition(pattern.card.id, stepRef)
  const catalogue = useCatalogue(!position)
  if (position) {
    const { plan, index } = position
    const next = plan.parts[index + 1]
    return next ? (
      <PartAnchor className={css.next} plan={plan} index={index + 1}>
        <Label kind={m.walkthrough.part(index + 2, plan.parts.length)} title={text(next.title)} />
      </PartAnchor>
    ) : (
      <a className={css.next} href={planLink(plan)}>
        <Label kind={texts.backToPlan} title={text(plan.title)} />
      </a>
    )
  }
  const next = suggestNextStory(storyKey(pattern.card.id, stepRef.id), progress, catalogue, partsOf(pattern))
  if (!next) return null
  return (
    <a className={css.next} href={resumeLink(next, progress, m.language)}>
      <Label kind={texts.story} title={text(next.title)} />
    </a>
  )
}

function Label({ kind, title }: { readonly kind: string; readonly title: string }) {
  return (
    <>
      <span>
        <span className={css.kind}>{kind}</span> <strong>{title}</strong>
      </span>
      <Icon name="arrowRight" size={20} />
    </>
  )
}
