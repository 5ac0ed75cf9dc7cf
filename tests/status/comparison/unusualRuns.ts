// Makes the tests' random runs less ordinary, since a changed rule mostly goes wrong where no test looks. Times are in µs.
import { findImmunity } from '../../../src/pattern-api/canAffect.ts'
import type { Pattern } from '../../../src/pattern-api/definePattern.ts'
import type { Parameter } from '../../../src/pattern-api/parameter.ts'
import { appliesToVariant, resolveSettings } from '../../../src/pattern-api/settings.ts'
import { shiftInTime } from '../../../src/runs/shrinking/simplify.ts'
import { validateEdit } from '../../../src/session/edits.ts'
import { type Intervention, startTime } from '../../../src/sim/intervention.ts'
import { pick, type Random } from '../../../src/sim/random.ts'
import type { ParameterValue, Run } from '../../../src/sim/run.ts'
import { US_PER_MS, US_PER_S } from '../../../src/sim/time.ts'

const LONG_US = 30 * US_PER_S
/** A run with more nodes takes as long as dozens of others. */
const NODES_MAX = 40

/** Returns the run with some of these changes. One that makes it invalid is left out. */
export function makeUnusual(random: Random, pattern: Pattern, usual: Run): Run {
  let run = usual
  const take = (version: Run) => {
    const validation = validateEdit(run, version, pattern)
    if ('run' in validation && nodesOf(pattern, version).length <= NODES_MAX) run = validation.run
  }
  if (random.chance(10)) take({ ...run, interventions: [] })
  if (random.chance(50)) take(withUnusualSetting(random, pattern, run))
  if (random.chance(35)) take(withEarlyFault(random, run))
  const clockFault = drawClockFault(random, pattern, run)
  if (clockFault) take({ ...run, interventions: [clockFault, ...run.interventions] })
  // A drift takes time to show.
  if (random.chance(clockFault?.kind === 'drift' ? 50 : 10)) take(lengthened(run))
  return run
}

/** Returns the values of a parameter other than `current`: a number's bounds, the other choices, or the switch flipped. */
export function otherValuesOf(parameter: Parameter, current: unknown): ParameterValue[] {
  if (parameter.kind === 'switch') return [!current]
  const values =
    parameter.kind === 'number' ? [parameter.min, parameter.max] : parameter.choices.map(({ value }) => value)
  return values.filter((value) => value !== current)
}

const settingsOf = (pattern: Pattern, run: Run) => resolveSettings(pattern, run.variant, run.parameters)
const nodesOf = (pattern: Pattern, run: Run) => pattern.topology(settingsOf(pattern, run), run.variant, run.seed).nodes

function withUnusualSetting(random: Random, pattern: Pattern, run: Run): Run {
  const settings = settingsOf(pattern, run)
  const changes = pattern.parameters
    // The highest rates would take most of the time.
    .filter((parameter) => parameter.id !== 'requestRate' && appliesToVariant(parameter, run.variant))
    .flatMap((parameter) =>
      otherValuesOf(parameter, settings[parameter.id]).map((value) => ({ [parameter.id]: value })),
    )
  return changes.length > 0 ? { ...run, parameters: { ...run.parameters, ...pick(random, changes) } } : run
}

/** Moves every line, so that the first begins within the first second. A fault that lasted until the end still does. */
function withEarlyFault(random: Random, run: Run): Run {
  const byUs = random.int(0, 1000) * US_PER_MS - Math.min(...run.interventions.map(startTime))
  return { ...run, interventions: run.interventions.map((line) => shiftInTime(withoutLastEnd(line, run), byUs)) }
}

function lengthened(run: Run): Run {
  return { ...run, until: LONG_US, interventions: run.interventions.map((line) => withoutLastEnd(line, run)) }
}

/** Makes a fault endless if it lasts until the end of the run. */
function withoutLastEnd(line: Intervention, { until }: Run): Intervention {
  if (!('to' in line) || line.to !== until || 'first' in line) return line
  const { to: _, ...endless } = line
  return endless
}

/** Half of the runs get one if a node reads the time of day, and a few if the nodes only have timers. */
function drawClockFault(random: Random, pattern: Pattern, run: Run): Intervention | undefined {
  const feeling = (kind: 'skew' | 'drift') =>
    nodesOf(pattern, run).filter(({ role }) => pattern.roles[role] && !findImmunity(kind, pattern.roles[role], false))
  const readsTime = feeling('skew').length > 0
  const nodes = feeling(readsTime ? 'skew' : 'drift')
  if (nodes.length === 0 || !random.chance(readsTime ? 50 : 10)) return undefined
  const [node, at] = [pick(random, nodes).id, random.int(0, 5) * US_PER_S]
  return readsTime && random.chance(50)
    ? { kind: 'skew', node, at, byUs: pick(random, [-60, -5, -0.5, 0.5, 5, 60]) * US_PER_S }
    : { kind: 'drift', node, from: at, rate: pick(random, [0.5, 0.8, 1.2, 2]) }
}
