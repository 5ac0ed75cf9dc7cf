// Builds the context menus for a node (lifecycle, operator actions, clock and disk faults) and for a host or a zone, whose
// actions affect all its nodes. They list only the faults that can have an effect.

import { openSide } from '../../../../session/side.ts'
import type { Intervention } from '../../../../sim/intervention.ts'
import { type Faults, faultsAt } from '../../../../sim/interventions/activeFaults.ts'
import { isZone } from '../../../../sim/interventions/hosts.ts'
import { availableActions, offeredOperations, worksWhileCrashed } from '../../../../sim/operatorActions.ts'
import { isAlive } from '../../../../sim/replay/nodeSnapshot.ts'
import { interventionTimeOf } from '../../../../view/frame.ts'
import type { IconName } from '../../../../view/icons.tsx'
import { actionTexts } from '../../../../view/input/tools/actionTexts.ts'
import { applyTool, createKillAction } from '../../../../view/input/tools/tools.ts'
import type { Tool } from '../../../../view/input/tools/toolset.ts'
import type { TopologyPart } from '../../../../view/selection.ts'
import { findRelatedCharts, hasChart } from '../../../display/statechart/offeredCharts.ts'
import { openChart } from '../../../display/statechart/projectedChart.ts'
import { screenHas } from '../../../ui/state/screenMode.ts'
import { useUiStore } from '../../../ui/state/uiStore.ts'
import { addAtPlayhead, interventionTime } from '../../faults/activeFaults.ts'
import { findRestriction } from '../../faults/restrictions.ts'
import { currentToolContext } from '../../faults/toolsetOf.ts'
import { requestTitle, startRequest } from '../../requests/startRequest.ts'
import { actionItem, healItem, type ItemGroups, inspectItem, isolateItem, type MenuContext } from './items.ts'
import type { StageItem } from './shortlist.ts'
import { stageActionTexts } from './texts.ts'

const CLOCK_AND_DISK_TOOLS: readonly (readonly [Tool, IconName])[] = [
  [{ kind: 'skew', choice: 'ahead' }, 'skew'],
  [{ kind: 'skew', choice: 'fast' }, 'clock'],
  [{ kind: 'disk', choice: 'lose' }, 'disk'],
  [{ kind: 'disk', choice: 'corrupt' }, 'disk'],
  [{ kind: 'disk', choice: 'full' }, 'disk'],
  [{ kind: 'disk', choice: 'slow' }, 'disk'],
]

export function nodeGroups(id: string, menuContext: MenuContext): ItemGroups {
  const { sentenceNameOf } = menuContext.wording
  const target: TopologyPart = { kind: 'node', id }
  const frame = currentToolContext(menuContext.side)
  const { status } = frame.snapshot.nodes[id] ?? {}
  const texts = actionTexts[menuContext.m.language]
  const isMarked = useUiStore.getState().markedNodes.includes(id)
  // Where a plain click opens this menu, the faults come first.
  const offersMark = isMarked || screenHas('panels')
  const toolItem = (tool: Tool, icon: IconName, key?: string) =>
    actionItem(applyTool(tool, target, frame), { icon, ...(key && { key }) }, menuContext)
  return [
    [
      inspectItem(target, stageActionTexts(menuContext.m).inspect(sentenceNameOf(id)), menuContext),
      offersMark
        ? {
            icon: isMarked ? 'close' : 'check',
            title: isMarked ? texts.unmark(sentenceNameOf(id)) : texts.mark(sentenceNameOf(id)),
            shortcut: 'M',
            onSelect: () =>
              useUiStore.setState(({ markedNodes }) => ({
                markedNodes: isMarked ? markedNodes.filter((other) => other !== id) : [...markedNodes, id],
              })),
          }
        : null,
    ],
    [
      // The crash tool also restarts a crashed node, and makes an `away` node join the cluster.
      ...(isAlive(status) ? crashItems(id, menuContext) : [toolItem({ kind: 'crash' }, 'restart', 'R')]),
      toolItem({ kind: 'slow' }, 'slow'),
      toolItem({ kind: 'slow', choice: 'once' }, 'slow'),
      toolItem({ kind: 'pause' }, status === 'paused' ? 'play' : 'pause', 'P'),
      isolateItem([id], menuContext),
      isCutOff(id, frame.faults.partition) ? healItem(menuContext) : null,
    ],
    // A node that is not a cluster member (`away`) gets no operator actions, because the group above already has the
    // item that makes it join.
    status === 'away' ? [] : operatorItems(id, menuContext),
    (['drop', 'delay', 'duplicate', 'fail'] as const).map((kind) => toolItem({ kind }, kind)),
    CLOCK_AND_DISK_TOOLS.map(([tool, icon]) => toolItem(tool, icon)),
  ]
}

/** Returns the items that open statecharts from a node on the projector, which has no inspector. Its own comes first. */
export function chartItems(id: string, { m, pattern, topology, wording, side }: MenuContext): StageItem[] {
  const own = topology.nodes.find((node) => node.id === id)
  const role = own && pattern.roles[own.role]
  // A chart follows only the open run.
  if (!screenHas('slides') || side !== openSide || !role) return []
  const ownCharts = hasChart(role) ? [{ spec: own, marked: [id] }] : []
  const { statechart, statechartOf } = stageActionTexts(m)
  return [...ownCharts, ...findRelatedCharts(own, pattern, topology)].map((chart) => ({
    icon: 'branch',
    title: chart.spec === own ? statechart : statechartOf(wording.sentenceNameOf(chart.spec.id)),
    ariaLabel: statechartOf(wording.sentenceNameOf(chart.spec.id)),
    // The menu first resumes playback, as it closes.
    onSelect: () => queueMicrotask(() => openChart(chart)),
  }))
}

export function hostGroups(id: string, nodes: readonly string[], menuContext: MenuContext): ItemGroups {
  const frame = currentToolContext(menuContext.side)
  // Recompute the faults from the interventions, so that they refer to the host and not to its nodes.
  const hostFrame = { ...frame, faults: faultsAt(menuContext.run.interventions, frame.t) }
  const toolItem = (tool: Tool, icon: IconName) =>
    actionItem(applyTool(tool, { kind: 'node', id }, hostFrame), { icon }, menuContext)
  const isDown = nodes.every((node) => frame.snapshot.nodes[node]?.status === 'crashed')
  const kind = isDown ? 'restart' : 'crash'
  const intervention: Intervention = { kind, node: id, at: interventionTimeOf(frame) }
  const zone = isZone(id, menuContext.topology.nodes) ? menuContext.wording.sentenceNameOf(id) : undefined
  const title = zone && stageActionTexts(menuContext.m).zone[kind](zone)
  const isPaused = hostFrame.faults.paused.includes(id)
  return [
    [
      actionItem(
        { type: 'intervene', interventions: [intervention] },
        { icon: kind, ...(title && { title }) },
        menuContext,
      ),
      toolItem({ kind: 'pause' }, isPaused ? 'play' : 'pause'),
      toolItem({ kind: 'slow' }, 'slow'),
      isolateItem(nodes, menuContext, zone),
      nodes.every((node) => isCutOff(node, frame.faults.partition)) ? healItem(menuContext) : null,
    ],
    // The nodes of a zone share no clock and no disk.
    zone ? [] : CLOCK_AND_DISK_TOOLS.map(([tool, icon]) => toolItem(tool, icon)),
  ]
}

/** True if a partition has put the node on a side that is not the largest. */
function isCutOff(id: string, partition: Faults['partition']): boolean {
  const side = partition?.find((group) => group.includes(id))
  return side !== undefined && (partition ?? []).some((other) => other !== side && other.length >= side.length)
}

/** If the node can also be killed, the crash says how it differs. */
function crashItems(id: string, menuContext: MenuContext): (StageItem | null)[] {
  const { texts, sentenceNameOf } = menuContext.wording
  const frame = currentToolContext(menuContext.side)
  const crash = applyTool({ kind: 'crash' }, { kind: 'node', id }, frame)
  const kill = createKillAction(id, frame)
  if (frame.toolset.whyUnaffected('kill', id)) return [actionItem(crash, { icon: 'crash', key: 'C' }, menuContext)]
  return [
    actionItem(crash, { icon: 'crash', key: 'C', title: texts.crashSilently(sentenceNameOf(id)) }, menuContext),
    actionItem(kill, { icon: 'cross' }, menuContext),
  ]
}

/** Returns the node's operator actions and, for a client, its requests. */
function operatorItems(
  id: string,
  { m, pattern, topology, wording: { sentenceNameOf }, side }: MenuContext,
): (StageItem | null)[] {
  const spec = topology.nodes.find((node) => node.id === id)
  const role = pattern.roles[spec?.role ?? '']
  const texts = actionTexts[m.language]
  const { snapshot, toolset } = currentToolContext(side)
  const { status, context } = snapshot.nodes[id] ?? {}
  const interventionItem = (
    icon: IconName,
    title: string,
    createIntervention: (at: number) => Intervention,
    needsLiveNode = true,
  ): StageItem => ({
    icon,
    title,
    ariaLabel: texts.withTime(title, interventionTime()),
    effect: createIntervention(0).kind,
    disabledReason: needsLiveNode && status === 'crashed' ? toolset.whyDown(id)[m.language] : undefined,
    onSelect: () => addAtPlayhead(createIntervention),
  })
  const actions = Object.entries(spec ? availableActions(spec, role, false, context) : {}).map(([action, title]) =>
    interventionItem(
      'settings',
      title[m.language],
      (at) => ({
        kind: 'do',
        node: id,
        action,
        at,
      }),
      !worksWhileCrashed(role, action),
    ),
  )
  const operations = spec ? offeredOperations(spec, role, pattern.operations) : []
  const requests = operations.map(([operation, form]) => ({
    ...interventionItem('arrowRight', texts.ask(sentenceNameOf(id), requestTitle(form)[m.language]), (at) => ({
      kind: 'ask',
      client: id,
      operation,
      arguments: [],
      at,
    })),
    onSelect: () => startRequest(id, operation, form),
  }))
  return [
    ...(findRestriction({ kind: 'do', node: id }) ? [] : actions),
    ...(findRestriction({ kind: 'ask' }) ? [] : requests),
  ]
}
