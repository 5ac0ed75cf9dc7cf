import { useSession } from '../../../session/store.ts'
import { choicesOf, defaultChoiceOf, type Tool } from '../../../view/input/tools/toolset.ts'
import { useUiStore } from '../../ui/state/uiStore.ts'
import { findToolRestriction } from '../faults/restrictions.ts'
import { toolsetOf } from '../faults/toolsetOf.ts'

/** Makes a tool the active one, with a default option that the open challenge allows, or says why it is forbidden. */
export function selectTool(tool: Tool): void {
  const restriction = findToolRestriction(tool)
  const { kind } = tool
  const toolset = toolsetOf(useSession.getState())
  const choices = toolset.isChallenge ? choicesOf(kind, toolset) : []
  const allowed = choices.filter((option) => !findToolRestriction({ kind, choice: option }))
  const choice = tool.choice ?? defaultChoiceOf(kind, allowed)
  if (restriction) useSession.getState().showToast(restriction)
  else useUiStore.setState({ tool: choice === undefined ? tool : { kind, choice } })
}
