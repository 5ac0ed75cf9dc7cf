// Describes a stage action before it is carried out, such as "Crash n3 at 6.2 s".
import { type Intervention, startTime } from '../../../sim/intervention.ts'
import { groupDiskLosses } from '../../../sim/interventions/diskLoss.ts'
import { nodeOfLinks, slowNodeOf } from '../../../sim/interventions/nodeLinks.ts'
import { renameNodes } from '../../../sim/interventions/renameNodes.ts'
import type { RunSnapshot } from '../../../sim/replay/runSnapshot.ts'
import { startSentence } from '../../../text/grammar.ts'
import { interventionTimeOf } from '../../frame.ts'
import type { Selection, TopologyPart } from '../../selection.ts'
import type { ActionTexts } from './actionTexts.ts'
import type { ActionWording } from './actionWording.ts'
import { type ActionContext, applyTool, type SpanKind, type StageAction, type ToolContext } from './tools.ts'
import type { Tool } from './toolset.ts'

/** Describes an action without its time. Returns null for a `select` action. */
export function describeAction(
  action: StageAction,
  { snapshot }: ActionContext,
  wording: ActionWording,
  markedNodes: readonly string[] = [],
): string | null {
  const { texts, sentenceNameOf } = wording
  switch (action.type) {
    case 'select':
      return null
    case 'toggleMark':
      return (markedNodes.includes(action.node) ? texts.unmark : texts.mark)(sentenceNameOf(action.node))
    case 'end':
      return describeFaultEnd(action.kind, action.part, wording)
    case 'intervene':
      return groupDiskLosses(action.interventions)
        .map(({ main, lines }) => {
          const description = describeNewIntervention(main, snapshot, wording)
          return lines.length > 1 ? texts.withRestart(description) : description
        })
        .join(', ')
    case 'refuse':
      return action.why[wording.lang]
  }
}

/** Returns the time (µs) at which the action takes effect, or null if it does not change the run. */
export function actionTimeOf(action: StageAction, context: ActionContext): number | null {
  if (action.type === 'end') return interventionTimeOf(context)
  return action.type === 'intervene' && action.interventions[0] ? startTime(action.interventions[0]) : null
}

/**
 * Returns the description and time of a click on `target`, or null if the click would only change the selection or do
 * nothing. `from` is the end of a link that is nearer to the pointer.
 */
export function previewClick(
  tool: Tool,
  target: Selection | null,
  context: ToolContext,
  wording: ActionWording,
  markedNodes: readonly string[],
  from?: string,
): { readonly text: string; readonly at: number | null } | null {
  const action = applyTool(tool, target, context, from)
  const text = action && describeAction(action, context, wording, markedNodes)
  return action && text !== null ? { text, at: actionTimeOf(action, context) } : null
}

/** Returns a text such as "RequestVote from n1 to n2", or the message's id if it is not in flight. */
export function describeMessage(id: number, snapshot: RunSnapshot, wording: ActionWording): string {
  const { texts, sentenceNameOf, nameMessage } = wording
  const flight = snapshot.flights.get(id)
  if (!flight) return texts.messageById(id)
  return texts.message(nameMessage(flight.message.type), sentenceNameOf(flight.from), sentenceNameOf(flight.to))
}

function describeNewIntervention(withIds: Intervention, snapshot: RunSnapshot, wording: ActionWording): string {
  const { texts, sentenceNameOf } = wording
  const intervention = renameNodes(withIds, sentenceNameOf)
  switch (intervention.kind) {
    case 'crash':
    case 'kill':
    case 'restart':
    case 'pause':
      return texts[intervention.kind](intervention.node)
    case 'slow':
      return texts.slow(intervention.node, intervention.factor)
    case 'slowCall':
      return texts.slowCall(intervention.node, intervention.byUs, intervention.calls)
    case 'partition':
      return texts.partition(wording.nameSides((withIds as typeof intervention).groups))
    case 'heal':
      return texts.heal
    case 'dropMessage':
      return texts.dropMessage(describeMessage(intervention.message, snapshot, wording))
    case 'delayMessage':
      return texts.delayMessage(describeMessage(intervention.message, snapshot, wording), intervention.byUs)
    case 'skew':
      return texts.setClock(intervention.node, intervention.byUs)
    case 'drift':
      return texts.drift(intervention.node, intervention.rate)
    case 'diskLose':
      return texts.wipeDisk(intervention.node)
    case 'diskCorrupt':
      return texts.corruptDisk(intervention.node)
    case 'diskFull':
      return texts.fillDisk(intervention.node)
    case 'diskSlow':
      return texts.slowDisk(intervention.node, intervention.factor)
    case 'fail':
      return texts.fail(intervention.node, intervention.percent)
    case 'traffic':
      return intervention.first === undefined
        ? texts.traffic(intervention.factor)
        : texts.trafficChanges(intervention.first, intervention.factor)
    case 'ask':
      return texts.ask(intervention.client, intervention.operation)
    case 'do':
      // Joining is the only action that a tool starts. Menus pass the titles of the others.
      return texts.operate(
        startSentence(intervention.node),
        intervention.action === 'join' ? texts.join : intervention.action,
      )
    default:
      return describeLinkFault(intervention, texts)
  }
}

function describeLinkFault(intervention: Extract<Intervention, { readonly link: object }>, texts: ActionTexts): string {
  const { a, b, way } = intervention.link
  const where = nodeOfLinks(intervention.link) ? texts.toAndFrom(a) : texts.between(a, b)
  switch (intervention.kind) {
    case 'cut':
      return way === 'one' ? texts.cutOneWay(a, b) : texts.cut(a, b)
    case 'drop':
      return texts.drop(intervention.percent, where)
    case 'duplicate':
      return texts.duplicate(intervention.percent, where)
    case 'delay':
      return slowNodeOf(intervention) ? texts.slowBy(a, intervention.byUs) : texts.delay(intervention.byUs, where)
    case 'reorder':
      return texts.reorder(where)
  }
}

function describeFaultEnd(kind: SpanKind, part: TopologyPart, { texts, sentenceNameOf }: ActionWording): string {
  const [a, b] = part.kind === 'link' ? [sentenceNameOf(part.a), sentenceNameOf(part.b)] : [sentenceNameOf(part.id), '']
  const where = part.kind === 'link' ? texts.between(a, b) : texts.toAndFrom(a)
  switch (kind) {
    case 'pause':
      return texts.resume(a)
    case 'slow':
      return texts.endSlow(a)
    case 'drift':
      return texts.endDrift(a)
    case 'diskFull':
      return texts.endDiskFull(a)
    case 'diskSlow':
      return texts.endDiskSlow(a)
    case 'fail':
      return texts.endFail(a)
    case 'cut':
      return texts.endCut(a, b)
    case 'drop':
      return texts.endDrop(where)
    case 'duplicate':
      return texts.endDuplicate(where)
    case 'delay':
      return texts.endDelay(where)
    case 'reorder':
      return texts.endReorder(where)
    case 'traffic':
      return texts.traffic(1)
  }
}
