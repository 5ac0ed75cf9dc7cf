// What a handler received, what it did and on which lines, and how the node's fields changed.
import type { HandledEvent } from '../../../../runs/code/handledEvent.ts'
import { FieldTable } from '../../../lab/code/FieldTable.tsx'
import { codeTexts } from '../../../lab/code/texts.ts'
import controls from '../../../ui/components/controls.module.css'
import { TextWithCode } from '../../../ui/components/TextWithCode.tsx'
import { useText, useTexts } from '../../../ui/i18n/messages.ts'
import { useNodeNames } from '../../../ui/i18n/useNodeNames.ts'
import css from './Debug.module.css'

interface Props {
  readonly handled: HandledEvent
  onGoToLine(line: number): void
}

export function EventDetails({ handled, onGoToLine }: Props) {
  const { node, handler, isDefined, lines, argument, calls, fields, isRestart, problem } = handled
  const texts = useTexts(codeTexts)
  const text = useText()
  const nameOf = useNodeNames()
  const argumentList = argument ? `(node, ${argument})` : '(node)'
  const linkTo = (line: number | undefined, label = texts.line) =>
    line && (
      <button key={line} type="button" className={controls.link} onClick={() => onGoToLine(line)}>
        {label(line)}
      </button>
    )
  return (
    <>
      {!isDefined && (
        <p>
          <TextWithCode text={`${texts.noHandler(nameOf(node), handler)}.`} />
        </p>
      )}
      <ol className={css.calls} aria-label={texts.calls}>
        <li>
          {linkTo(lines?.first)}
          <code translate="no">
            <b>{handler}</b>
            {argumentList}
          </code>
        </li>
        {[...calls.entries()].map(
          ([
            position,
            {
              lines: [line, ...callers],
              ...call
            },
          ]) => (
            <li key={position} aria-current={call.isChosen || undefined}>
              {linkTo(line)}
              <div>
                <code translate="no">{call.text}</code>
                {callers.map((caller) => linkTo(caller, texts.calledFrom))}
                {!call.isDone && <em>{texts.notDone}</em>}
              </div>
            </li>
          ),
        )}
        {problem && (
          <li>
            {linkTo(problem.line)}
            <em>
              <TextWithCode text={text(problem.text)} />
            </em>
          </li>
        )}
      </ol>
      {calls.length === 0 && <p>{texts.noCall}</p>}
      <FieldTable fields={fields} isRestart={isRestart} />
    </>
  )
}
