// The form in which a teacher names a plan. A plan without a name is offered a free one.
import { type FormEvent, useEffect, useState } from 'react'
import type { Plan } from '../../../runs/plans/plan.ts'
import { invalidName } from '../../../runs/plans/readShortAddress.ts'
import { isPlanName } from '../../../runs/plans/shortAddress.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { namePlan } from '../../learn/course/hostingStore.ts'
import controls from '../../ui/components/controls.module.css'
import { TextField } from '../../ui/components/TextField.tsx'
import { useText, useTexts } from '../../ui/i18n/messages.ts'
import css from './Hosting.module.css'
import { proposeName } from './proposeName.ts'
import { hostingTexts } from './texts.ts'

interface Props {
  readonly plan: Plan
  readonly currentName: string | undefined
  onDone(): void
}

export function NameForm({ plan, currentName, onDone }: Props) {
  const text = useText()
  const texts = useTexts(hostingTexts)
  const title = text(plan.title)
  const [typed, setTyped] = useState(currentName)
  /** Undefined while it is being looked for, and null if none was found. */
  const [proposal, setProposal] = useState<string | null | undefined>(currentName)
  const [problem, setProblem] = useState<LocalizedText | null>(null)
  useEffect(() => {
    if (currentName === undefined) void proposeName(title).then(setProposal)
  }, [currentName, title])
  const name = (typed ?? proposal ?? '').trim()
  const finish = (chosen: string | null) => {
    namePlan(plan, chosen)
    onDone()
  }
  const submit = (event: FormEvent) => {
    event.preventDefault()
    if (isPlanName(name)) finish(name)
    else setProblem(invalidName(name))
  }
  return (
    <form className={css.section} onSubmit={submit}>
      <TextField
        label={texts.name}
        help={proposal === undefined ? texts.proposing : proposal === null ? texts.noProposal : texts.nameHelp}
        value={typed ?? proposal ?? ''}
        translate="no"
        autoFocus
        onEdit={setTyped}
      />
      {problem && (
        <p role="alert" className={controls.error}>
          {text(problem)}
        </p>
      )}
      <div className={css.buttons}>
        <button type="submit" className={controls.button} disabled={name === ''}>
          {texts.useName}
        </button>
        {currentName !== undefined && (
          <button type="button" className={controls.button} onClick={() => finish(null)}>
            {texts.removeName}
          </button>
        )}
        <button type="button" className={controls.button} onClick={onDone}>
          {texts.cancel}
        </button>
      </div>
    </form>
  )
}
