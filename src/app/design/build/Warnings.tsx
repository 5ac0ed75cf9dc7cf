// The design's likely mistakes. Each selects the part to change, and links to the lesson that explains the risk.

import { useMemo } from 'react'
import type { Design } from '../../../designer/design.ts'
import { callsWithoutTimeout, type DesignWarning, screenWarnings } from '../../../designer/document/warnings.ts'
import { lessonLink } from '../../../runs/links/lessonLink.ts'
import { Icon } from '../../../view/icons.tsx'
import { useCompact } from '../../ui/browser/useMedia.ts'
import controls from '../../ui/components/controls.module.css'
import { useText, useTexts } from '../../ui/i18n/messages.ts'
import type { DesignSelection } from '../state/designSelection.ts'
import css from './Builder.module.css'
import { WHOLE_DESIGN } from './builderStore.ts'
import { buildTexts } from './texts.ts'

interface Props {
  readonly design: Design
  onSelect(selection: DesignSelection): void
}

export function Warnings({ design, onSelect }: Props) {
  const t = useTexts(buildTexts)
  const text = useText()
  const warnings = useMemo(() => screenWarnings(design), [design])
  const compact = useCompact()
  const list = (
    <ul className={css.warnings} aria-label={t.warnings} aria-live="polite">
      {warnings.map((warning) => (
        <li key={`${warning.components} ${warning.text.en}`}>
          <button type="button" onClick={() => onSelect(subjectOf(warning, design))}>
            <Icon name="warning" size={16} />
            <span>{text(warning.text)}</span>
          </button>
          {warning.lesson && (
            <a className={controls.link} href={lessonLink(warning.lesson)}>
              {t.lesson}
            </a>
          )}
        </li>
      ))}
    </ul>
  )
  if (!compact || warnings.length === 0) return list
  return (
    <details className={css.foldedWarnings}>
      <summary aria-live="polite">{`${t.warnings} (${warnings.length})`}</summary>
      {list}
    </details>
  )
}

function subjectOf({ kind, components }: DesignWarning, design: Design): DesignSelection {
  const chain = design.connections.filter(({ from, to }) =>
    components.some((id, index) => id === from && components[index + 1] === to),
  )
  const connection =
    kind === 'no-timeout'
      ? callsWithoutTimeout(design)[0]
      : chain.findLast(({ retry }) => retry || kind !== 'retries-multiply')
  if (connection) return { kind: 'connection', from: connection.from, to: connection.to }
  const [id] = components
  return id === undefined ? WHOLE_DESIGN : { kind: 'component', id }
}
