// Lists all keyboard shortcuts, followed by a link to the licences.
import { Fragment, useState } from 'react'
import controls from '../../ui/components/controls.module.css'
import { Dialog } from '../../ui/dialog/Dialog.tsx'
import { useMessages, useTexts } from '../../ui/i18n/messages.ts'
import { characterKeys } from '../../ui/state/characterKeys.ts'
import { closeDialog } from '../../ui/state/uiStore.ts'
import css from './Help.module.css'
import { listShortcuts } from './shortcuts.ts'
import { shortcutTexts } from './shortcutTexts.ts'

export function HelpDialog() {
  const m = useMessages()
  return (
    <Dialog title={m.help.title} width="wide" onClose={closeDialog}>
      <CharacterKeysSwitch />
      <div className={css.groups}>
        {listShortcuts(m).map(({ title, rows }) => (
          <section key={title}>
            <h3>{title}</h3>
            <dl className={css.rows}>
              {rows.map(([description, ...combinations]) => (
                <div key={description} className={css.row}>
                  <dt>{description}</dt>
                  <dd>
                    {combinations.map((keys, index) => (
                      <Fragment key={keys}>
                        {index > 0 && <span className={css.or}>/</span>}
                        {keys.split(' ').map((key) => (
                          <kbd translate="no" key={key} className={controls.key}>
                            {key}
                          </kbd>
                        ))}
                      </Fragment>
                    ))}
                  </dd>
                </div>
              ))}
            </dl>
          </section>
        ))}
      </div>
      <p className={css.licences}>
        <a className={controls.link} href="./licences.txt" target="_blank" rel="noreferrer">
          {m.help.licences}
        </a>
      </p>
    </Dialog>
  )
}

function CharacterKeysSwitch() {
  const texts = useTexts(shortcutTexts)
  const [{ enabled }, setChoice] = useState(characterKeys.read)
  const toggle = () => {
    characterKeys.update(() => ({ enabled: !enabled }))
    setChoice(characterKeys.read())
  }
  return (
    <label className={css.characterKeys}>
      <input
        type="checkbox"
        role="switch"
        className={controls.switch}
        checked={enabled}
        aria-checked={enabled}
        onChange={toggle}
      />
      {texts.characterKeys}
    </label>
  )
}
