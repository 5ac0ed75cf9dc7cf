// The state of the interface: dialogs, panels, selection and the active tool. None of it is part of the run.

import { create } from 'zustand'
import type { StepRef } from '../../../runs/links/walkthroughLink.ts'
import { selectApprovedRun } from '../../../session/programs/approval.ts'
import { programNotApproved } from '../../../session/programs/texts.ts'
import { runEventIn } from '../../../session/runEvents.ts'
import { useSession } from '../../../session/store.ts'
import type { Run } from '../../../sim/run.ts'
import { SELECT_TOOL, type Tool } from '../../../view/input/tools/toolset.ts'
import type { Selection } from '../../../view/selection.ts'
import type { TimeRange } from '../../../view/timeline/timeScale.ts'
import { type PanelChoices, type RightTab, readPanelChoices } from './panelChoices.ts'

export type DialogName =
  | 'palette'
  | 'share'
  | 'export'
  | 'clip'
  | 'open'
  | 'faults'
  | 'adjust'
  | 'branches'
  | 'help'
  | 'homework'
  | 'importDesign'
  | 'note'
  | 'progress'
  | 'request'
  | 'search'
  | 'waterfall'
/** The `exercise` tab only exists while an exercise is open. */
export type LeftTab = 'stories' | 'lab' | 'challenges' | 'exercise'
export type PanelName = LeftTab | RightTab
export type DesignTab = 'build' | 'run' | 'weakPoints'

/**
 * The view in the centre of the screen. `overview` is the pattern's picture, `topology` is the stage,
 * and `both` is the stage together with the space-time diagram.
 */
export type StageView = 'overview' | 'topology' | 'spaceTime' | 'both'

/** The violation that the user chose to look at. */
interface SelectedViolation {
  readonly run: Run
  /** The claim's id, or null for the goal of a challenge that is not about a claim. */
  readonly claim: string | null
  /** The ids of the trace events that prove the violation. */
  readonly evidence: readonly number[]
}

/** A request whose arguments the user has yet to enter. */
export interface DraftRequest {
  readonly client: string
  readonly operation: string
  /** When the request will be sent (µs). */
  readonly at: number
}

export interface UiState extends PanelChoices {
  /** The walkthrough that the user left for the lab and can return to. */
  readonly suspendedWalkthrough: { readonly pattern: string; readonly step: StepRef } | null
  /** The screen from which the walkthrough was opened. Closing the walkthrough returns there. */
  readonly walkthroughOrigin: 'start' | 'laboratory' | 'lesson' | { readonly hash: string }
  readonly dialog: DialogName | null
  /** The index of the intervention being adjusted. */
  readonly faultLine: number | null
  /** The index of the note being edited, or null for a new note. */
  readonly noteIndex: number | null
  /** The request that the request dialog edits. */
  readonly draftRequest: DraftRequest | null
  /** The claim that the search dialog tries to violate. */
  readonly searchClaimId: string | null
  /** The request of a design on which the waterfall dialog opens, if any. */
  readonly waterfallRequest: number | null
  /** Text typed while the command palette was still loading. */
  readonly paletteTypeAhead: string
  /** The text filter with which the homework dialog opens. */
  readonly homeworkQuery: string
  readonly leftTab: LeftTab
  /** Applies only while a design is open. */
  readonly designTab: DesignTab
  /** True while the Weak points tab explains the open run, so that “Why?” is not offered as well. */
  readonly isRunExplained: boolean
  /** True if a selection opened the right panel, which then closes with it unless `rightOpen` is true. */
  readonly isInspecting: boolean
  /** The panel that covers the stage on a small screen. */
  readonly mobilePanel: PanelName | null
  readonly stageView: StageView
  readonly selection: Selection | null
  /** The nodes that the user has marked in order to isolate them from the rest. */
  readonly markedNodes: readonly string[]
  readonly violation: SelectedViolation | null
  /** The last attempt that was seen to solve its challenge. Until then, an explanation gives nothing away. */
  readonly solvedRun: Run | null
  /** True once the user has edited a run of the open pattern. */
  readonly hasEdited: boolean
  readonly tool: Tool
  /** The index of the intervention selected on the timeline. */
  readonly selectedIntervention: number | null
  /** The id of a chart to focus as soon as the dock has rendered it. */
  readonly chartToFocus: string | null
  /** The time range that the timeline and the charts show, or null for the whole run. */
  readonly visibleRange: TimeRange | null
}

export const useUiStore = create<UiState>()(() => ({
  ...readPanelChoices(),
  suspendedWalkthrough: null,
  walkthroughOrigin: 'start',
  dialog: null,
  faultLine: null,
  noteIndex: null,
  draftRequest: null,
  searchClaimId: null,
  waterfallRequest: null,
  paletteTypeAhead: '',
  homeworkQuery: '',
  leftTab: 'lab',
  designTab: 'run',
  isRunExplained: false,
  isInspecting: false,
  mobilePanel: null,
  stageView: 'overview',
  selection: null,
  markedNodes: [],
  violation: null,
  solvedRun: null,
  hasEdited: false,
  tool: SELECT_TOOL,
  selectedIntervention: null,
  chartToFocus: null,
  visibleRange: null,
}))

useSession.subscribe((session, previous) => {
  // The tool is reset so that the next click does not crash a node by accident.
  if (session.pattern !== previous.pattern)
    useUiStore.setState({ tool: SELECT_TOOL, markedNodes: [], hasEdited: false })
  else if (runEventIn(session, previous) === 'edited') useUiStore.setState({ hasEdited: true })
})

export function openDialog(dialog: DialogName): void {
  useSession.getState().clearToast()
  useUiStore.setState({
    dialog,
    faultLine: null,
    noteIndex: null,
    waterfallRequest: null,
    paletteTypeAhead: '',
    homeworkQuery: '',
  })
}

/** Opens the form that adjusts the intervention with this index. */
export function openFault(index: number): void {
  useSession.getState().clearToast()
  useUiStore.setState({ dialog: 'adjust', faultLine: index })
}

export function openSearch(claim: string): void {
  const session = useSession.getState()
  if (!selectApprovedRun(session)) return session.showToast(programNotApproved)
  openDialog('search')
  useUiStore.setState({ searchClaimId: claim })
}

export function openHomework(homeworkQuery: string): void {
  openDialog('homework')
  useUiStore.setState({ homeworkQuery })
}

export function openNote(index: number): void {
  openDialog('note')
  useUiStore.setState({ noteIndex: index })
}

export function openRequest(draftRequest: DraftRequest): void {
  openDialog('request')
  useUiStore.setState({ draftRequest })
}

/** Closes the dialog and dismisses any notice or toast, since the dialog has already shown it. */
export function closeDialog(): void {
  const { notice, toast, dismissNotices } = useSession.getState()
  if (notice || toast) dismissNotices()
  useUiStore.setState({ dialog: null, faultLine: null })
}

/** Sets the selection. Passing null also clears the highlighted violation, and closes an inspector that it opened. */
export function select(selection: Selection | null): void {
  useUiStore.setState({
    selection,
    selectedIntervention: null,
    ...(selection === null && { violation: null, isInspecting: false }),
  })
}

/**
 * Selects an item and shows the inspector. If the item is a node and the comparison tab is active, that tab stays
 * active, since it describes nodes too.
 */
export function inspect(selection: Selection): void {
  select(selection)
  useSession.getState().showWhy(null)
  const { rightTab } = useUiStore.getState()
  const staysOnComparison =
    rightTab === 'compare' && useSession.getState().comparison !== null && selection.kind === 'node'
  useUiStore.setState({ isInspecting: true, rightTab: staysOnComparison ? 'compare' : 'inspect' })
}
