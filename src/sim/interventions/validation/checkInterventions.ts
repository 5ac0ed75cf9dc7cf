// Validates parsed interventions against a topology, a model and the length of the run: everything they name must
// exist, and everything they do must be possible at that time.

import type { ErrorText } from '../../../text/errorText.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { type AskArgument, type Intervention, type LinkSelector, startTime } from '../../intervention.ts'
import { allLinks, type Model, type OperationForm, type Role, type Topology } from '../../model.ts'
import { actionsOf } from '../../operatorActions.ts'
import { selectsLink } from '../activeFaults.ts'
import { expandLink, hostsOf } from '../hosts.ts'
import { CALLS, FACTOR, isInRange, OFFSET, PERCENT, RATE, type Range, TIME } from '../ranges.ts'
import { invalidMessageNumber, missingRampEnd, outOfRange } from '../syntax/errorTexts.ts'
import { findNearestWord } from '../syntax/nearestWord.ts'
import { printTime } from '../syntax/print.ts'
import { checkLifecycles } from './checkLifecycles.ts'
import * as errorTexts from './errorTexts.ts'
import { namedNode } from './namedNode.ts'

/** The problem with the intervention at `index`, and how to fix it. */
export interface InterventionProblem {
  readonly index: number
  readonly why: ErrorText
}

interface Context {
  readonly topology: Topology
  readonly model: Model
  readonly untilUs: number
  readonly ids: readonly string[]
  readonly hosts: ReadonlyMap<string, readonly string[]>
  named(id: string): errorTexts.NamedNode
}

/** Returns at most one problem per intervention, in the order of the interventions. */
export function checkInterventions(
  interventions: readonly Intervention[],
  topology: Topology,
  model: Model,
  untilUs: number,
): InterventionProblem[] {
  const { nodes } = topology
  const named = (id: string) => namedNode(id, nodes)
  const context: Context = { topology, model, untilUs, ids: nodes.map(({ id }) => id), hosts: hostsOf(nodes), named }
  const lifecycleErrors = checkLifecycles(interventions, topology.nodes)
  return interventions.flatMap((intervention, index) => {
    const why =
      checkNames(intervention, context) ??
      checkNumbers(intervention) ??
      checkTimes(intervention, untilUs) ??
      lifecycleErrors.get(index)
    return why ? [{ index, why }] : []
  })
}

function checkNames(intervention: Intervention, context: Context): ErrorText | undefined {
  switch (intervention.kind) {
    case 'partition':
      return checkGroups(intervention.groups, context)
    case 'ask':
      return checkSingleNode(intervention.client, context) ?? checkAsk(intervention, context)
    case 'do':
      return checkSingleNode(intervention.node, context) ?? checkAction(intervention.node, intervention.action, context)
    case 'kill':
      return checkNode(intervention.node, context) ?? checkCanBeKilled(intervention.node, context)
    case 'fail':
      return checkNode(intervention.node, context) ?? checkCanReturnErrors(intervention.node, context)
    default:
      if ('link' in intervention) return checkLink(intervention.link, context)
      return 'node' in intervention ? checkNode(intervention.node, context) : undefined
  }
}

/** Returns an error unless `id` names a node or a host. A host stands for all its nodes. */
function checkNode(id: string, { ids, hosts, named }: Context): LocalizedText | undefined {
  const names = [...ids, ...hosts.keys()]
  return names.includes(id) ? undefined : errorTexts.unknownNodeError(id, names.map(named), findNearestWord(id, names))
}

/** Like `checkNode`, but rejects a host. */
function checkSingleNode(id: string, context: Context): LocalizedText | undefined {
  const nodes = context.hosts.get(id)
  return nodes ? errorTexts.hostInsteadOfNodeError(context.named(id), nodes.map(context.named)) : checkNode(id, context)
}

function checkGroups(groups: readonly (readonly string[])[], context: Context): LocalizedText | undefined {
  const errors = groups.flat().map((id) => checkNode(id, context))
  if (errors.some(Boolean)) return errors.find(Boolean)
  const nodeIds = groups.flat().flatMap((id) => context.hosts.get(id) ?? [id])
  const duplicate = nodeIds.find((id, index) => nodeIds.indexOf(id) < index)
  if (duplicate !== undefined) return errorTexts.duplicateNodeError(context.named(duplicate))
  return groups.filter((group) => group.length > 0).length < 2 ? errorTexts.singleGroupError : undefined
}

function checkLink(link: LinkSelector, context: Context): LocalizedText | undefined {
  for (const id of [link.a, link.b]) {
    const error = id === '*' ? undefined : checkNode(id, context)
    if (error) return error
  }
  const links = allLinks(context.topology)
  const selectors = expandLink(link, context.topology.nodes)
  if (
    links.some(({ a, b }) => selectors.some((selector) => selectsLink(selector, a, b) || selectsLink(selector, b, a)))
  )
    return undefined
  const nodesOfA = context.hosts.get(link.a) ?? [link.a]
  const neighbours = links.flatMap(({ a, b }) => (nodesOfA.includes(a) ? [b] : nodesOfA.includes(b) ? [a] : []))
  return errorTexts.noLinkError(context.named(link.a), context.named(link.b), neighbours.map(context.named))
}

function roleOf(id: string, { topology, model }: Context): Role | undefined {
  const spec = topology.nodes.find((node) => node.id === id)
  return spec && model.roles[spec.role]
}

function checkAsk(intervention: Extract<Intervention, { kind: 'ask' }>, context: Context): ErrorText | undefined {
  if (!roleOf(intervention.client, context)?.client)
    return errorTexts.notAClientError(
      context.named(intervention.client),
      context.ids.filter((id) => roleOf(id, context)?.client).map(context.named),
    )
  const { operations } = context.model
  const role = context.topology.nodes.find(({ id }) => id === intervention.client)?.role ?? ''
  const names = Object.entries(operations).flatMap(([name, { isExclusive, roles }]) =>
    isExclusive && !roles?.includes(role) ? [] : name,
  )
  // Check the name first, or `constructor` would be found on the prototype.
  const form = names.includes(intervention.operation) ? operations[intervention.operation] : undefined
  if (!form)
    return errorTexts.unknownOperationError(
      intervention.operation,
      names,
      findNearestWord(intervention.operation, names),
    )
  const isKeyValueStore = Object.values(operations).some((other) => other.arguments === 'assignment')
  return (
    checkArguments(intervention.operation, form, intervention.arguments) ??
    form.check?.(intervention.arguments, context.ids) ??
    (isKeyValueStore ? checkKey(form, intervention.arguments) : undefined)
  )
}

/**
 * Rejects reserved keys. Key-value stores keep their data in plain objects, where a key such as `constructor` would
 * appear to have a value already.
 */
function checkKey(form: OperationForm, args: readonly AskArgument[]): LocalizedText | undefined {
  const key = String(form.arguments === 'assignment' ? args[0]?.[0] : args.find(([name]) => name === 'key')?.[1])
  return key in Object.prototype || form.reservedKeys?.includes(key) ? errorTexts.reservedKeyError(key) : undefined
}

function checkArguments(
  operation: string,
  form: OperationForm,
  args: readonly AskArgument[],
): LocalizedText | undefined {
  if (form.arguments === 'none') return args.length > 0 ? errorTexts.unexpectedArgumentsError(operation) : undefined
  if (form.arguments === 'assignment') return args.length === 1 ? undefined : errorTexts.assignmentCountError(operation)
  const names = args.map(([name]) => name)
  const duplicate = names.find((name, index) => names.indexOf(name) < index)
  return duplicate === undefined ? undefined : errorTexts.duplicateArgumentError(duplicate)
}

function checkAction(node: string, action: string, context: Context): LocalizedText | undefined {
  const spec = context.topology.nodes.find(({ id }) => id === node)
  const actions = Object.keys(spec ? actionsOf(spec, roleOf(node, context)) : {})
  return actions.includes(action)
    ? undefined
    : errorTexts.unknownActionError(action, context.named(node), actions, findNearestWord(action, actions))
}

function checkCanBeKilled(node: string, context: Context): LocalizedText | undefined {
  const nodes = context.hosts.get(node) ?? [node]
  return nodes.every((id) => roleOf(id, context)?.whenKilled) ? undefined : errorTexts.cannotKillError
}

function checkCanReturnErrors(node: string, context: Context): LocalizedText | undefined {
  if ((context.hosts.get(node) ?? [node]).some((id) => roleOf(id, context)?.answersErrors)) return undefined
  const capableNodes = context.ids.filter((id) => roleOf(id, context)?.answersErrors)
  return errorTexts.cannotFailError(context.named(node), capableNodes.map(context.named))
}

function checkNumbers(intervention: Intervention): LocalizedText | undefined {
  if ('message' in intervention && !(Number.isSafeInteger(intervention.message) && intervention.message > 0))
    return invalidMessageNumber
  if ('percent' in intervention) return checkRange(intervention.percent, PERCENT, `${intervention.percent}%`)
  if ('calls' in intervention && !(isInRange(CALLS, intervention.calls) && Number.isInteger(intervention.calls)))
    return outOfRange(`${intervention.calls}`, CALLS)
  if (intervention.kind === 'traffic' && intervention.first !== undefined && !isInRange(FACTOR, intervention.first))
    return outOfRange(`x${intervention.first}`, FACTOR)
  if ('factor' in intervention) return checkRange(intervention.factor, FACTOR, `x${intervention.factor}`)
  if (intervention.kind === 'drift') return checkRange(intervention.rate, RATE, `${intervention.rate}`)
  if ('byUs' in intervention)
    return checkRange(intervention.byUs, intervention.kind === 'skew' ? OFFSET : TIME, printTime(intervention.byUs))
  return undefined
}

function checkRange(value: number, range: Range, text: string): LocalizedText | undefined {
  return isInRange(range, value) ? undefined : outOfRange(text, range)
}

function checkTimes(intervention: Intervention, untilUs: number): LocalizedText | undefined {
  const start = startTime(intervention)
  const rangeError = checkRange(start, TIME, printTime(start))
  if (rangeError) return rangeError
  if (intervention.kind === 'traffic' && intervention.first !== undefined && intervention.to === undefined)
    return missingRampEnd
  if ('from' in intervention && intervention.to !== undefined && !(intervention.to > start))
    return errorTexts.endsBeforeStartError(start, intervention.to)
  return start > untilUs ? errorTexts.startsAfterRunEndError(start, untilUs) : undefined
}
