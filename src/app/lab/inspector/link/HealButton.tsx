import { findBarrier } from '../../../../sim/interventions/activeFaults.ts'
import { Icon } from '../../../../view/icons.tsx'
import { actionTexts } from '../../../../view/input/tools/actionTexts.ts'
import { applyGlobalTool } from '../../../../view/input/tools/tools.ts'
import { useAtPlayhead } from '../../../display/playback/useFrame.ts'
import { useTexts } from '../../../ui/i18n/messages.ts'
import { findRestriction } from '../../faults/restrictions.ts'
import { currentToolContext } from '../../faults/toolsetOf.ts'
import { performAction } from '../../stage/performAction.ts'
import { FaultButton } from '../FaultButton.tsx'

/** The button that heals the network, shown while a partition severs the link between `a` and `b`. */
export function HealButton({ a, b }: { readonly a: string; readonly b: string }) {
  const { heal } = useTexts(actionTexts)
  const isSevered = useAtPlayhead(({ faults }) => findBarrier(faults, a, b) === 'partition')
  if (!isSevered) return null
  return (
    <FaultButton
      restriction={findRestriction({ kind: 'heal' })}
      onClick={() => performAction(applyGlobalTool({ kind: 'heal' }, currentToolContext()))}
    >
      <Icon name="heal" size={16} />
      <span>{heal}</span>
    </FaultButton>
  )
}
