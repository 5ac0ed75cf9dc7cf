// Shows the context fields that a node's role exposes. A field that has just changed is highlighted and shows its
// previous value, until the highlight fades.
import type { CSSProperties } from 'react'
import type { Role } from '../../../../pattern-api/role.ts'
import type { Json } from '../../../../sim/json.ts'
import type { NodeSnapshot } from '../../../../sim/replay/nodeSnapshot.ts'
import { US_PER_S } from '../../../../sim/time.ts'
import type { Frame } from '../../../../view/frame.ts'
import { formatField } from '../../../../view/patternStyles.ts'
import { useMessages, useText, useTexts } from '../../../ui/i18n/messages.ts'
import { detailTexts } from '../detailTexts.ts'
import css from '../Inspector.module.css'

interface Props {
  readonly node: NodeSnapshot
  readonly role: Role
  readonly frame: Frame
}

/** How long a highlight lasts, in real seconds. Multiplying by the playback speed gives simulated seconds. */
const HIGHLIGHT_S = 2

export function Fields({ node, role, frame }: Props) {
  const m = useMessages()
  const details = useTexts(detailTexts)
  const text = useText()
  // A program's `shown` only repeats some of its other fields, for the stage.
  const fields = Object.entries(node.context).filter(([field]) => field !== 'shown')
  if (fields.length === 0) return null
  /** Returns the strength of a field's highlight, which falls from 1 right after a change to 0. */
  const highlightOf = (field: string) => {
    const changedAtUs = node.changedAt[field] ?? 0
    // A value set at time 0 is an initial value, so it is not highlighted.
    return changedAtUs > 0 ? Math.max(0, 1 - (frame.t - changedAtUs) / (frame.speed * HIGHLIGHT_S * US_PER_S)) : 0
  }
  return (
    <section className={css.section}>
      <h4>{m.inspector.state}</h4>
      <dl className={css.fields}>
        {fields.map(([field, value]) => {
          const highlight = highlightOf(field)
          const previous = node.before[field]
          const title = role.fields?.[field]
          const format = (shown: Json) => formatField(role, field, shown, m.language)
          return (
            <div
              key={field}
              className={css.field}
              data-changed={highlight > 0}
              style={{ '--highlight': `${Math.round(highlight * 100)}%` } as CSSProperties}
            >
              <dt title={field}>{title ? text(title) : field}</dt>
              <dd>
                <span>{format(value)}</span>
                {highlight > 0 && previous !== undefined && (
                  <span className={css.previous} aria-hidden="true">
                    {details.previousValue(format(previous))}
                  </span>
                )}
                {highlight > 0 && (
                  <span className="visually-hidden">
                    {`, ${previous === undefined ? m.inspector.changed : details.changedFrom(format(previous))}`}
                  </span>
                )}
              </dd>
            </div>
          )
        })}
      </dl>
    </section>
  )
}
