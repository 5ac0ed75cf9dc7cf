// The page of a plan's quiz: the quiz, and under it the link that a teacher hands out.
import { useState } from 'react'
import { digest } from '../../../runs/plans/digest.ts'
import { LocalhostWarning } from '../../lab/share/LocalhostWarning.tsx'
import { pageUrl } from '../../lab/share/pageUrl.ts'
import { chapterLinkOfPlan } from '../../learn/course/chapters/textbookLinks.ts'
import { planIdFromHash } from '../../learn/course/navigation.ts'
import { QUIZ_TITLE, quizPartKey, quizParts, quizSubject } from '../../learn/course/quiz.ts'
import { markScore } from '../../learn/progress/record.ts'
import { useHash } from '../../ui/browser/useHash.ts'
import { CopyButton } from '../../ui/components/CopyButton.tsx'
import controls from '../../ui/components/controls.module.css'
import { ForTeachers } from '../../ui/components/ForTeachers.tsx'
import { Page } from '../../ui/components/Page.tsx'
import { useText, useTexts } from '../../ui/i18n/messages.ts'
import { hostingTexts } from '../hosting/texts.ts'
import { planTexts } from '../plans/texts.ts'
import { Prepared } from './Prepared.tsx'
import css from './Quiz.module.css'
import { Quiz } from './Quiz.tsx'
import { loadPool } from './questionPool.ts'
import { type QuizSource, readQuizAddress } from './quizAddress.ts'
import { selfTestTexts } from './texts.ts'

export function QuizPage() {
  const text = useText()
  const [hash] = useHash()
  return (
    <Page key={hash} title={text(QUIZ_TITLE)} className={css.page}>
      <Prepared prepare={() => readQuizAddress(hash)}>
        {(source) => ('why' in source ? <p role="alert">{text(source.why)}</p> : <PlanQuiz source={source} />)}
      </Prepared>
    </Page>
  )
}

function PlanQuiz({ source }: { readonly source: QuizSource }) {
  const text = useText()
  const texts = useTexts(selfTestTexts)
  const { maybeOutdated } = useTexts(hostingTexts)
  const parts = quizParts(source.plan)
  const planId = planIdFromHash(source.planHash) ?? ''
  const chapterLink = chapterLinkOfPlan(planId)
  return (
    <>
      <p className={css.plan}>
        <a href={chapterLink ?? source.planHash}>{text(quizSubject(source.plan))}</a>
      </p>
      {source.mayBeOutdated && <p role="status">{maybeOutdated}</p>}
      <Prepared prepare={() => loadPool(parts)}>
        {(pool) =>
          pool.length === 0 ? (
            <p role="alert">{texts.noQuestions}</p>
          ) : (
            <>
              <Quiz
                pool={pool}
                storageId={digest(parts.map(quizPartKey).join())}
                onScore={(results) => chapterLink && markScore(planId, results)}
              />
              <Handout source={source} />
            </>
          )
        }
      </Prepared>
    </>
  )
}

function Handout({ source: { shared: link, planHash } }: { readonly source: QuizSource }) {
  const texts = useTexts(selfTestTexts)
  const { linkTooLong } = useTexts(planTexts)
  const [hasCopied, setCopied] = useState(false)
  return (
    <ForTeachers className={css.teachers}>
      <p>{texts.aboutLink}</p>
      <CopyButton text={pageUrl(link.hash)} title={texts.copyLink} onCopy={() => setCopied(true)} />
      <a className={controls.button} href={planHash}>
        {texts.openPlan}
      </a>
      {hasCopied && <LocalhostWarning />}
      {link.tooLong && <p>{linkTooLong}</p>}
    </ForTeachers>
  )
}
