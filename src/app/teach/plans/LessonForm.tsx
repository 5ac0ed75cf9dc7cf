// Adds a lesson, a comparison or one of their sections to a plan.
import { type FormEvent, useState } from 'react'
import { catalogue } from '../../../patterns/catalogue.ts'
import type { PlanPart } from '../../../runs/plans/plan.ts'
import { guides } from '../../learn/guides/guides.ts'
import { LoadError } from '../../learn/lesson/LoadError.tsx'
import { type LessonCard, listLessons } from '../../learn/lesson/lessonList.ts'
import { loadSections, toLessonPart } from '../../learn/lesson/lessonParts.ts'
import { lessonTexts } from '../../learn/lesson/texts.ts'
import { createDownloadHook } from '../../learn/lesson/useDownload.ts'
import controls from '../../ui/components/controls.module.css'
import { useMessages, useText, useTexts } from '../../ui/i18n/messages.ts'
import css from './PlanEditor.module.css'
import { planTexts } from './texts.ts'

const LESSONS = listLessons(catalogue)

const useSections = createDownloadHook(loadSections)

export function LessonForm({ onAdd }: { onAdd(part: PlanPart): void }) {
  const m = useMessages()
  const text = useText()
  const texts = useTexts(planTexts)
  const { failed } = useTexts(lessonTexts)
  const [lessonId, setLessonId] = useState(LESSONS[0]?.id ?? '')
  const [sectionId, setSectionId] = useState('')
  const { value: sections = [], retry } = useSections(lessonId)
  const card = LESSONS.find(({ id }) => id === lessonId)
  const patternLessons = LESSONS.filter(({ id }) => !guides.some((guide) => guide.id === id)).toSorted((a, b) =>
    text(a.title).localeCompare(text(b.title), m.language),
  )
  const submit = (event: FormEvent) => {
    event.preventDefault()
    const section = sections.find(({ id }) => id === sectionId)
    if (card) onAdd(toLessonPart(card, section))
  }
  return (
    <form className={css.runForm} onSubmit={submit}>
      <label className={css.field}>
        <span>{texts.lesson}</span>
        <select
          className={controls.field}
          value={lessonId}
          onChange={({ target }) => {
            setLessonId(target.value)
            setSectionId('')
          }}
        >
          <optgroup label={m.palette.groups.guide}>
            <Options items={guides} />
          </optgroup>
          <optgroup label={m.page.lessons}>
            <Options items={patternLessons} />
          </optgroup>
        </select>
      </label>
      <p className={css.help}>{card && text(card.summary)}</p>
      <label className={css.field}>
        <span>{texts.section}</span>
        <select className={controls.field} value={sectionId} onChange={({ target }) => setSectionId(target.value)}>
          <option value="">{texts.wholeLesson}</option>
          <Options items={sections} />
        </select>
      </label>
      {retry && <LoadError message={failed} retry={retry} />}
      <div className={css.buttons}>
        <button type="submit" className={controls.button}>
          {texts.add}
        </button>
      </div>
    </form>
  )
}

function Options({ items }: { readonly items: readonly Pick<LessonCard, 'id' | 'title'>[] }) {
  const text = useText()
  return items.map(({ id, title }) => (
    <option key={id} value={id}>
      {text(title)}
    </option>
  ))
}
