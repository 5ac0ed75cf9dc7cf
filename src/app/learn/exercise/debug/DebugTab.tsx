// Steps through the events that one of the learner's nodes handles.
import { type MouseEvent, useEffect } from 'react'
import { usePlayback } from '../../../../session/playback/playback.ts'
import { CodeStatus } from '../../../lab/code/CodeStatus.tsx'
import { chooseEvent, chooseNode, useChosenEvent } from '../../../lab/code/chosenEvent.ts'
import { codeTexts } from '../../../lab/code/texts.ts'
import controls from '../../../ui/components/controls.module.css'
import { IconButton } from '../../../ui/components/IconButton.tsx'
import { useMessages, useTexts } from '../../../ui/i18n/messages.ts'
import { useNodeNames } from '../../../ui/i18n/useNodeNames.ts'
import css from './Debug.module.css'
import { EventDetails } from './EventDetails.tsx'
import type { Debugger } from './useDebugger.ts'

interface Props extends Debugger {
  onGoToLine(line: number): void
}

export function DebugTab({ onGoToLine, ...state }: Props) {
  const { nodes, node, handled } = state
  const { format } = useMessages()
  const texts = useTexts(codeTexts)
  const nameOf = useNodeNames()
  useEffect(() => {
    useChosenEvent.setState({ isDetailed: true })
    return () => useChosenEvent.setState({ isDetailed: false })
  }, [])
  // A button that is really disabled would lose the keyboard's focus at the last event.
  const stepBy = (offset: number) => {
    const index = handled ? handled.index + offset : -1
    if (!handled || index < 0 || index >= handled.count) return { 'aria-disabled': true }
    return { onClick: () => chooseEvent({ node: handled.node, index }, { seeks: true }) }
  }
  return (
    <div className={css.debug}>
      <div className={css.bar}>
        {nodes.length > 1 && (
          <select
            className={controls.select}
            aria-label={texts.node}
            value={node}
            onChange={({ target }) => chooseNode(target.value)}
          >
            {nodes.map((id) => (
              <option key={id} value={id}>
                {nameOf(id)}
              </option>
            ))}
          </select>
        )}
        <IconButton icon="stepBack" title={texts.previous} {...stepBy(-1)} />
        <IconButton icon="stepForward" title={texts.next} {...stepBy(1)} />
        <p role="status">
          {handled && <span>{texts.position(handled.index + 1, handled.count, format.clock(handled.t))}</span>}
          <span className="visually-hidden">{` ${handled?.handler ?? ''}`}</span>
        </p>
      </div>
      {handled?.cutAt && <p>{texts.cut(format.clock(handled.cutAt))}</p>}
      {handled ? <EventDetails handled={handled} onGoToLine={onGoToLine} /> : <NoEvent {...state} />}
    </div>
  )
}

function NoEvent({ hasRun, handled, retry }: Debugger) {
  const texts = useTexts(codeTexts)
  const playing = usePlayback((playback) => playback.playing)
  if (!hasRun) return <p>{texts.notRun}</p>
  if (handled === null) return <p>{texts.noEvent}</p>
  if (!playing) return <CodeStatus retry={retry} />
  const pause = ({ currentTarget }: MouseEvent) => {
    // The button is about to disappear.
    currentTarget.closest<HTMLElement>('[role=tabpanel]')?.focus()
    usePlayback.getState().pause()
  }
  return (
    <button type="button" className={controls.button} onClick={pause}>
      {texts.pause}
    </button>
  )
}
