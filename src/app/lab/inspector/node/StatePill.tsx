// Shows a node's state in the colour that its pattern gives it. A node that has crashed or is away (has left or
// not yet joined) shows that status instead. A paused node gets a second pill.
import type { StateStyle } from '../../../../pattern-api/role.ts'
import type { NodeSnapshot } from '../../../../sim/replay/nodeSnapshot.ts'
import { Icon } from '../../../../view/icons.tsx'
import tones from '../../../ui/components/tones.module.css'
import { useMessages, useText } from '../../../ui/i18n/messages.ts'

interface Props {
  readonly node: NodeSnapshot
  readonly stateStyles: Readonly<Record<string, StateStyle>>
}

export function StatePill({ node, stateStyles }: Props) {
  const m = useMessages()
  const text = useText()
  const { status } = m.inspector
  const style = stateStyles[node.state]
  if (node.status === 'crashed' || node.status === 'away')
    return (
      <span className={`${tones.pill} ${tones.crashed}`} data-tone="neutral">
        {status[node.status]}
      </span>
    )
  return (
    <>
      <span className={tones.pill} data-tone={style?.tone ?? 'neutral'}>
        {style?.tone === 'leading' && <Icon name="crown" size={14} />}
        <span>{style ? text(style.title) : node.state}</span>
      </span>
      {node.status === 'paused' && (
        <span className={tones.pill} data-tone="warning">
          <Icon name="pause" size={12} />
          {status.paused}
        </span>
      )}
    </>
  )
}
