// Lists all tasks, challenges, exercises and practice, from which a teacher copies the links to hand out.
import { useState } from 'react'
import { partLink } from '../../../runs/plans/partLink.ts'
import { PLAN_LIMITS, type SimulationPart } from '../../../runs/plans/plan.ts'
import { PRACTICE_LINK } from '../../../session/navigation/router.ts'
import { LocalhostWarning } from '../../lab/share/LocalhostWarning.tsx'
import { pageUrl } from '../../lab/share/pageUrl.ts'
import { DIFFICULTIES } from '../../learn/course/library.ts'
import { editPlanLink } from '../../learn/course/navigation.ts'
import { PART_KIND_NAMES } from '../../learn/course/partKinds.ts'
import { addPlan } from '../../learn/course/planStore.ts'
import { PRACTICE_TITLE } from '../../learn/practice/texts.ts'
import { CopyButton } from '../../ui/components/CopyButton.tsx'
import controls from '../../ui/components/controls.module.css'
import { useMessages, useText, useTexts } from '../../ui/i18n/messages.ts'
import { closeDialog, useUiStore } from '../../ui/state/uiStore.ts'
import { PartBrowser } from '../partBrowser/PartBrowser.tsx'
import { partBrowserTexts } from '../partBrowser/texts.ts'
import css from './HomeworkDialog.module.css'
import { HOMEWORK_PLAN_TITLE, homeworkTexts } from './texts.ts'

const KINDS = ['checkedTask', 'challenge', 'exercise', 'practice'] as const

export function HomeworkList({ hidden }: { readonly hidden: boolean }) {
  const { language } = useMessages()
  const text = useText()
  const texts = useTexts(homeworkTexts)
  const { difficulties } = useTexts(partBrowserTexts)
  // An empty filter matches everything.
  const [kind, setKind] = useState('')
  const [difficulty, setDifficulty] = useState('')
  const [selected, setSelected] = useState<readonly SimulationPart[]>([])
  const [hasCopied, setCopied] = useState(false)
  const urlOf = (part: SimulationPart) => pageUrl(partLink(part, language))
  const toggle = (part: SimulationPart) =>
    setSelected(selected.includes(part) ? selected.filter((other) => other !== part) : [...selected, part])
  const makePlan = () => {
    closeDialog()
    location.hash = editPlanLink(addPlan({ title: HOMEWORK_PLAN_TITLE, parts: selected }))
  }
  return (
    <div className={css.list} hidden={hidden}>
      <p className={css.help}>
        {texts.help} {texts.individual}{' '}
        <a className={controls.link} href={PRACTICE_LINK} onClick={closeDialog}>
          {text(PRACTICE_TITLE)}
        </a>
      </p>
      <PartBrowser
        showsKind
        marksClassParts
        initialQuery={useUiStore((ui) => ui.homeworkQuery)}
        include={(entry) =>
          (entry.difficulty !== undefined || entry.part.kind === 'practice') &&
          ['', entry.difficulty].includes(difficulty) &&
          ['', entry.part.kind].includes(kind)
        }
        renderActions={(part) => (
          <>
            <CopyButton
              compact
              text={urlOf(part)}
              title={texts.copyLink(text(part.title))}
              onCopy={() => setCopied(true)}
            />
            <input
              type="checkbox"
              className={css.checkbox}
              aria-label={texts.select(text(part.title))}
              checked={selected.includes(part)}
              onChange={() => toggle(part)}
            />
          </>
        )}
      >
        <Filter
          label={texts.kind}
          options={[['', texts.allKinds], ...KINDS.map((value) => [value, text(PART_KIND_NAMES[value])] as const)]}
          onChange={setKind}
        />
        <Filter
          label={texts.difficulty}
          options={[['', texts.anyDifficulty], ...DIFFICULTIES.map((value) => [value, difficulties[value]] as const)]}
          onChange={setDifficulty}
        />
      </PartBrowser>
      <footer className={css.footer}>
        {hasCopied && <LocalhostWarning />}
        <p className={css.count} role="status">
          {texts.selected(selected.length)}
        </p>
        <button
          type="button"
          className={controls.button}
          disabled={selected.length === 0 || selected.length > PLAN_LIMITS.parts}
          onClick={makePlan}
        >
          {texts.makePlan}
        </button>
        <CopyButton
          text={selected.map((part) => `${text(part.title)}\n${urlOf(part)}\n`).join('\n')}
          title={texts.copySelection}
          disabled={selected.length === 0}
          onCopy={() => setCopied(true)}
        />
      </footer>
    </div>
  )
}

interface FilterProps {
  readonly label: string
  readonly options: readonly (readonly [value: string, title: string])[]
  onChange(value: string): void
}

function Filter({ label, options, onChange }: FilterProps) {
  return (
    <select className={controls.select} aria-label={label} onChange={({ target }) => onChange(target.value)}>
      {options.map(([value, title]) => (
        <option key={value} value={value}>
          {title}
        </option>
      ))}
    </select>
  )
}
