// The Learn panel: the pattern in a sentence, its walkthroughs, the prepared situations, the lesson.
import { useEffect, useLayoutEffect, useMemo, useRef } from 'react'
import type { Pattern, Situation } from '../../patterns/definePattern.ts'
import { situationOf } from '../../runs/situationOf.ts'
import type { Run } from '../../sim/run.ts'
import { Icon } from '../../view/icons.tsx'
import { useDesk } from '../desk.ts'
import { useMessages, useText } from '../i18n/messages.ts'
import { Notes } from '../notes/Notes.tsx'
import controls from '../parts/controls.module.css'
import { Challenges } from './Challenges.tsx'
import css from './Learn.module.css'
import { lessonElements } from './lessonElements.tsx'
import { Situations } from './Situations.tsx'
import { Stories } from './Stories.tsx'
import { showSituation } from './showSituation.ts'
import { useLesson } from './useLesson.ts'

export function Learn({ pattern, run }: { readonly pattern: Pattern; readonly run: Run }) {
  const text = useText()
  const top = useTopOnChange(pattern)
  // Who came for a part of it by its own name finds that name here.
  const part = useMemo(() => {
    const open = situationOf(run, pattern)?.id
    return pattern.card.parts?.find(({ situation }) => situation === open)
  }, [run, pattern])
  return (
    <>
      <p ref={top} className={css.summary}>
        {part && <strong>{`${text(part.title)}. `}</strong>}
        {text((part ?? pattern.card).summary)}
      </p>
      <Stories pattern={pattern} />
      <Notes notes={run.notes} />
      <Situations pattern={pattern} run={run} />
      <Challenges pattern={pattern} run={run} />
      <LessonText pattern={pattern} />
    </>
  )
}

function LessonText({ pattern }: { readonly pattern: Pattern }) {
  const m = useMessages()
  const [lesson, retry] = useLesson(pattern.card.id, m.language)
  const html = lesson.status === 'ready' ? lesson.html : ''
  const elements = useMemo(() => {
    const find = (id: string): Situation | undefined => pattern.situations.find((one) => one.id === id)
    return lessonElements(html, (id, title) => {
      const situation = find(id)
      if (!situation) return title
      return (
        <button
          type="button"
          className={css.tryIt}
          data-situation={id}
          onClick={() => showSituation(pattern, situation)}
        >
          <Icon name="play" size={12} />
          {title}
        </button>
      )
    })
  }, [html, pattern])
  const article = useReadingAt(lesson.status === 'ready' && pattern)
  if (lesson.status === 'missing') return <p className={controls.error}>{m.learn.missing}</p>
  if (lesson.status === 'failed')
    return (
      <p className={controls.error} role="alert">
        {m.learn.failed}{' '}
        <button type="button" className={controls.link} onClick={retry}>
          {m.page.retry}
        </button>
      </p>
    )
  return (
    <article ref={article} className={css.lesson} aria-label={m.learn.lesson} aria-busy={lesson.status === 'loading'}>
      {elements}
    </article>
  )
}

/** The panel outlives its pattern: scrolls it back to the element that gets this ref when another one opens. */
function useTopOnChange(pattern: Pattern) {
  const top = useRef<HTMLParagraphElement>(null)
  const shown = useRef(pattern)
  useLayoutEffect(() => {
    // Aligned to the end, the padding above it comes into view too.
    if (shown.current !== pattern) top.current?.scrollIntoView({ block: 'end' })
    shown.current = pattern
  }, [pattern])
  return top
}

/** Scrolls the lesson to the heading under which the wanted situation is tried first, once that is there. */
function useReadingAt(shown: Pattern | false) {
  const article = useRef<HTMLElement>(null)
  const wanted = useDesk((desk) => desk.lesson)
  useEffect(() => {
    const button = shown && wanted && article.current?.querySelector(`[data-situation="${wanted}"]`)
    if (!button) return
    let part: Element | null = button.closest('article > *')
    while (part && part.localName !== 'h2' && part.previousElementSibling) part = part.previousElementSibling
    part?.scrollIntoView({ block: 'start' })
    useDesk.setState({ lesson: null })
  }, [shown, wanted])
  return article
}
