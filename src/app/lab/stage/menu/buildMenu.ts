// Builds the stage's context menus. They offer the same actions as the toolbar and the inspector, applied at the
// playhead.

import { type Challenge, findChallenge } from '../../../../pattern-api/challenge.ts'
import { currentBranch, redoMove, undoMove } from '../../../../session/branches/tree.ts'
import { usePlayback } from '../../../../session/playback/playback.ts'
import { useSession } from '../../../../session/store.ts'
import { findBarrier } from '../../../../sim/interventions/activeFaults.ts'
import { hostsOf } from '../../../../sim/interventions/hosts.ts'
import { createWording } from '../../../../sim/interventions/wording/wording.ts'
import { eventAt } from '../../../../sim/replay/traceBuffer.ts'
import { startSentence } from '../../../../text/grammar.ts'
import type { IconName } from '../../../../view/icons.tsx'
import { describeMessage } from '../../../../view/input/tools/describeAction.ts'
import { applyGlobalTool, applyTool, flightsOf } from '../../../../view/input/tools/tools.ts'
import type { Tool } from '../../../../view/input/tools/toolset.ts'
import type { Selection, TopologyPart } from '../../../../view/selection.ts'
import { describeEvent } from '../../../display/narration/describeEvent.ts'
import { narrationTexts } from '../../../display/narration/texts.ts'
import type { MenuItem } from '../../../ui/menu/Menu.tsx'
import { useUiStore } from '../../../ui/state/uiStore.ts'
import { interventionTime } from '../../faults/activeFaults.ts'
import { healNetwork } from '../../faults/healNetwork.ts'
import { findRestriction } from '../../faults/restrictions.ts'
import { currentToolContext } from '../../faults/toolsetOf.ts'
import { describeEditedLine } from '../../situations/describeAction.ts'
import { type EditSummary, summarizeEdit } from '../lastEdit/editSummary.ts'
import {
  actionItem,
  healItem,
  type ItemGroups,
  inspectItem,
  isolateItem,
  type MenuContext,
  messageItems,
  nextMessageItems,
} from './items.ts'
import { chartItems, hostGroups, nodeGroups } from './nodeMenu.ts'
import { chooseShortlist, shorten } from './shortlist.ts'
import { stageActionTexts } from './texts.ts'

export interface MenuContent {
  readonly title: string
  readonly note: string
  readonly shortlist: readonly MenuItem[]
  readonly groups: readonly (readonly MenuItem[])[]
}

/** Returns the menu for a node, link or message, or for the whole stage if `target` is null. */
export function buildMenu(target: Selection | null, context: MenuContext): MenuContent {
  const { m, pattern, run } = context
  const note = stageActionTexts(m).at(interventionTime())
  if (!target) return { title: stageActionTexts(m).wholeStage, note, shortlist: [], groups: tidy(stageGroups(context)) }
  const { title, groups } = describeTarget(target, context)
  const items = groups.flat().filter((item) => item !== null)
  const challenge = findChallenge(pattern, run.challenge)
  const ownKinds = target.kind === 'message' ? MESSAGE_FAULTS : pattern.usualFaults
  const shortlist = chooseShortlist(items, challenge?.limits.kinds ?? ownKinds ?? [])
  const refusal = challenge && shortlist.length === 0 ? refusalItem(challenge, target, context) : null
  const charts = target.kind === 'node' ? chartItems(target.id, context) : []
  if (shortlist.length === 0) return { title, note, shortlist, groups: tidy([[refusal], ...groups, charts]) }
  return {
    title,
    note,
    shortlist: [...shortlist.map((item) => shorten(item, m.language)), ...charts],
    groups: tidy(groups, shortlist),
  }
}

const MESSAGE_FAULTS = ['dropMessage', 'delayMessage'] as const

function describeTarget(target: Selection, context: MenuContext): { title: string; groups: ItemGroups } {
  const { m, side, nameOf } = context
  switch (target.kind) {
    case 'node': {
      // The target may be a host, in which case `nodes` lists the nodes that run on it.
      const nodes = hostsOf(context.topology.nodes).get(target.id)
      const groups = nodes ? hostGroups(target.id, nodes, context) : nodeGroups(target.id, context)
      return { title: nameOf(target.id), groups }
    }
    case 'link':
      return { title: m.inspector.pair(nameOf(target.a), nameOf(target.b)), groups: linkGroups(target, context) }
    case 'message': {
      const title = startSentence(describeMessage(target.id, side.frames.current().snapshot, context.wording))
      return { title, groups: messageGroups(target.id, context) }
    }
  }
}

/** Removes the items that do not apply or are on the shortlist, and then the empty groups. */
function tidy(groups: ItemGroups, shortlist: readonly MenuItem[] = []): MenuContent['groups'] {
  return groups
    .map((group) => group.filter((item) => item !== null).filter((item) => !shortlist.includes(item)))
    .filter((group) => group.length > 0)
}

/** Says why a challenge offers no fault on this target. */
function refusalItem({ limits }: Challenge, target: Selection, { m }: MenuContext): MenuItem {
  const { noFaultAllowed, faultsAreElsewhere } = stageActionTexts(m)
  const restriction = findRestriction({
    kind: limits.kinds[0] ?? 'crash',
    ...(target.kind === 'node' && { node: target.id }),
  })
  const disabledReason = restriction?.[m.language] ?? faultsAreElsewhere
  return { icon: 'lock', title: noFaultAllowed, disabledReason, onSelect: () => {} }
}

function linkGroups(target: Extract<TopologyPart, { kind: 'link' }>, context: MenuContext): ItemGroups {
  const { m, side } = context
  const { sentenceNameOf } = context.wording
  const { a, b } = target
  const frame = currentToolContext(side)
  const [nextMessage] = flightsOf(target, frame)
  const toolItem = (tool: Tool, icon: IconName, key?: string, from?: string) =>
    actionItem(applyTool(tool, target, frame, from), { icon, ...(key && { key }) }, context)
  // The cut tool is a toggle. On a link that is already cut, it returns an action that ends the cut.
  const cut = applyTool({ kind: 'cut' }, target, frame)
  return [
    [inspectItem(target, stageActionTexts(m).inspectLink(sentenceNameOf(a), sentenceNameOf(b)), context)],
    [
      findBarrier(frame.faults, a, b) === 'partition' ? healItem(context) : null,
      toolItem({ kind: 'cut' }, cut?.type === 'end' ? 'heal' : 'cut', 'X'),
      ...(cut?.type === 'end'
        ? []
        : [a, b].map((end) => toolItem({ kind: 'cut', choice: 'one' }, 'oneWay', undefined, end))),
    ],
    [
      toolItem({ kind: 'drop' }, 'drop'),
      toolItem({ kind: 'delay' }, 'delay'),
      toolItem({ kind: 'duplicate' }, 'duplicate'),
      toolItem({ kind: 'delay', choice: 'reorder' }, 'delay'),
    ],
    nextMessageItems(nextMessage?.id, context),
  ]
}

function messageGroups(id: number, context: MenuContext): ItemGroups {
  const { m, pattern, topology, side, inspect, keepPaused } = context
  const { events, sendEventId } = side.recording()
  const sent = eventAt(events, sendEventId(id))
  const cause = sent?.cause === undefined ? undefined : events.at(sent.cause)
  const goTo = (timeUs: number) => {
    keepPaused()
    usePlayback.getState().seek(timeUs)
  }
  const noCauseReason = sent && sent.cause === undefined ? stageActionTexts(m).noCause : m.longRun.causeNotLoaded
  const isTimer = cause?.type === 'timer.fired'
  const causeText = isTimer
    ? narrationTexts[m.language].timerFired(context.wording.sentenceNameOf(cause.node), cause.timer)
    : cause && describeEvent(cause, { m, pattern, topology })
  return [
    [inspectItem({ kind: 'message', id }, stageActionTexts(m).inspectMessage, context)],
    context.side.frames.current().snapshot.flights.has(id) ? messageItems(id, context) : [],
    [
      sent ? { icon: 'stepBack', title: stageActionTexts(m).goToSend(sent.t), onSelect: () => goTo(sent.t) } : null,
      {
        icon: 'undo',
        title: causeText ? stageActionTexts(m).goToNamedCause(causeText) : stageActionTexts(m).goToCause,
        disabledReason: cause ? undefined : noCauseReason,
        onSelect: () => {
          if (!cause) return
          goTo(cause.t)
          if (cause.type === 'message.delivered') inspect({ kind: 'message', id: cause.id })
          else if ('node' in cause && cause.node !== undefined) inspect({ kind: 'node', id: cause.node })
        },
      },
    ],
  ]
}

function stageGroups(context: MenuContext): ItemGroups {
  const { m, pattern, topology, run, side } = context
  const frame = currentToolContext(side)
  const { markedNodes } = useUiStore.getState()
  const { past, future, tree, undo, redo } = useSession.getState()
  const describeEdit = ({ lines }: EditSummary) =>
    lines.map((line) => describeEditedLine(line, createWording(pattern, topology, m.language))).join(' · ')
  const heal = healItem(context)
  const [afterUndo, afterRedo] = tree
    ? [undoMove({ past, tree, future }), redoMove({ past, tree, future })]
    : [null, null]
  const undoSummary =
    afterUndo && summarizeEdit(run.interventions, currentBranch(afterUndo.tree).run.interventions, 'undone')
  const redoSummary =
    afterRedo && summarizeEdit(run.interventions, currentBranch(afterRedo.tree).run.interventions, 'redone')
  return [
    [
      heal && {
        ...heal,
        disabledReason: healNetwork(run, interventionTime()) ? undefined : stageActionTexts(m).nothingToHeal,
      },
      frame.toolset.offers('traffic')
        ? actionItem(applyGlobalTool({ kind: 'traffic' }, frame), { icon: 'traffic' }, context)
        : null,
      findRestriction({ kind: 'partition' })
        ? null
        : {
            icon: 'partition',
            title: stageActionTexts(m).drawPartition,
            onSelect: () => useUiStore.setState({ tool: { kind: 'partition' } }),
          },
      markedNodes.length > 0 ? isolateItem(markedNodes, context) : null,
    ],
    [
      {
        icon: 'undo',
        title: undoSummary ? stageActionTexts(m).undo(describeEdit(undoSummary)) : m.playback.undo,
        shortcut: 'Z',
        disabledReason: afterUndo ? undefined : stageActionTexts(m).nothingToUndo,
        onSelect: undo,
      },
      afterRedo
        ? {
            icon: 'redo',
            title: redoSummary ? stageActionTexts(m).redo(describeEdit(redoSummary)) : m.playback.redo,
            shortcut: `${m.help.keys.shift} Z`,
            onSelect: redo,
          }
        : null,
    ],
  ]
}
