// Changes the amount, the links, the start and the duration of a fault, in one step of Undo.
import { type FormEvent, useId, useState } from 'react'
import type { Pattern } from '../../../../pattern-api/definePattern.ts'
import { useSession } from '../../../../session/store.ts'
import type { Intervention, LinkSelector } from '../../../../sim/intervention.ts'
import { linkSubject } from '../../../../sim/interventions/wording/kindPhrases.ts'
import type { Run } from '../../../../sim/run.ts'
import { useWording } from '../../../display/narration/useWording.ts'
import controls from '../../../ui/components/controls.module.css'
import css from '../../../ui/components/Form.module.css'
import { Select } from '../../../ui/components/Select.tsx'
import { TextField } from '../../../ui/components/TextField.tsx'
import { Dialog } from '../../../ui/dialog/Dialog.tsx'
import { useMessages, useTexts } from '../../../ui/i18n/messages.ts'
import { reportProblems } from '../../../ui/notices/reportProblems.ts'
import { closeDialog } from '../../../ui/state/uiStore.ts'
import { describeAction } from '../../situations/describeAction.ts'
import { situationTexts } from '../../situations/texts.ts'
import { adjustableLines, adjustFault, type DraftError, draftOf, type NumberFieldName } from './adjustFault.ts'
import { amountOf } from './amounts.ts'
import { keyOfLink, linkChoicesOf } from './linkChoices.ts'
import { adjustTexts } from './texts.ts'

interface Props {
  readonly run: Run
  readonly pattern: Pattern
  readonly line: Intervention
}

export function AdjustDialog({ run, pattern, line }: Props) {
  const texts = useTexts(adjustTexts)
  const { adjustChange } = useTexts(situationTexts)
  const wording = useWording()
  const isAdjustable = adjustableLines(run, pattern).includes(line)
  return (
    <Dialog title={adjustChange(describeAction(line, wording))} width="narrow" onClose={closeDialog}>
      {isAdjustable ? <AdjustForm run={run} pattern={pattern} line={line} /> : <p>{texts.isFixed}</p>}
    </Dialog>
  )
}

function AdjustForm({ run, pattern, line }: Props) {
  const m = useMessages()
  const texts = useTexts(adjustTexts)
  const [draft, setDraft] = useState(() => draftOf(line, m))
  const [error, setError] = useState<DraftError | null>(null)
  const errorId = useId()
  const amount = amountOf(line)
  const link = 'link' in line ? line.link : null
  const hasDuration = 'from' in line

  function submit(event: FormEvent<HTMLFormElement>): void {
    event.preventDefault()
    const result = adjustFault(line, draft, { run, pattern, m })
    if ('why' in result) {
      event.currentTarget.querySelector<HTMLElement>(`[name="${result.field}"]`)?.focus()
      setError(result)
      return
    }
    closeDialog()
    reportProblems(useSession.getState().applyEdit(() => result.run, result.startUs))
  }
  const fieldProps = (name: NumberFieldName) => ({
    name,
    value: draft[name],
    inputMode: 'decimal' as const,
    'aria-invalid': error?.field === name,
    'aria-errormessage': error?.field === name ? errorId : undefined,
    'data-first-focus': name === (amount ? 'amount' : 'start') || undefined,
    onEdit(text: string) {
      setDraft({ ...draft, [name]: text })
      setError(null)
    },
  })
  return (
    <form className={css.form} onSubmit={submit}>
      {amount && (
        <TextField
          {...fieldProps('amount')}
          label={`${texts.amounts[amount.name]} (${amount.unit})`}
          help={amount.name === 'offset' || amount.name === 'rate' ? texts.help[amount.name] : undefined}
          // A phone's number pad has no minus sign.
          inputMode={amount.range.low < 0 ? 'text' : 'decimal'}
        />
      )}
      {link && (
        <LinkField
          original={link}
          value={draft.link ?? link}
          onChange={(chosen) => setDraft({ ...draft, link: chosen })}
        />
      )}
      <TextField {...fieldProps('start')} label={`${texts.start} (s)`} />
      {hasDuration && (
        <TextField {...fieldProps('duration')} label={`${texts.duration} (s)`} help={texts.help.duration} />
      )}
      {error && (
        <p id={errorId} className={css.error} role="alert">
          {error.why}
        </p>
      )}
      <button type="submit" className={controls.primary}>
        {texts.apply}
      </button>
    </form>
  )
}

interface LinkFieldProps {
  readonly original: LinkSelector
  readonly value: LinkSelector
  onChange(link: LinkSelector): void
}

function LinkField({ original, value, onChange }: LinkFieldProps) {
  const texts = useTexts(adjustTexts)
  const { lang, nameOf } = useWording()
  const topology = useSession((session) => session.topology)
  const id = useId()
  const links = topology ? linkChoicesOf(original, topology) : [original]
  const name = (end: string) => (end === '*' ? end : nameOf(end))
  const choices = links.map((link) => ({
    value: keyOfLink(link),
    title: linkSubject({ ...link, a: name(link.a), b: name(link.b) })[lang],
  }))
  return (
    <div className={css.field}>
      <label htmlFor={id}>{texts.link}</label>
      <Select
        id={id}
        value={keyOfLink(value)}
        choices={choices}
        onChange={(key) => onChange(links.find((link) => keyOfLink(link) === key) ?? original)}
      />
    </div>
  )
}
