// Adds to a plan what a link opens, the last run opened in the lab, or a run's file.

import { type FormEvent, useState } from 'react'
import type { PlanPart } from '../../../runs/plans/plan.ts'
import { type PartResult, partFromFile, partFromLink } from '../../../runs/plans/savedRun.ts'
import { browser } from '../../../session/navigation/browser.ts'
import { parseSummary } from '../../../session/persistence/savedSession.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { useReveal } from '../../ui/browser/useReveal.ts'
import controls from '../../ui/components/controls.module.css'
import { FileButton } from '../../ui/components/FileButton.tsx'
import { LinkInput } from '../../ui/components/LinkInput.tsx'
import { toLocalizedText, useText, useTexts } from '../../ui/i18n/messages.ts'
import css from './PlanEditor.module.css'
import { partFromPastedLink } from './partFromPastedLink.ts'
import { planTexts } from './texts.ts'

export function SavedRunForm({ onAdd }: { onAdd(part: PlanPart): void }) {
  const text = useText()
  const texts = useTexts(planTexts)
  const [link, setLink] = useState('')
  const [problem, setProblem] = useState<LocalizedText | null>(null)
  const message = useReveal<HTMLParagraphElement>(problem)
  const lastRun = parseSummary(browser.readLast())
  const add = async (reading: Promise<PartResult<PlanPart>>) => {
    const result = await reading.catch(() => ({ why: toLocalizedText((m) => m.open.unreadable) }))
    if ('why' in result) return setProblem(result.why)
    setProblem(null)
    setLink('')
    onAdd(result)
  }
  const submit = (event: FormEvent) => {
    event.preventDefault()
    void add(partFromPastedLink(link))
  }
  return (
    <form className={css.runForm} onSubmit={submit}>
      <p className={css.help}>{texts.runHelp}</p>
      <div className={css.buttons}>
        <LinkInput aria-label={texts.runLink} value={link} onChange={setLink} />
        <button type="submit" className={controls.button}>
          {texts.add}
        </button>
      </div>
      <div className={css.buttons}>
        {lastRun && (
          <button type="button" className={controls.button} onClick={() => void add(partFromLink(lastRun.link))}>
            {texts.lastRun}
          </button>
        )}
        <FileButton label={texts.runFile} onChoose={(file) => void add(partFromFile(file))} />
      </div>
      {problem && (
        <p ref={message} role="alert" className={controls.error}>
          {text(problem)}
        </p>
      )}
    </form>
  )
}
