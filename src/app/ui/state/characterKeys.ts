// Whether a letter, a digit or a punctuation mark is a shortcut on its own. Speech input can type one by accident, so
// these shortcuts can be turned off (WCAG 2.1.4).
import { createStoredValue } from '../../../session/persistence/storedValue.ts'
import { versionedFormat } from '../../../session/persistence/versionedFormat.ts'

export const characterKeys = createStoredValue(
  'faultline.characterKeys',
  versionedFormat({ version: 1, parse: ({ enabled }) => ({ enabled: enabled !== false }) }),
)

/** A handler that listens to the whole page must ignore such a key. One that needs the focus may still use it. */
export function isDisabledKey({ key, altKey, ctrlKey, metaKey, isTrusted }: KeyboardEvent): boolean {
  // Windows reports AltGr as Ctrl+Alt.
  const isCharacter = /^\S$/.test(key) && !metaKey && (!ctrlKey || altKey)
  // The buttons of the speaker window act through synthetic key presses.
  return isCharacter && isTrusted && !characterKeys.read().enabled
}
