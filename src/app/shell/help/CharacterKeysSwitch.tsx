import { useState } from 'react'
import controls from '../../ui/components/controls.module.css'
import { useTexts } from '../../ui/i18n/messages.ts'
import { characterKeys } from '../../ui/state/characterKeys.ts'
import css from './Help.module.css'
import { shortcutTexts } from './shortcutTexts.ts'

export function CharacterKeysSwitch() {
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
