// Checks a pattern's roles, topologies and charts: every machine starts, every state and message has a style, and
// every chart has valid series.

import type { Pattern } from '../../../src/pattern-api/definePattern.ts'
import { defaultRun } from '../../../src/pattern-api/initialRuns.ts'
import { DEFAULT_STATE, type Role } from '../../../src/pattern-api/role.ts'
import { resolveSettings } from '../../../src/pattern-api/settings.ts'
import type { RunResult } from '../../../src/pattern-parts/testing/simulate.ts'
import { startMachine, stateName } from '../../../src/sim/machine/adapter.ts'
import { hasStatechart, statechartOf } from '../../../src/sim/machine/statechart.ts'
import { createSimulation } from '../../../src/sim/simulation.ts'
import { FRENCH_NODE_NAMES } from '../../../src/text/nodeNames.ts'
import { listMachines } from '../machines.ts'
import { findChartWordProblems } from './chartWords.ts'
import { findDuplicateIds } from './definition.ts'

export function findRoleProblems(pattern: Pattern): string[] {
  return [
    ...listMachines(pattern).flatMap(({ owner, machine, display }) => checkStateStyles(owner, machine, display.states)),
    ...findChartWordProblems(pattern),
    ...Object.entries(pattern.roles).flatMap(([id, role]) => checkSingleBox(id, role)),
    ...pattern.variants.flatMap(({ id }) =>
      [checkTopology, checkNodeNames, checkCharts].flatMap((check) => check(pattern, id)),
    ),
  ]
}

function checkSingleBox(id: string, { instances, states }: Role): string[] {
  if (!instances || instances.standsAlone || Object.keys(states).length > 1) return []
  return [`Role “${id}”: its own chart is a single box. Set \`standsAlone\` in its \`instances\`.`]
}

export function checkStateStyles(role: string, machine: Role['machine'], styles: Role['states']): string[] {
  if (!hasStatechart(machine)) return []
  const chartStates = statechartOf(machine).states.filter(({ path, kind }) => path !== '' && kind !== 'history')
  const states = [...new Set([...stateNames(machine.root), ...chartStates.map(({ path }) => path)])]
  return [
    ...states
      .filter((name) => !styles[name]?.title || !styles[name].tone)
      .map((name) => `Role “${role}”, \`states\`: “${name}” has no style. Give it a title and a tone.`),
    ...Object.keys(styles)
      .filter((name) => !states.includes(name) && name !== DEFAULT_STATE)
      .map((name) => `Role “${role}”, \`states\`: its machine has no state “${name}”. Remove that entry.`),
  ]
}

export function checkTopology(pattern: Pattern, variant: string): string[] {
  const settings = resolveSettings(pattern, variant, {})
  const { nodes, links } = pattern.topology(settings, variant, 1)
  const where = `\`topology\` of variant “${variant}”`
  const ids = nodes.map(({ id }) => id)
  const problems = [
    ...findDuplicateIds(where, nodes),
    ...links
      .flatMap(({ a, b }) => [a, b])
      .filter((endpoint) => !ids.includes(endpoint))
      .map((endpoint) => `${where}: a link leads to “${endpoint}”, which is not a node.`),
  ]
  return [...problems, ...checkStart(pattern, variant)]
}

function checkNodeNames(pattern: Pattern, variant: string): string[] {
  const { nodes } = pattern.topology(resolveSettings(pattern, variant, {}), variant, 1)
  return nodes
    .filter(({ id, name }) => !name && /^[a-z]{2,}$/i.test(id) && !Object.hasOwn(FRENCH_NODE_NAMES, id))
    .map(({ id }) => `\`topology\`: the node “${id}” has no display name. Give it a \`name\` in both languages.`)
}

/** Starts the nodes. The kernel reports a machine or a `show` that fails. */
function checkStart(pattern: Pattern, variant: string): string[] {
  const settings = resolveSettings(pattern, variant, {})
  const { trace, topology } = createSimulation(defaultRun(pattern, variant), pattern, settings)
  const { nodes } = topology
  const last = trace.at(-1)
  if (last?.type === 'limit') return [`The node “${last.node}” cannot start: ${last.detail}`]
  return nodes.flatMap(({ id, role }) => {
    const { machine, show } = pattern.roles[role] as Role
    const input = { id, role, settings, variant, nodes, disk: {}, now: 0, restarted: false, boot: 0, random: 0 }
    const { snapshot } = startMachine(machine, input)
    if (snapshot.status !== 'active') return `Role “${role}”: its machine stops immediately after starting.`
    return Object.entries(show(snapshot.context))
      .filter(([, value]) => !isPlainData(value))
      .map(([field]) => `Role “${role}”, \`show\`: “${field}” is not JSON. Convert it to a list or a plain object.`)
  })
}

/** False for a value that contains a function, a `Map` or an instance of any other class. */
function isPlainData(value: unknown): boolean {
  if (typeof value !== 'object' || value === null) return typeof value !== 'function'
  const isPlain = Array.isArray(value) || Object.getPrototypeOf(value) === Object.prototype
  return isPlain && Object.values(value).every(isPlainData)
}

/** Only a run shows which messages a role sends, so `testSituations` calls this for each situation. */
export function findUnstyledMessages(pattern: Pattern, { run, settings, trace }: RunResult): string[] {
  const { nodes } = pattern.topology(settings, run.variant, run.seed)
  const problems = trace.flatMap((event) => {
    if (event.type !== 'message.sent' || event.message.type in pattern.messages) return []
    const role = nodes.find(({ id }) => id === event.from)?.role
    return `The role “${role}” of ${pattern.card.id} sends “${event.message.type}”, which has no style. Add it to the role’s \`messages\`, with a name, a title and a tone.`
  })
  return [...new Set(problems)]
}

function checkCharts(pattern: Pattern, variant: string): string[] {
  const charts = pattern.charts(resolveSettings(pattern, variant, {}), variant)
  const where = `\`charts\` of variant “${variant}”`
  const problems = [
    ...(charts.length === 0 ? [`${where} is empty. Add at least one chart.`] : []),
    ...findDuplicateIds(where, charts),
  ]
  for (const { id, kind, series } of charts) {
    problems.push(...findDuplicateIds(`Chart “${id}”, \`series\``, series))
    if (series.length === 0) problems.push(`Chart “${id}”, \`series\` is empty. Add at least one series.`)
    if (kind === 'spread' && series.length > 1)
      problems.push(`Chart “${id}”: a chart of kind \`spread\` must have one series, not ${series.length}.`)
  }
  return problems
}

interface StateNode {
  readonly key: string
  readonly type: string
  readonly states: Readonly<Record<string, StateNode>>
}

/**
 * Returns all state names as they appear in the trace: nested states are joined by dots, and parallel states by `+`.
 */
function stateNames(root: StateNode): string[] {
  return stateValues(root).map((value) => stateName(value as never))
}

/** Returns every XState state value under `node`. For a parallel state, that is every combination of its regions. */
function stateValues(node: StateNode): unknown[] {
  const children = Object.values(node.states)
  const valuesOf = (child: StateNode): unknown[] =>
    Object.keys(child.states).length === 0 ? [child.key] : stateValues(child).map((value) => ({ [child.key]: value }))
  if (node.type !== 'parallel') return children.flatMap(valuesOf)
  return children.reduce<object[]>(
    (combinations, region) =>
      combinations.flatMap((combination) =>
        stateValues(region).map((value) => ({ ...combination, [region.key]: value })),
      ),
    [{}],
  )
}
