// The end of a lesson: the pattern's stories, practice, challenges and exercises, its lab, and the next lesson or, in a
// course plan, the next part.

import { loadPattern, PATTERN_NOT_LOADED } from '../../../patterns/loadPattern.ts'
import { lessonLink, patternOfLesson } from '../../../runs/links/lessonLink.ts'
import { LESSONS_LINK } from '../../../session/navigation/router.ts'
import { Icon } from '../../../view/icons.tsx'
import { useText, useTexts } from '../../ui/i18n/messages.ts'
import { useCatalogue } from '../../ui/state/useCatalogue.ts'
import { sortByFamily } from '../cards/order.ts'
import { planLink, useFollowedPosition } from '../course/navigation.ts'
import { PartAnchor } from '../course/PartAnchor.tsx'
import { nextTexts } from '../course/texts.ts'
import { ChallengeList } from './ChallengeList.tsx'
import { ExerciseList } from './ExerciseList.tsx'
import { LoadError } from './LoadError.tsx'
import { listLessons } from './lessonList.ts'
import css from './NextSteps.module.css'
import { PracticeList } from './PracticeList.tsx'
import { lessonTexts } from './texts.ts'
import { createDownloadHook } from './useDownload.ts'
import { WalkthroughList } from './WalkthroughList.tsx'

const usePattern = createDownloadHook(loadPattern)

export function NextSteps({ lessonId, onOpenLab }: { readonly lessonId: string; onOpenLab(): void }) {
  const text = useText()
  const texts = useTexts(lessonTexts)
  const patternId = patternOfLesson(lessonId) ?? null
  const { value: pattern, retry } = usePattern(patternId)
  const catalogue = sortByFamily(useCatalogue())
  const lessons = catalogue.length > 0 ? listLessons(catalogue) : []
  const next = lessons[lessons.findIndex(({ id }) => id === lessonId) + 1]
  const planTexts = useTexts(nextTexts)
  const position = useFollowedPosition()
  const nextPart = position?.plan.parts[position.index + 1]
  return (
    <div className={css.steps}>
      {retry && <LoadError message={text(PATTERN_NOT_LOADED)} retry={retry} />}
      {pattern && (
        <div className={css.lists}>
          <WalkthroughList pattern={pattern} />
          <PracticeList patternId={pattern.card.id} />
          {pattern.challenges.length > 0 && <ChallengeList pattern={pattern} />}
          <ExerciseList patternId={pattern.card.id} />
        </div>
      )}
      <div className={css.cards}>
        {patternId && (
          <button type="button" className={css.card} onClick={onOpenLab}>
            <Icon name="settings" size={18} />
            {texts.openLab}
          </button>
        )}
        <a className={css.card} href={LESSONS_LINK}>
          <Icon name="document" size={18} />
          {texts.allLessons}
        </a>
        {position && nextPart && (
          <PartAnchor className={css.card} plan={position.plan} index={position.index + 1}>
            <Icon name="arrowRight" size={18} />
            <span>
              <small>{planTexts.part}</small> <span>{text(nextPart.title)}</span>
            </span>
          </PartAnchor>
        )}
        {position && !nextPart && (
          <a className={css.card} href={planLink(position.plan)}>
            <Icon name="arrowRight" size={18} />
            {planTexts.backToPlan}
          </a>
        )}
        {!position && next && (
          <a className={css.card} href={lessonLink(next.id)}>
            <Icon name="arrowRight" size={18} />
            <span>
              <small>{texts.nextLesson}</small> <span>{text(next.title)}</span>
            </span>
          </a>
        )}
      </div>
    </div>
  )
}
