// Records the section of a lesson that the learner is reading, and that the lesson is done once its summary or
// its end is on screen. A section that a plan assigns has a place of its own, and finishes nothing.
import { type RefCallback, useCallback, useEffect } from 'react'
import { lessonKey, sectionKey } from '../../../runs/progress/progress.ts'
import { markDone, markPlace } from './record.ts'

/** The section that the learner has come to read, and the id of the plan that assigns it. */
interface Assignment {
  readonly section?: string | undefined
  readonly plan?: string | undefined
}

/** `current` is empty in the introduction. Returns the ref for the element that follows the lesson's text. */
export function useLessonProgress(
  lessonId: string,
  current: string,
  { section, plan }: Assignment,
): RefCallback<HTMLElement> {
  const place = section ?? current
  useEffect(() => {
    if (section && plan) markPlace(sectionKey(lessonId, section), { part: section, plan })
    else if (place !== '') markPlace(lessonKey(lessonId), { part: place })
  }, [lessonId, place, section, plan])
  return useCallback(
    (end) => {
      if (section) return
      const observer = new IntersectionObserver((entries) => {
        if (entries.some(({ isIntersecting }) => isIntersecting)) markDone(lessonKey(lessonId))
      })
      const summary = document.querySelector('#in-short + *')
      if (summary) observer.observe(summary)
      if (end) observer.observe(end)
      return () => observer.disconnect()
    },
    [lessonId, section],
  )
}
