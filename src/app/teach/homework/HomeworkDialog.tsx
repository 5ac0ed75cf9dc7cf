// The dialog for setting homework: the list of challenges and exercises, and the teachers' guide.
import { useState } from 'react'
import fr from '../../../../docs/homework.fr.md'
import en from '../../../../docs/homework.md'
import { Segmented } from '../../ui/components/Segmented.tsx'
import { Dialog } from '../../ui/dialog/Dialog.tsx'
import { useText, useTexts } from '../../ui/i18n/messages.ts'
import { closeDialog, useUiStore } from '../../ui/state/uiStore.ts'
import { Guide } from './Guide.tsx'
import { HOMEWORK_TITLE } from './HomeworkButton.tsx'
import css from './HomeworkDialog.module.css'
import { HomeworkList } from './HomeworkList.tsx'
import { homeworkTexts } from './texts.ts'

const SECTIONS = ['list', 'guide'] as const
type Section = (typeof SECTIONS)[number]

// The dialog must not cover the challenge that a pasted link opens. An effect would miss this event, because the router
// has already unmounted the dialog with the previous screen.
globalThis.addEventListener?.('hashchange', () => {
  if (useUiStore.getState().dialog === 'homework') closeDialog()
})

export function HomeworkDialog() {
  const text = useText()
  const texts = useTexts(homeworkTexts)
  const [section, setSection] = useState<Section>('list')
  return (
    <Dialog title={text(HOMEWORK_TITLE)} width="wide" onClose={closeDialog}>
      <div className={css.sections}>
        <Segmented<Section>
          label={texts.section}
          value={section}
          choices={SECTIONS.map((value) => ({ value, title: texts[value] }))}
          onChange={setSection}
        />
      </div>
      {/* The list stays mounted, so that reading the guide does not clear the selection. */}
      <HomeworkList hidden={section !== 'list'} />
      {section === 'guide' && <Guide html={text({ en, fr })} />}
    </Dialog>
  )
}
