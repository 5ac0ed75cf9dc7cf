import type { Component, Design } from '../../../designer/design.ts'
import { displayName, findComponent } from '../../../designer/document/wiring.ts'
import { nodeIdsOf } from '../../../designer/nodeIds.ts'
import { isSystemFault } from '../../../search/weakPoints/faults.ts'
import { nameSystemFault } from '../../../search/weakPoints/tableTexts.ts'
import { useText, useTexts } from '../../ui/i18n/messages.ts'
import { useNodeNames } from '../../ui/i18n/useNodeNames.ts'
import type { Cell } from './cells.ts'
import { weakPointsTexts } from './texts.ts'

/** Names the cell's fault and the replica that it hits: "API 1 is killed". */
export function useCellTitle(design: Design, { fault }: Cell): string {
  const t = useTexts(weakPointsTexts)
  const nameOf = useNodeNames()
  const text = useText()
  if (!fault) return t.noFault
  if (isSystemFault(fault)) return text(nameSystemFault(fault))
  const [node = ''] = nodeIdsOf(findComponent(design, fault.component) as Component)
  return t.faults[fault.kind](fault.kind === 'all-slow' ? displayName(design, fault.component) : nameOf(node))
}
