// Buttons that inject faults on a link at the playhead. The less common ones are in a collapsed section.
import { useMessages } from '../../../ui/i18n/messages.ts'
import { useNodeNames } from '../../../ui/i18n/useNodeNames.ts'
import css from '../Inspector.module.css'
import { type ToolButton, ToolButtons } from '../ToolButtons.tsx'
import { HealButton } from './HealButton.tsx'

interface Props {
  readonly a: string
  readonly b: string
  readonly isCut: boolean
}

export function LinkActions({ a, b, isCut }: Props) {
  const { actions, inspector } = useMessages()
  const nameOf = useNodeNames()
  const target = { kind: 'link', a, b } as const
  const oneWay = { kind: 'cut', choice: 'one' } as const
  const commonTools: ToolButton[] = [
    { tool: { kind: 'cut' }, icon: isCut ? 'heal' : 'cut', title: isCut ? actions.heal : actions.cut },
    { tool: { kind: 'drop' }, icon: 'drop' },
    { tool: { kind: 'delay' }, icon: 'delay' },
  ]
  const moreTools: ToolButton[] = [
    { tool: oneWay, icon: 'oneWay', from: a, title: actions.cutOneWay(nameOf(a), nameOf(b)) },
    { tool: oneWay, icon: 'oneWay', from: b, title: actions.cutOneWay(nameOf(b), nameOf(a)) },
    { tool: { kind: 'delay', choice: 'reorder' }, icon: 'delay', title: actions.reorder },
    { tool: { kind: 'duplicate' }, icon: 'duplicate' },
  ]
  return (
    <section className={css.section} aria-label={inspector.actions}>
      <div className={css.actions}>
        <HealButton a={a} b={b} />
        <ToolButtons target={target} tools={commonTools} />
      </div>
      <details className={css.more}>
        <summary>{inspector.moreActions}</summary>
        <ToolButtons target={target} tools={moreTools} />
      </details>
    </section>
  )
}
