// The screen of an embedded figure. It reads the figure from its lesson, and so follows the lesson's corrections.
import { findLessonId, lessonLink, patternOfLesson } from '../../../runs/links/lessonLink.ts'
import { embeddedFigure } from '../../../session/navigation/router.ts'
import { useSession } from '../../../session/store.ts'
import type { Language } from '../../../text/localizedText.ts'
import { FullPageLink } from '../../lab/share/FullPageLink.tsx'
import { LessonFigure } from '../../learn/figure/LessonFigure.tsx'
import { figureTexts } from '../../learn/figure/texts.ts'
import { LoadError } from '../../learn/lesson/LoadError.tsx'
import { listFigures } from '../../learn/lesson/lessonFigures.ts'
import { lessonLoader } from '../../learn/lesson/lessonLoader.ts'
import { createDownloadHook } from '../../learn/lesson/useDownload.ts'
import { useMessages, useTexts } from '../../ui/i18n/messages.ts'
import { LoadingMessage } from '../../ui/lazy/LoadingMessage.tsx'
import css from './LessonScreen.module.css'

/** The key is the lesson's id and its language, with a space between them. */
const useFigures = createDownloadHook(async (key) => {
  const [id = '', language] = key.split(' ')
  const html = (await lessonLoader(id, language as Language)?.()) ?? ''
  return listFigures(new DOMParser().parseFromString(html, 'text/html').body)
})

export function EmbeddedFigure() {
  const { language } = useMessages()
  const texts = useTexts(figureTexts)
  const { id = '', section = null } = useSession((session) => session.lesson) ?? {}
  const lessonId = findLessonId(id) ?? id
  const { value: figures, retry } = useFigures(`${lessonId} ${language}`)
  const figure = figures?.find((found) => found.section === section && String(found.number) === embeddedFigure)
  if (figure)
    return (
      <main>
        <LessonFigure
          patternId={patternOfLesson(lessonId) ?? lessonId}
          spec={figure.spec}
          description={figure.description}
        />
      </main>
    )
  return (
    <main className={css.unknown}>
      {retry && <LoadError message={texts.failed} retry={retry} />}
      {!retry && !figures && <LoadingMessage />}
      {figures && (
        <p role="alert">
          {texts.missing} <FullPageLink hash={lessonLink(id, section ?? undefined)} />
        </p>
      )}
    </main>
  )
}
