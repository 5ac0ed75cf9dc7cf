// Edits what is selected: a component, a connection, or else the design as a whole.

import { Fragment } from 'react'
import { flushSync } from 'react-dom'
import { connectionName, displayName, findComponent } from '../../../designer/document/wiring.ts'
import { findConnection } from '../../../designer/editing/changes.ts'
import { removeComponent } from '../../../designer/editing/components.ts'
import { disconnect } from '../../../designer/editing/connections.ts'
import { IconButton } from '../../ui/components/IconButton.tsx'
import { useTexts } from '../../ui/i18n/messages.ts'
import { applyDesign } from '../state/currentDesign.ts'
import type { DesignSelection } from '../state/designSelection.ts'
import { ComponentSettings } from './ComponentSettings.tsx'
import { ConnectionSettings } from './ConnectionSettings.tsx'
import { DesignSettings } from './DesignSettings.tsx'
import type { EditorProps } from './editorProps.ts'
import { RefusalNote } from './fields/Row.tsx'
import { useRefusal } from './fields/useRefusal.ts'
import css from './Settings.module.css'
import { TemplateNote } from './TemplateNote.tsx'
import { settingsTexts } from './texts.ts'

const TITLE_ID = 'design-settings-title'

/** Changes the selection, and moves the focus to its settings. */
export function goToSettings(select: () => void): void {
  flushSync(select)
  document.getElementById(TITLE_ID)?.focus()
}

export function SettingsPanel({ design, selection, onSelect }: EditorProps) {
  const t = useTexts(settingsTexts)
  const [why, report] = useRefusal(JSON.stringify(selection))
  const component = selection.kind === 'component' ? findComponent(design, selection.id) : undefined
  const connection = selection.kind === 'connection' ? findConnection(design, selection.from, selection.to) : undefined
  const name = component ? displayName(design, component.id) : connection && connectionName(design, connection)

  // The control that changes the selection disappears with it.
  const select = (next: DesignSelection) => goToSettings(() => onSelect(next))
  const remove = () => {
    const rest = component
      ? removeComponent(design, component.id)
      : connection && disconnect(design, connection.from, connection.to)
    if (rest && report(applyDesign(rest))) select({ kind: 'design' })
  }
  return (
    <div className={css.panel}>
      <div className={css.header}>
        <h2 tabIndex={-1} id={TITLE_ID}>
          {name ?? t.design}
        </h2>
        {name && <IconButton icon="trash" size={18} title={t.remove(name)} onClick={remove} />}
      </div>
      <RefusalNote why={why} />
      <Fragment key={JSON.stringify(selection)}>
        {component && <ComponentSettings design={design} component={component} onSelect={select} />}
        {connection && <ConnectionSettings design={design} connection={connection} onSelect={select} />}
        {!name && <TemplateNote design={design} />}
        {!name && <DesignSettings design={design} />}
      </Fragment>
    </div>
  )
}
