// What an embed has instead of the lab's tools and panels: the strip that answers a fault and takes it back.
import { useEffect } from 'react'
import type { Pattern } from '../../../pattern-api/definePattern.ts'
import { useSession } from '../../../session/store.ts'
import { SELECT_TOOL } from '../../../view/input/tools/toolset.ts'
import { VariantPicker } from '../../lab/parameters/VariantPicker.tsx'
import { ToolOptions } from '../../lab/stage/ToolBand.tsx'
import { Strip } from '../../lab/status/Strip.tsx'
import { EndWhatIfButton } from '../../learn/walkthrough/EndWhatIfButton.tsx'
import { useOffersVariants } from '../../learn/walkthrough/useOffersVariants.ts'
import { IconButton } from '../../ui/components/IconButton.tsx'
import { useMessages } from '../../ui/i18n/messages.ts'
import { useUiStore } from '../../ui/state/uiStore.ts'
import css from './Lab.module.css'

const putToolAway = () => useUiStore.setState({ tool: SELECT_TOOL, markedNodes: [] })

export function EmbeddedFaults({ pattern }: { readonly pattern: Pattern }) {
  const m = useMessages()
  const offersVariants = useOffersVariants(pattern)
  const variant = useSession(({ run }) => run?.variant)
  // A menu can start a partition or mark nodes. The strip then says how to go on, until there is an edit to answer.
  const hasTool = useUiStore(({ tool }) => tool.kind !== 'select')
  const hasMarks = useUiStore(({ markedNodes }) => markedNodes.length > 0)
  useEffect(() => useSession.subscribe(({ past }, previous) => past !== previous.past && putToolAway()), [])
  return (
    <>
      <Strip pattern={pattern} offersUndo idleText={pattern.card.summary[m.language]}>
        {(hasTool || hasMarks) && (
          <div className={css.embeddedTool}>
            <ToolOptions />
            {!hasMarks && <IconButton icon="close" size={16} title={m.close} onClick={putToolAway} />}
          </div>
        )}
      </Strip>
      <div className={css.endWhatIf}>
        <EndWhatIfButton />
        {offersVariants && variant && <VariantPicker pattern={pattern} variant={variant} />}
      </div>
    </>
  )
}
