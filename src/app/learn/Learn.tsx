// The Learn panel: the pattern in a sentence, its walkthroughs, the prepared situations, the lesson.
import { useLayoutEffect, useMemo, useRef } from 'react'
import type { Pattern } from '../../patterns/definePattern.ts'
import { situationOf } from '../../runs/situationOf.ts'
import type { Run } from '../../sim/run.ts'
import { useText } from '../i18n/messages.ts'
import { Notes } from '../notes/Notes.tsx'
import { Challenges } from './Challenges.tsx'
import css from './Learn.module.css'
import { LessonText } from './LessonText.tsx'
import { Situations } from './Situations.tsx'
import { Stories } from './Stories.tsx'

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
      <LessonText id={pattern.card.id} pattern={pattern} />
    </>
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
