// The inspector's header: the name of the selected item, and a button that returns to the overview.
import type { ReactNode } from 'react'
import { IconButton } from '../../ui/components/IconButton.tsx'
import { useMessages, useTexts } from '../../ui/i18n/messages.ts'
import { select, useUiStore } from '../../ui/state/uiStore.ts'
import { detailTexts } from './detailTexts.ts'
import css from './Inspector.module.css'

interface Props {
  readonly title: string
  /** The kind of item: a node's role, "Link" or "Message". */
  readonly kind: string
  /** A node's id, which is shown under the title unless it is the same. */
  readonly nodeId?: string
  readonly children?: ReactNode
}

function showOverview(): void {
  select(null)
  // Clearing the selection would otherwise close the panel.
  useUiStore.setState({ isInspecting: true })
}

export function Heading({ title, kind, nodeId, children }: Props) {
  const m = useMessages()
  const details = useTexts(detailTexts)
  return (
    <header className={css.heading}>
      <div className={css.name}>
        <IconButton icon="chevronLeft" size={16} title={m.inspector.back} onClick={showOverview} />
        <h3>{title}</h3>
        <span className={css.kind}>{kind}</span>
      </div>
      {nodeId !== undefined && nodeId !== title && (
        <p className={css.nodeId} title={details.nodeIdHelp}>
          {details.nodeId} <code translate="no">{nodeId}</code>
        </p>
      )}
      {children}
    </header>
  )
}
