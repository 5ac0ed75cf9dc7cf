// Builds the items that the stage's context menus share. An item's label describes its action. What the open
// challenge forbids gets no item.

import { findChallenge } from '../../../../pattern-api/challenge.ts'
import type { Pattern } from '../../../../pattern-api/definePattern.ts'
import { addedInterventions } from '../../../../runs/judging/challengeRules.ts'
import { addInterventions, validateEdit } from '../../../../session/edits.ts'
import { withRoomForGesture } from '../../../../session/extendRun.ts'
import type { Side } from '../../../../session/side.ts'
import { startTime } from '../../../../sim/intervention.ts'
import { shownKindOf } from '../../../../sim/interventions/nodeLinks.ts'
import type { Topology } from '../../../../sim/model.ts'
import type { Run } from '../../../../sim/run.ts'
import type { NameOf } from '../../../../text/nodeNames.ts'
import type { IconName } from '../../../../view/icons.tsx'
import { actionTexts } from '../../../../view/input/tools/actionTexts.ts'
import type { ActionWording } from '../../../../view/input/tools/actionWording.ts'
import { actionTimeOf, describeAction } from '../../../../view/input/tools/describeAction.ts'
import {
  applyGlobalTool,
  createDelayAction,
  createDropAction,
  createIsolateAction,
  KEY_DELAY_US,
  type StageAction,
} from '../../../../view/input/tools/tools.ts'
import type { Selection } from '../../../../view/selection.ts'
import type { Messages } from '../../../ui/i18n/allTexts.ts'
import { screenHas } from '../../../ui/state/screenMode.ts'
import { useUiStore } from '../../../ui/state/uiStore.ts'
import { activeInterventions, interventionTime, isEndedBy, isJustAhead } from '../../faults/activeFaults.ts'
import { findActionRestriction, findRestriction } from '../../faults/restrictions.ts'
import { currentToolContext } from '../../faults/toolsetOf.ts'
import { performAction } from '../performAction.ts'
import type { StageItem } from './shortlist.ts'
import { stageActionTexts } from './texts.ts'

export interface MenuContext {
  readonly m: Messages
  readonly pattern: Pattern
  readonly run: Run
  readonly topology: Topology
  readonly nameOf: NameOf
  /** For the items, which name a node with its article. Headings use its label, from `nameOf`. */
  readonly wording: ActionWording
  /** The run whose stage the menu was opened on: the open run or, in a comparison, its twin. */
  readonly side: Side
  /** Selects the target and opens the inspector if it is hidden. */
  inspect(selection: Selection): void
  /** Prevents playback from resuming when the menu closes. */
  keepPaused(): void
}

/**
 * A menu's items, in groups. A null entry stands for an item that does not apply, and is removed before the menu is
 * shown.
 */
export type ItemGroups = readonly (readonly (StageItem | null)[])[]

interface ItemOptions {
  readonly icon: IconName
  /** The keyboard shortcut shown beside the item. */
  readonly key?: string
  /** Overrides the action's default description. */
  readonly title?: string
}

/** Returns the menu item for an action, or null if it is forbidden or impossible, like pausing a crashed node. */
export function actionItem(
  action: StageAction | null,
  { icon, key, title }: ItemOptions,
  context: MenuContext,
): StageItem | null {
  if (!action || action.type === 'refuse' || !isAllowed(action, context) || !isPossible(action, context)) return null
  const { wording } = context
  const effect = effectOf(action)
  const frame = context.side.frames.current()
  const label = title ?? describeAction(action, frame, wording, useUiStore.getState().markedNodes) ?? ''
  const timeUs = actionTimeOf(action, frame)
  return {
    icon,
    title: label,
    ...(timeUs !== null && { ariaLabel: wording.texts.withTime(label, timeUs) }),
    ...(key !== undefined && { shortcut: key }),
    ...(effect && { effect }),
    onSelect: () => performAction(action),
  }
}

function effectOf(action: StageAction): StageItem['effect'] {
  if (action.type === 'end') return 'repair'
  const [line] = action.type === 'intervene' ? action.interventions : []
  const isJoin = line?.kind === 'do' && line.action === 'join'
  return isJoin || line?.kind === 'restart' || line?.kind === 'heal' ? 'repair' : line && shownKindOf(line)
}

/** In a challenge, the learner may only end their own faults. */
function isAllowed(action: StageAction, { run, pattern }: MenuContext): boolean {
  const challenge = findChallenge(pattern, run.challenge)
  if (!challenge || action.type !== 'end') return findActionRestriction(action) === null
  const own = addedInterventions(challenge, pattern, run)
  return activeInterventions(own, interventionTime(), (line) => isEndedBy(action, line)).length > 0
}

function isPossible(action: StageAction, { run, pattern }: MenuContext): boolean {
  // Any further line follows from the first, and the run is extended for it.
  const [line] = action.type === 'intervene' ? action.interventions : []
  if (!line || isJustAhead(line)) return true
  return 'run' in validateEdit(run, withRoomForGesture(startTime(line), addInterventions(line)(run), pattern), pattern)
}

export function inspectItem(target: Selection, title: string, { m, inspect }: MenuContext): StageItem | null {
  if (!screenHas('panels')) return null
  return { icon: 'search', title, shortcut: m.help.keys.enter, onSelect: () => inspect(target) }
}

/** The item that partitions `nodes` from all other nodes. `name` stands for them all. */
export function isolateItem(nodes: readonly string[], context: MenuContext, name?: string): StageItem | null {
  const allNodes = context.topology.nodes.map(({ id }) => id)
  const title = actionTexts[context.m.language].isolate(name ? [name] : nodes.map(context.wording.sentenceNameOf))
  return actionItem(
    createIsolateAction(nodes, allNodes, context.side.frames.current()),
    { icon: 'isolate', key: 'I', title },
    context,
  )
}

export function healItem(context: MenuContext): StageItem | null {
  return actionItem(applyGlobalTool({ kind: 'heal' }, currentToolContext(context.side)), { icon: 'heal' }, context)
}

/** The message delays that the menu offers. The first is the one that the L key adds. */
const DELAYS_US = [KEY_DELAY_US, 300_000, 1_000_000] as const

/** Items that drop or delay a message in flight. */
export function messageItems(id: number, context: MenuContext): (StageItem | null)[] {
  const stageActions = stageActionTexts(context.m)
  const { format } = context.m
  return [
    dropItem(id, stageActions.dropMessage, context),
    ...DELAYS_US.map((byUs) => delayItem(id, byUs, stageActions.delayMessage(format.duration(byUs)), context)),
  ]
}

/**
 * Returns the items that drop or delay message `id`, the next to arrive on a link. They are disabled if `id` is
 * undefined, which means that no message is in flight.
 */
export function nextMessageItems(id: number | undefined, context: MenuContext): (StageItem | null)[] {
  const stageActions = stageActionTexts(context.m)
  const { format } = context.m
  const dropTitle = stageActions.dropNext
  const delayTitle = stageActions.delayNext(format.duration(KEY_DELAY_US))
  if (id !== undefined) return [dropItem(id, dropTitle, context), delayItem(id, KEY_DELAY_US, delayTitle, context)]
  const disabled = { disabledReason: stageActions.noneInFlight, onSelect: () => {} }
  return [
    findRestriction({ kind: 'dropMessage' }) ? null : { icon: 'drop', title: dropTitle, shortcut: 'D', ...disabled },
    findRestriction({ kind: 'delayMessage' }) ? null : { icon: 'delay', title: delayTitle, shortcut: 'L', ...disabled },
  ]
}

function dropItem(id: number, title: string, context: MenuContext): StageItem | null {
  return actionItem(createDropAction(id, context.side.frames.current()), { icon: 'drop', key: 'D', title }, context)
}

function delayItem(id: number, byUs: number, title: string, context: MenuContext): StageItem | null {
  const hasShortcut = byUs === KEY_DELAY_US
  const action = createDelayAction(id, byUs, context.side.frames.current())
  return actionItem(action, { icon: 'delay', title, ...(hasShortcut && { key: 'L' }) }, context)
}
