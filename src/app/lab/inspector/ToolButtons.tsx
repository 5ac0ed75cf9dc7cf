// Buttons that apply the stage's tools to the selected node or link. The button of an active fault appears pressed, and
// clicking it again ends the fault. A tool that would have no effect gets no button.
import { Icon, type IconName } from '../../../view/icons.tsx'
import { inputTexts } from '../../../view/input/texts.ts'
import { applyTool } from '../../../view/input/tools/tools.ts'
import { choiceOf, type Tool } from '../../../view/input/tools/toolset.ts'
import type { TopologyPart } from '../../../view/selection.ts'
import { useMessages } from '../../ui/i18n/messages.ts'
import { findActionRestriction } from '../faults/restrictions.ts'
import { currentToolContext } from '../faults/toolsetOf.ts'
import { performAction } from '../stage/performAction.ts'
import { FaultButton } from './FaultButton.tsx'
import css from './Inspector.module.css'

export interface ToolButton {
  readonly tool: Tool
  readonly icon: IconName
  /** Overrides the default label, which is the tool's name followed by its `choice`, such as "20%". */
  readonly title?: string
  /** For a one-way cut, the node whose outgoing messages are blocked. */
  readonly from?: string
}

interface Props {
  readonly target: TopologyPart
  readonly tools: readonly ToolButton[]
}

export function ToolButtons({ target, tools }: Props) {
  const { language } = useMessages()
  const texts = inputTexts[language]
  const context = currentToolContext()
  const titleOf = ({ title, tool }: ToolButton) => {
    if (title !== undefined) return title
    // Some tools have no choices. Spreading their missing entry gives an empty object.
    const choices: Readonly<Record<string, string>> = { ...texts.choice[tool.kind as keyof typeof texts.choice] }
    const choice = choices[choiceOf(tool, context.toolset, target.kind === 'node' ? target.id : undefined)]
    return choice === undefined ? texts.tool[tool.kind].name : texts.toolWithChoice(texts.tool[tool.kind].name, choice)
  }
  return (
    <div className={css.actions}>
      {tools.map((button) => {
        const { tool, icon, from } = button
        const title = titleOf(button)
        // `applyTool` only describes an action. It is called again on click, because the playhead may have moved.
        const action = applyTool(tool, target, context, from)
        if (!action || action.type === 'refuse') return null
        return (
          <FaultButton
            key={title}
            restriction={findActionRestriction(action)}
            aria-pressed={action.type === 'end'}
            onClick={() => performAction(applyTool(tool, target, currentToolContext(), from))}
          >
            <Icon name={icon} size={16} />
            <span>{title}</span>
          </FaultButton>
        )
      })}
    </div>
  )
}
