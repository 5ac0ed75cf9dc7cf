// The share dialog, with sections for exporting a design and for printing the worksheets of the pattern's stories.
import type { Pattern } from '../../../pattern-api/definePattern.ts'
import type { Run } from '../../../sim/run.ts'
import { ShareRunDialog } from '../../lab/share/ShareRunDialog.tsx'
import { WorksheetSection } from '../../learn/worksheet/WorksheetSection.tsx'
import { lazyComponent } from '../../ui/lazy/lazyComponent.tsx'

const ShareDesignSection = lazyComponent(
  async () => (await import('../../design/exchange/ShareDesignSection.tsx')).ShareDesignSection,
  undefined,
  { preload: false },
)

export function ShareAndPrintDialog({ run, pattern }: { readonly run: Run; readonly pattern: Pattern }) {
  return (
    <ShareRunDialog run={run} pattern={pattern}>
      {run.design && <ShareDesignSection document={run.design} />}
      {pattern.walkthroughs && <WorksheetSection pattern={pattern} walkthroughs={pattern.walkthroughs} />}
    </ShareRunDialog>
  )
}
