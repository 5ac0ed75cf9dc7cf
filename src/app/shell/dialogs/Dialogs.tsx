// Renders the open dialog, if any. Dialogs are loaded lazily, and those that need a run render nothing until a run
// is open.

import type { Pattern } from '../../../pattern-api/definePattern.ts'
import { selectApprovedRun } from '../../../session/programs/approval.ts'
import { useSession } from '../../../session/store.ts'
import type { Run } from '../../../sim/run.ts'
import { useHeldPlayback } from '../../display/playback/useHeldPlayback.ts'
import { lazyComponent } from '../../ui/lazy/lazyComponent.tsx'
import { useUiStore } from '../../ui/state/uiStore.ts'
import { fetchCatalogue } from '../../ui/state/useCatalogue.ts'

const closeOnLoadError = () => useUiStore.setState({ dialog: null })
const PaletteDialog = lazyComponent(async () => {
  // Without the cards, a quickly typed pattern name would run another command. The palette still opens if they fail.
  const [module] = await Promise.all([import('../palette/PaletteDialog.tsx'), fetchCatalogue().catch(() => {})])
  return module.PaletteDialog
}, closeOnLoadError)
const AdjustDialog = lazyComponent(
  async () => (await import('../../lab/faults/adjust/AdjustDialog.tsx')).AdjustDialog,
  closeOnLoadError,
)
const BranchesDialog = lazyComponent(
  async () => (await import('../../lab/branches/BranchesDialog.tsx')).BranchesDialog,
  closeOnLoadError,
)
const FaultsDialog = lazyComponent(
  async () => (await import('../../lab/faults/FaultsDialog.tsx')).FaultsDialog,
  closeOnLoadError,
)
const HelpDialog = lazyComponent(async () => (await import('../help/HelpDialog.tsx')).HelpDialog, closeOnLoadError)
const HomeworkDialog = lazyComponent(
  async () => (await import('../../teach/homework/HomeworkDialog.tsx')).HomeworkDialog,
  closeOnLoadError,
)
const ImportDialog = lazyComponent(
  async () => (await import('../../design/exchange/ImportDialog.tsx')).ImportDialog,
  closeOnLoadError,
  { preload: false },
)
const NoteDialog = lazyComponent(
  async () => (await import('../../lab/notes/NoteDialog.tsx')).NoteDialog,
  closeOnLoadError,
)
const OpenDialog = lazyComponent(async () => (await import('../open/OpenDialog.tsx')).OpenDialog, closeOnLoadError)
const ExportDialog = lazyComponent(
  async () => (await import('../../lab/exports/ExportDialog.tsx')).ExportDialog,
  closeOnLoadError,
)
const ExcerptDialog = lazyComponent(
  async () => (await import('../../lab/share/ExcerptDialog.tsx')).ExcerptDialog,
  closeOnLoadError,
  { preload: false },
)
const ProgressDialog = lazyComponent(
  async () => (await import('../../learn/myProgress/ProgressDialog.tsx')).ProgressDialog,
  closeOnLoadError,
)
const RequestDialog = lazyComponent(
  async () => (await import('../../lab/requests/RequestDialog.tsx')).RequestDialog,
  closeOnLoadError,
)
const SearchDialog = lazyComponent(
  async () => (await import('../../lab/search/SearchDialog.tsx')).SearchDialog,
  closeOnLoadError,
)
const ShareAndPrintDialog = lazyComponent(
  async () => (await import('./ShareAndPrintDialog.tsx')).ShareAndPrintDialog,
  closeOnLoadError,
)

interface Props {
  readonly pattern: Pattern | null
  readonly run: Run | null
}

export function Dialogs({ pattern, run }: Props) {
  const dialog = useUiStore((ui) => ui.dialog)
  const adjustedLine = useUiStore(({ faultLine }) => run?.interventions[faultLine ?? -1])
  const noteIndex = useUiStore((ui) => ui.noteIndex)
  const draftRequest = useUiStore((ui) => ui.draftRequest)
  const claim = useUiStore(({ searchClaimId }) => pattern?.claims.find(({ id }) => id === searchClaimId))
  const approvedRun = useSession(selectApprovedRun)
  // The hold starts here and not in the dialog, whose code may still be loading.
  useHeldPlayback(dialog === 'request' || dialog === 'adjust' || dialog === 'waterfall')
  switch (dialog) {
    case 'palette':
      return <PaletteDialog />
    case 'open':
      return <OpenDialog />
    case 'importDesign':
      return <ImportDialog />
    case 'help':
      return <HelpDialog />
    case 'homework':
      return <HomeworkDialog />
    case 'progress':
      return <ProgressDialog />
    case 'share':
      return pattern && run && <ShareAndPrintDialog run={run} pattern={pattern} />
    case 'export':
      return run && <ExportDialog run={run} />
    case 'clip':
      return pattern && run && <ExcerptDialog run={run} pattern={pattern} />
    case 'note':
      return run && <NoteDialog run={run} index={noteIndex} />
    case 'request':
      return pattern && draftRequest && <RequestDialog key={pattern.card.id} pattern={pattern} {...draftRequest} />
    case 'branches':
      return pattern && <BranchesDialog pattern={pattern} />
    case 'search':
      return (
        pattern &&
        approvedRun &&
        claim && (
          <SearchDialog key={`${approvedRun.pattern} ${claim.id}`} run={approvedRun} pattern={pattern} claim={claim} />
        )
      )
    case 'faults':
      return pattern && run && <FaultsDialog run={run} pattern={pattern} />
    case 'adjust':
      return pattern && run && adjustedLine && <AdjustDialog run={run} pattern={pattern} line={adjustedLine} />
    default:
      return null
  }
}
