// Carries out a stage action at the playhead. Tools, shortcuts, menus and buttons all go through this module.

import { frames } from '../../../session/playback/playback.ts'
import { useSession } from '../../../session/store.ts'
import type { Intervention } from '../../../sim/intervention.ts'
import { isFullyConnected } from '../../../sim/interventions/activeFaults.ts'
import { withoutAttachedNodes } from '../../../sim/interventions/attachedNodes.ts'
import { applyTool, type StageAction, type Tool } from '../../../view/input/tools/tools.ts'
import type { Selection } from '../../../view/selection.ts'
import { toLocalizedText } from '../../ui/i18n/messages.ts'
import { reportProblems } from '../../ui/notices/reportProblems.ts'
import { select } from '../../ui/state/uiStore.ts'
import { activeInterventions, affects, endAtPlayhead, interventionTime } from '../faults/activeFaults.ts'
import { findActionRestriction } from '../faults/restrictions.ts'
import { stageActionTexts } from './menu/texts.ts'

export function performAction(action: StageAction | null): void {
  const restriction = findActionRestriction(action)
  if (restriction) {
    useSession.getState().showToast(restriction)
    return
  }
  switch (action?.type) {
    case 'select':
      select(action.selection)
      return
    case 'intervene':
      if (isRedundantHeal(action.interventions))
        useSession.getState().showToast(toLocalizedText((m) => stageActionTexts(m).nothingToHeal))
      else reportProblems(intervene(action.interventions.map(keepClientsAttached)))
      return
    case 'end': {
      const { run } = useSession.getState()
      const matching = activeInterventions(
        run?.interventions ?? [],
        interventionTime(),
        (intervention) => intervention.kind === action.kind && affects(intervention, action.part),
      )
      endAtPlayhead(matching.map(({ index }) => index))
      return
    }
  }
}

function keepClientsAttached(fault: Intervention): Intervention {
  const nodes = useSession.getState().topology?.nodes ?? []
  return fault.kind === 'partition' ? { ...fault, groups: withoutAttachedNodes(fault.groups, nodes) } : fault
}

/**
 * True if the action would heal a network that is already fully connected, which would only add a useless intervention
 * to the run.
 */
function isRedundantHeal([first]: readonly Intervention[]): boolean {
  return first?.kind === 'heal' && isFullyConnected(frames.current().faults)
}

// Adds interventions to the run. Delaying the same message again at the same instant extends the previous delay instead
// of adding another.
function intervene(added: readonly Intervention[]) {
  const { run, addInterventions, replaceIntervention } = useSession.getState()
  const [first, ...rest] = added
  const last = run?.interventions.at(-1)
  const repeatsLastDelay =
    rest.length === 0 &&
    first?.kind === 'delayMessage' &&
    last?.kind === 'delayMessage' &&
    last.message === first.message &&
    last.at === first.at
  if (!run || !repeatsLastDelay) return addInterventions(...added)
  return replaceIntervention(run.interventions.length - 1, { ...last, byUs: last.byUs + first.byUs })
}

/** Has the same effect as clicking `target` with `tool` selected. `from` is the sending node of a one-way cut. */
export function performTool(tool: Tool, target: Selection, from?: string): void {
  performAction(applyTool(tool, target, frames.current(), from))
}
