// A lesson as an essay: its title, its contents, its text and figures, the protocol's source, and what comes next.
import { useLessonProgress } from '../progress/useLessonProgress.ts'
import './prose.css'
import './essay.css'
import './curve.css'
import { memo } from 'react'
import { lessonLink, patternOfLesson } from '../../../runs/links/lessonLink.ts'
import type { LessonVisit } from '../../../session/state.ts'
import type { Language } from '../../../text/localizedText.ts'
import { useMessages, useText, useTexts } from '../../ui/i18n/messages.ts'
import { LoadingMessage } from '../../ui/lazy/LoadingMessage.tsx'
import { findVisitPosition } from '../course/navigation.ts'
import { LessonFigure } from '../figure/LessonFigure.tsx'
import { EnglishTitle } from '../glossary/EnglishTitle.tsx'
import { useTermFinder } from '../glossary/useTermFinder.ts'
import { LoadError } from './LoadError.tsx'
import type { LessonCard } from './lessonList.ts'
import { lessonLoader } from './lessonLoader.ts'
import { NextSteps } from './NextSteps.tsx'
import { type ParsedLesson, parseLesson, renderLesson } from './renderLesson.tsx'
import { Contents, SectionHeading } from './SectionLinks.tsx'
import { ProtocolSource } from './source/ProtocolSource.tsx'
import { lessonTexts } from './texts.ts'
import { createDownloadHook } from './useDownload.ts'
import { useReadingPlace } from './useReadingPlace.ts'

const SOURCE_SECTION = 'source-code'
const NEXT_SECTION = 'what-next'

/** The key is the lesson's id and its language, with a space between them. */
const useLesson = createDownloadHook(async (key) => {
  const [id = '', language] = key.split(' ')
  return parseLesson((await lessonLoader(id, language as Language)?.()) ?? '')
})

interface Props {
  readonly card: LessonCard
  readonly visit: LessonVisit
  onOpenLab(): void
}

export function Lesson({ card, visit, onOpenLab }: Props) {
  const { language, panels } = useMessages()
  const text = useText()
  const texts = useTexts(lessonTexts)
  const { id } = card
  const patternId = patternOfLesson(id)
  const { value: lesson, retry } = useLesson(`${id} ${language}`)
  const current = useReadingPlace(id, visit, lesson)
  const { plan, part } = findVisitPosition(visit) ?? {}
  const assigned = part?.kind === 'lesson' ? part.section : undefined
  const textEnd = useLessonProgress(id, current, { section: assigned, plan: plan?.id })
  const endSections = [
    ...(patternId ? [{ id: SOURCE_SECTION, title: texts.source }] : []),
    { id: NEXT_SECTION, title: texts.next },
  ]
  return (
    <main id="stage" className="essay" tabIndex={-1}>
      <hgroup className="essay-title">
        <h1>{text(card.title)}</h1>
        <EnglishTitle title={card.title} />
        <p>{text(card.summary)}</p>
      </hgroup>
      {lesson && <Contents lessonId={id} sections={[...lesson.sections, ...endSections]} current={current} />}
      <article className="prose" aria-label={panels.lesson} aria-busy={!lesson && !retry}>
        {!lesson && !retry && <LoadingMessage />}
        {retry && <LoadError message={texts.failed} retry={retry} />}
        {lesson && <LessonText lessonId={id} lesson={lesson} />}
      </article>
      {lesson && patternId && (
        <section ref={textEnd} className="essay-end">
          <SectionHeading lessonId={id} id={SOURCE_SECTION}>
            {texts.source}
          </SectionHeading>
          <p>{texts.aboutSource}</p>
          <ProtocolSource patternId={patternId} />
        </section>
      )}
      {lesson && (
        <section ref={textEnd} className="essay-end">
          <SectionHeading lessonId={id} id={NEXT_SECTION}>
            {texts.next}
          </SectionHeading>
          <NextSteps lessonId={id} onOpenLab={onOpenLab} />
        </section>
      )}
    </main>
  )
}

/** Memoized, because the page renders again whenever the reader scrolls into another section. */
const LessonText = memo(function LessonText(props: { readonly lessonId: string; readonly lesson: ParsedLesson }) {
  const { lessonId, lesson } = props
  const patternId = patternOfLesson(lessonId) ?? lessonId
  const findTerm = useTermFinder(patternId, lesson.boldPhrases)
  return renderLesson(lesson, {
    lessonId,
    findTerm,
    renderHeading: (level, id, title) => (
      <SectionHeading lessonId={lessonId} id={id} level={level}>
        {title}
      </SectionHeading>
    ),
    renderFigure: ({ spec, description, section, number }) => (
      <LessonFigure
        patternId={patternId}
        spec={spec}
        description={description}
        place={{ hash: lessonLink(lessonId, section ?? undefined), figure: number }}
      />
    ),
  })
})
