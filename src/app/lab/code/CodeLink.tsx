// Names the handler and the line behind an event, and leads to them in the editor.

import type { CodeQuery } from '../../../runs/code/handledEvent.ts'
import { useSession } from '../../../session/store.ts'
import { useCompact } from '../../ui/browser/useMedia.ts'
import controls from '../../ui/components/controls.module.css'
import { TextWithCode } from '../../ui/components/TextWithCode.tsx'
import { useTexts } from '../../ui/i18n/messages.ts'
import { useNodeNames } from '../../ui/i18n/useNodeNames.ts'
import { revealEditor } from '../../ui/state/panels.ts'
import { useScreenHas } from '../../ui/state/screenMode.ts'
import css from './Code.module.css'
import { CodeStatus } from './CodeStatus.tsx'
import { chooseEvent } from './chosenEvent.ts'
import { FieldTable } from './FieldTable.tsx'
import { codeTexts } from './texts.ts'
import { useHandledEvent } from './useHandledEvent.ts'

export interface CodeLinkProps {
  readonly query: CodeQuery
  /** Also quotes the line and, if the editor cannot be shown beside it, lists the fields that changed. */
  readonly isExpanded: boolean
  onOpen?(): void
}

export function CodeLink({ query, isExpanded, onOpen }: CodeLinkProps) {
  const texts = useTexts(codeTexts)
  const nameOf = useNodeNames()
  const compact = useCompact()
  const hasEditor = useScreenHas('panels')
  const program = useSession(({ run }) => run?.program ?? '')
  const { handled, retry } = useHandledEvent(query)
  if (handled === undefined) return isExpanded && <CodeStatus retry={retry} />
  if (handled === null) return null
  const { node, handler, isDefined, calls, lines, fields, isRestart } = handled
  const callLine = calls.find(({ isChosen }) => isChosen)?.lines[0]
  const name = nameOf(node)
  const inHandler =
    lines && !callLine ? texts.wholeHandler(name, handler, lines.first) : texts.place(name, handler, callLine)
  const place = isDefined ? inHandler : texts.noHandler(name, handler)
  const open = () => {
    onOpen?.()
    void chooseEvent(query)
    revealEditor()
  }
  return (
    <div className={css.link}>
      {hasEditor ? (
        <button type="button" className={controls.link} onClick={open}>
          <TextWithCode text={place} />
        </button>
      ) : (
        <p className={css.note}>
          <TextWithCode text={place} />
        </p>
      )}
      {isExpanded && callLine && (
        <code translate="no" className={css.quote}>
          {program.split(/\r\n?|\n/)[callLine - 1]}
        </code>
      )}
      {isExpanded && (compact || !hasEditor) && (
        <FieldTable fields={fields.filter(({ before, after }) => before !== after)} isRestart={isRestart} />
      )}
    </div>
  )
}
