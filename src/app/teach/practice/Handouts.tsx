// Lets a teacher print numbered sheets with their key, or export a question bank for Moodle.
import { type FormEvent, useEffect, useRef, useState } from 'react'
import type { PracticeCard } from '../../../practice/cards.ts'
import { countRepeats, loadPractice, type Practice } from '../../../practice/findQuestion.ts'
import { saveFile } from '../../ui/browser/saveFile.ts'
import controls from '../../ui/components/controls.module.css'
import { ForTeachers } from '../../ui/components/ForTeachers.tsx'
import { useMessages, useText, useTexts } from '../../ui/i18n/messages.ts'
import { drawVersions, type Version } from './drawVersions.ts'
import css from './Handouts.module.css'
import { writeBank } from './moodleBank.ts'
import { Sheets } from './Sheets.tsx'
import { handoutTexts } from './texts.ts'

const DEFAULT_VERSIONS = 10
const MAX_VERSIONS = 60

interface Printed {
  readonly practice: Practice
  readonly versions: readonly Version[]
}

/** If there are several cards, the teacher chooses one. */
export function Handouts({ cards }: { readonly cards: readonly PracticeCard[] }) {
  const text = useText()
  const { language } = useMessages()
  const texts = useTexts(handoutTexts)
  const [job, setJob] = useState<{ readonly done: number; readonly count: number } | 'failed' | null>(null)
  const [printed, setPrinted] = useState<Printed | null>(null)
  const [drawn, setDrawn] = useState({ repeats: 0, count: 0 })
  const form = useRef<HTMLFormElement>(null)
  const isBusy = job !== null && job !== 'failed'

  useEffect(() => {
    const onAfterPrint = () => setPrinted(null)
    addEventListener('afterprint', onAfterPrint)
    return () => removeEventListener('afterprint', onAfterPrint)
  }, [])

  async function prepare(card: PracticeCard, count: number, use: 'print' | 'export'): Promise<void> {
    const versions: Version[] = []
    setPrinted(null)
    setJob({ done: 0, count })
    const practice = await loadPractice(card)
    for await (const version of drawVersions(practice, count)) {
      // The teacher has left the page.
      if (!form.current) return
      setJob({ done: versions.push(version), count })
    }
    const questions = versions.flat()
    setJob(null)
    setDrawn({ repeats: countRepeats(questions), count: questions.length })
    if (use === 'print') return setPrinted({ practice, versions })
    const bank = writeBank(practice, questions, language)
    saveFile(texts.fileName(card.id), new Blob([bank], { type: 'application/xml' }))
  }

  function submit(event: FormEvent<HTMLFormElement>): void {
    event.preventDefault()
    const data = new FormData(event.currentTarget, (event.nativeEvent as SubmitEvent).submitter)
    const card = cards.find(({ id }) => id === data.get('kind')) ?? cards[0]
    if (isBusy || !card) return
    prepare(card, Number(data.get('count')), data.has('export') ? 'export' : 'print').catch(() => setJob('failed'))
  }

  return (
    <ForTeachers className={css.handouts}>
      <p>{texts.about}</p>
      <p>
        <strong>{texts.warning}</strong>
      </p>
      <form ref={form} onSubmit={submit}>
        {cards.length > 1 && (
          <select className={controls.field} name="kind" aria-label={texts.kind}>
            {cards.map(({ id, title }) => (
              <option key={id} value={id}>
                {text(title)}
              </option>
            ))}
          </select>
        )}
        <label>
          {texts.versions}{' '}
          <input
            className={controls.field}
            name="count"
            type="number"
            min={1}
            max={MAX_VERSIONS}
            defaultValue={DEFAULT_VERSIONS}
            required
          />
        </label>
        <button type="submit" className={controls.button} aria-disabled={isBusy}>
          {texts.print}
        </button>
        <button type="submit" name="export" className={controls.button} aria-disabled={isBusy}>
          {texts.export}
        </button>
      </form>
      <p role="status">
        {job === 'failed' && <span>{texts.failed}</span>}
        {isBusy && <span>{texts.progress(Math.min(job.done + 1, job.count), job.count)}</span>}
        {job === null && drawn.repeats > 0 && <span>{texts.repeats(drawn.repeats, drawn.count)}</span>}
      </p>
      {printed && <Sheets {...printed} />}
    </ForTeachers>
  )
}
