import { useSession } from '../../../session/store.ts'
import { choicesOf, type Tool } from '../../../view/input/tools/tools.ts'
import { useUiStore } from '../../ui/state/uiStore.ts'
import { findToolRestriction } from '../faults/restrictions.ts'

/** Makes a tool the active one, with its first option that the open challenge allows, or says why it is forbidden. */
export function selectTool(tool: Tool): void {
  const restriction = findToolRestriction(tool)
  const { kind } = tool
  const choice = tool.choice ?? choicesOf(kind).find((option) => !findToolRestriction({ kind, choice: option }))
  if (restriction) useSession.getState().showToast(restriction)
  else useUiStore.setState({ tool: choice === undefined ? tool : { kind, choice } })
}
