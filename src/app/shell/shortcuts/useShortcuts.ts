// Global keyboard shortcuts. A focused stage or timeline handles its own keys first, and typing in a text field does
// not trigger shortcuts.

import { useLayoutEffect } from 'react'
import { frames, usePlayback } from '../../../session/playback/playback.ts'
import { useSession } from '../../../session/store.ts'
import { isAlive } from '../../../sim/replay/nodeSnapshot.ts'
import {
  type ActionContext,
  createDelayAction,
  createDropAction,
  KEY_DELAY_US,
  type StageAction,
} from '../../../view/input/tools/tools.ts'
import { toggleComparison } from '../../display/comparison/comparisonActions.ts'
import { showNextView } from '../../display/views/views.ts'
import { startNewNote } from '../../lab/notes/startNewNote.ts'
import { stageActionTexts } from '../../lab/stage/menu/texts.ts'
import { performAction, performTool } from '../../lab/stage/performAction.ts'
import { currentPlanPosition } from '../../learn/course/navigation.ts'
import { endWhatIf } from '../../learn/walkthrough/whatIf.ts'
import { openProjector } from '../../teach/projector/projectorMode.ts'
import { toLocalizedText } from '../../ui/i18n/messages.ts'
import { isDisabledKey } from '../../ui/state/characterKeys.ts'
import { screenHas } from '../../ui/state/screenMode.ts'
import { openDialog, useUiStore } from '../../ui/state/uiStore.ts'
import { isBuilding, redo, undo } from '../../ui/state/undoRedo.ts'
import { bufferPaletteKey } from '../palette/typeAhead.ts'
import { hasEscapeAction, runEscapeAction } from './escapeKey.ts'

export function useShortcuts(): void {
  // A layout effect, so that the keys work as soon as the screen is visible.
  useLayoutEffect(() => {
    const controller = new AbortController()
    const { signal } = controller
    addEventListener('keydown', handleKeyDown, { signal })
    // Listen in the capture phase, so that keys typed while the palette is loading are buffered before they reach the
    // focused element.
    addEventListener('keydown', bufferPaletteKey, { signal, capture: true })
    addEventListener('click', recordClick, { signal, capture: true })
    return () => controller.abort()
  }, [])
}

/** The element that the last click focused. It may still have the focus although the user never tabbed to it. */
let lastClicked: Element | null = null

// Records the element that a pointer click focused. Activating a button by keyboard also fires a click, but with a
// click count (`detail`) of 0.
function recordClick({ detail }: MouseEvent): void {
  if (detail > 0) lastClicked = document.activeElement
}

/** Actions by key combination: the modifiers, then `event.key`, with letters in lower case. */
const SHORTCUTS: Readonly<Record<string, () => void>> = {
  ' ': () => usePlayback.getState().toggle(),
  ArrowLeft: () => usePlayback.getState().stepEvent(-1),
  ArrowRight: () => usePlayback.getState().stepEvent(1),
  'Shift ArrowLeft': () => usePlayback.getState().stepSecond(-1),
  'Shift ArrowRight': () => usePlayback.getState().stepSecond(1),
  Home: () => usePlayback.getState().seekToStart(),
  End: () => usePlayback.getState().seekToEnd(),
  '[': () => usePlayback.getState().slower(),
  ']': () => usePlayback.getState().faster(),
  t: () => usePlayback.getState().setSpeed('auto'),
  z: undo,
  'Shift z': redo,
  'Ctrl z': undo,
  'Ctrl Shift z': redo,
  'Ctrl y': redo,
  'Ctrl k': () => openDialog('palette'),
  '/': () => openDialog('palette'),
  w: endWhatIf,
  f: () => openDialog('faults'),
  b: () => openDialog('branches'),
  n: startNewNote,
  v: toggleComparison,
  s: showNextView,
  Escape: runEscapeAction,
  '?': () => openDialog('help'),
  // The crash tool is a toggle: it restarts a node that is down.
  c: () => withSelectedNode((node) => performTool({ kind: 'crash' }, node), 'up'),
  r: () => withSelectedNode((node) => performTool({ kind: 'crash' }, node), 'down'),
  p: () => withSelectedNode((node) => performTool({ kind: 'pause' }, node)),
  'Shift p': () => screenHas('stageControls') && openProjector(),
  x: toggleSelectedLink,
  d: () => withSelectedMessage(createDropAction),
  l: () => withSelectedMessage((id, frame) => createDelayAction(id, KEY_DELAY_US, frame)),
  Delete: deleteSelectedIntervention,
}

/** The shortcuts that also work when no run is open. */
const SHORTCUTS_WITHOUT_RUN: ReadonlySet<string> = new Set(['Ctrl k', '/', '?'])

/** Building a design shows no stage, so it has none of the single keys that act on one. */
function isAvailable(combination: string): boolean {
  const { run } = useSession.getState()
  if (!screenHas('palette') && (combination === 'Ctrl k' || combination === '/')) return false
  // A projected practice question has no run.
  if (combination === 'Escape' && screenHas('slides')) return true
  if (!run && combination === 'Shift p') return currentPlanPosition() !== null
  if (!run) return SHORTCUTS_WITHOUT_RUN.has(combination)
  return !isBuilding() || combination.startsWith('Ctrl') || SHORTCUTS_WITHOUT_RUN.has(combination)
}

function handleKeyDown(event: KeyboardEvent): void {
  // Shortcuts are off while a dialog is open or still loading.
  if (event.defaultPrevented || useUiStore.getState().dialog !== null || document.querySelector('dialog[open]')) return
  if (isDisabledKey(event)) return
  if (event.key === 'Tab') lastClicked = null
  const combination = keyCombinationOf(event)
  if (combination === 'Escape' && (!hasEscapeAction() || document.querySelector(':popover-open'))) return
  const action = isAvailable(combination) ? SHORTCUTS[combination] : undefined
  if (!action || targetUsesKey(event.target, event.key, combination.startsWith('Ctrl'))) return
  event.preventDefault()
  action()
}

function keyCombinationOf({ key, altKey, ctrlKey, metaKey, shiftKey }: KeyboardEvent): string {
  // French keyboards need Shift, Option or AltGr (reported as Ctrl+Alt) to type [, ] and ?. With Cmd or Ctrl alone,
  // these keys belong to the browser.
  if (/^[[\]?]$/.test(key)) return metaKey || (ctrlKey && !altKey) ? '' : key
  // No shortcut uses Alt, so return a combination that matches none.
  if (altKey) return ''
  const isLetter = /^[a-z]$/i.test(key)
  const modifiers = [ctrlKey || metaKey ? 'Ctrl' : '', shiftKey && (isLetter || key.length > 1) ? 'Shift' : '']
  return [...modifiers, isLetter ? key.toLowerCase() : key].filter((part) => part !== '').join(' ')
}

const SPACE_ACTIVATED_SELECTOR = 'button, a, summary, select, [type=checkbox], [type=radio], [type=file]'

/** Returns true if the focused element uses this key itself. */
function targetUsesKey(target: EventTarget | null, key: string, withCtrl: boolean): boolean {
  if (!(target instanceof HTMLElement)) return false
  if (target.matches('textarea, [contenteditable], [role=menu] *')) return true
  if (target instanceof HTMLInputElement && target.type === 'text') return !(withCtrl && key === 'k')
  // Space activates a control only if the user reached it by keyboard. If the user clicked the control, Space still
  // toggles playback.
  if (key === ' ')
    return target.matches(SPACE_ACTIVATED_SELECTOR) && target.matches(':focus-visible') && target !== lastClicked
  if (target instanceof HTMLSelectElement) return true
  if (target instanceof HTMLInputElement) return target.type !== 'checkbox' && /^(Arrow|Home|End)/.test(key)
  if (key === 'Home' || key === 'End') return target.matches('[role=tab], [role=tabpanel], [data-scrolls]')
  return key.startsWith('Arrow') && target.matches('[role=tab]')
}

function withSelectedNode(
  action: (node: { readonly kind: 'node'; readonly id: string }) => void,
  requiredStatus?: 'up' | 'down',
): void {
  const { selection } = useUiStore.getState()
  if (selection?.kind !== 'node') return useSession.getState().showToast(toLocalizedText((m) => m.notices.selectNode))
  const isUp = isAlive(frames.current().snapshot.nodes[selection.id]?.status)
  if (requiredStatus === undefined || isUp === (requiredStatus === 'up')) action(selection)
}

function toggleSelectedLink(): void {
  const { selection } = useUiStore.getState()
  if (selection?.kind !== 'link') return useSession.getState().showToast(toLocalizedText((m) => m.notices.selectLink))
  performTool({ kind: 'cut' }, selection)
}

function withSelectedMessage(action: (message: number, frame: ActionContext) => StageAction): void {
  const { selection } = useUiStore.getState()
  const frame = frames.current()
  if (selection?.kind === 'message' && frame.snapshot.flights.has(selection.id))
    return performAction(action(selection.id, frame))
  useSession.getState().showToast(toLocalizedText((m) => stageActionTexts(m).selectMessage))
}

function deleteSelectedIntervention(): void {
  const { selectedIntervention } = useUiStore.getState()
  if (selectedIntervention === null) return
  useUiStore.setState({ selectedIntervention: null })
  useSession.getState().removeIntervention(selectedIntervention)
}
