// Each editor's text field, which turns keystrokes into requests, and its button to go offline and come back.
import type { PictureButton, PictureField } from '../../../drawing/kit.ts'
import type { AskArgument, Intervention } from '../../../sim/intervention.ts'
import { findBarrier } from '../../../sim/interventions/activeFaults.ts'
import { splitCharacters } from '../../../text/userText.ts'
import { copyOf, textOf } from '../claims/copies.ts'
import { REFUSALS } from '../content/captions.ts'
import { LOG_MAX, TEXT_MAX } from '../protocol/editor.ts'
import { visible } from '../protocol/list.ts'
import { EDITORS } from '../protocol/trace.ts'
import type { Props } from './tokens.ts'

const TEXTS = {
  text: { en: 'Text', fr: 'Texte' },
  placeholder: { en: 'Type here', fr: 'Écrivez ici' },
  disconnect: { en: 'Disconnect', fr: 'Déconnecter' },
  reconnect: { en: 'Reconnect', fr: 'Reconnecter' },
  /** A button has no room for “Tout reconnecter”. */
  reconnectAll: { en: 'Reconnect all', fr: 'Tout relier' },
}

function fieldOf({ folded, lang, nameOf }: Props, client: string): PictureField {
  const copy = copyOf(folded, client)
  const value = textOf(copy)
  return {
    id: `field ${client}`,
    label: `${TEXTS.text[lang]} (${nameOf(client)})`,
    placeholder: TEXTS.placeholder[lang],
    value,
    isReadOnly: copy.isDown,
    interventions({ before, start, end, text }, at) {
      // Tiles that were typed separately, such as a letter and its accent, can look like one character in the field.
      const tiles = before === value ? visible(copy.tiles).map(({ character }) => character) : splitCharacters(before)
      const indexAt = (offset: number) => tiles.filter((_, i) => tiles.slice(0, i).join('').length < offset).length
      const index = indexAt(start)
      const count = indexAt(end) - index
      if (copy.applied.length + copy.held.length >= LOG_MAX) return REFUSALS.logFull
      if (text !== '' && tiles.length - count + splitCharacters(text).length > TEXT_MAX) return REFUSALS.tooLong
      const ask = (operation: string, argument: AskArgument): Intervention[] => [
        { kind: 'ask', client, operation, arguments: [argument, ['index', index]], at },
      ]
      return [...(count > 0 ? ask('delete', ['count', count]) : []), ...(text ? ask('insert', ['text', text]) : [])]
    },
  }
}

function buttonOf({ faults, lang, nameOf }: Props, editor: string): PictureButton {
  const othersOf = (id: string) => EDITORS.filter((other) => other !== id)
  const alone = EDITORS.filter((id) => othersOf(id).every((other) => findBarrier(faults, id, other) === 'partition'))
  const isAlone = alone.includes(editor)
  // Once two of the three editors are offline, the third is alone too, and healing the partition reconnects them all.
  const isForAll = isAlone && alone.length > 1
  const text = TEXTS[isForAll ? 'reconnectAll' : isAlone ? 'reconnect' : 'disconnect'][lang]
  const groups = faults.partition ? EDITORS.map((id) => [id]) : [[editor], othersOf(editor)]
  return {
    id: `button ${editor}`,
    text,
    label: isForAll ? text : `${text} (${nameOf(editor)})`,
    intervention: (at) => (isAlone ? { kind: 'heal', at } : { kind: 'partition', groups, at }),
  }
}

export const fields = (props: Props): PictureField[] => EDITORS.map((editor) => fieldOf(props, editor))
export const buttons = (props: Props): PictureButton[] => EDITORS.map((editor) => buttonOf(props, editor))
