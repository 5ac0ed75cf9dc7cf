// A component on the canvas. It looks as it does in a running design, with a handle from which to drag a connection.

import { Handle, type NodeProps, Position, useConnection, useViewport } from '@xyflow/react'
import { componentPlace } from '../../../../designer/document/guesses.ts'
import { connect } from '../../../../designer/editing/connections.ts'
import { clamp } from '../../../../sim/clamp.ts'
import { Icon } from '../../../../view/icons.tsx'
import { useMessages, useTexts } from '../../../ui/i18n/messages.ts'
import { guessPrefix } from '../../settings/guessMarks.tsx'
import { KindIcon } from '../KindIcon.tsx'
import css from './Canvas.module.css'
import { type BoxNode, isStack } from './elements.ts'
import { canvasTexts } from './texts.ts'

/** Names grow as the view zooms out, to keep a readable size on screen for as long as they fit between the rows. */
const NAME_SIZE = { usual: 15, max: 22, onScreen: 11 }

const nameSizeAt = (zoom: number): number => clamp(Math.ceil(NAME_SIZE.onScreen / zoom), NAME_SIZE.usual, NAME_SIZE.max)

export function Box({ id, selected, data: { design, component, label } }: NodeProps<BoxNode>) {
  const t = useTexts(canvasTexts)
  const { language } = useMessages()
  const caller = useConnection(({ fromNode }) => fromNode?.id)
  const isAimedAt = useConnection(({ toNode }) => toNode?.id === id)
  const fontSize = nameSizeAt(useViewport().zoom)
  const isTarget = caller !== undefined && caller !== id
  return (
    <div
      className={css.box}
      data-selected={selected}
      data-stack={isStack(component)}
      data-aimed-at={isAimedAt}
      data-accepts={isTarget ? 'design' in connect(design, caller, id) : undefined}
    >
      <div className={css.face}>
        <KindIcon kind={component.kind} size={32} />
      </div>
      <div className={css.label} style={{ fontSize }}>
        <span>{label}</span>
        {component.kind === 'client' && (
          <small>
            {guessPrefix(design, componentPlace(component.id), 'rate') +
              t.perSecond(component.rate.toLocaleString(language))}
          </small>
        )}
      </div>
      {component.kind !== 'database' && component.kind !== 'third-party' && (
        <Handle type="source" position={Position.Right} className={css.source} title={t.dragToConnect} aria-hidden>
          <Icon name="arrowRight" size={20} />
        </Handle>
      )}
      <Handle type="target" position={Position.Left} className={css.target} isConnectableStart={false} aria-hidden />
    </div>
  )
}
