// No random run takes what its statechart leaves out. situations.ts checks the same of the ready-made runs.
// @module-tag long
import { assert, describe, expect, test } from 'vitest'
import { formatRunCommand } from '../../src/cli/formatRunCommand.ts'
import type { Pattern } from '../../src/pattern-api/definePattern.ts'
import { defaultRun } from '../../src/pattern-api/initialRuns.ts'
import { resolveSettings } from '../../src/pattern-api/settings.ts'
import { simulateSituation } from '../../src/pattern-parts/testing/simulate.ts'
import { registry } from '../../src/patterns/registry.ts'
import { subjectOf } from '../../src/runs/judging/subject.ts'
import { RANDOM_KINDS, randomInterventions } from '../../src/sim/check/randomInterventions.ts'
import { statechartOf } from '../../src/sim/machine/statechart.ts'
import { randomStream } from '../../src/sim/random.ts'
import type { Run } from '../../src/sim/run.ts'
import { createSimulation } from '../../src/sim/simulation.ts'
import { US_PER_S } from '../../src/sim/time.ts'
import { sampleSize } from '../tools/level.ts'
import { type ChartedMachine, listMachines } from './machines.ts'
import { choicesFor, findRuledOutTaken } from './ruledOut.ts'

/** The number of runs for each choice of the settings concerned. */
const RUNS = sampleSize(1, 6)
const UNTIL_US = 6 * US_PER_S
const FAULTS = 8

const patterns = await Promise.all(registry.map(async ({ load }) => (await load()).default))
/** A reducer's `arrows` leave out the derived transitions that they do not name. */
const leavesOut = ({ machine, display }: ChartedMachine) =>
  display.possible ?? (display.arrows && statechartOf(machine).transitions.some(({ derived }) => derived))
const declaring = patterns.flatMap((pattern) =>
  listMachines(pattern)
    .filter(leavesOut)
    .map(({ owner, machine, display }) => ({ name: `${pattern.card.id}, ${owner}`, pattern, machine, display })),
)

/** Draws faults of every kind. After the first seed, it also draws the parameters that the choice leaves open. */
function drawRun(pattern: Pattern, choice: Pick<Run, 'variant' | 'parameters'>, seed: number): Run {
  const { variant } = choice
  const random = randomStream(seed, JSON.stringify(choice))
  const parameters = { ...(seed > 1 && subjectOf(pattern).drawParameters(random, variant)), ...choice.parameters }
  const topology = pattern.topology(resolveSettings(pattern, variant, parameters), variant, seed)
  const window = { fromUs: US_PER_S / 2, toUs: UNTIL_US - US_PER_S }
  const interventions = randomInterventions(random, topology, pattern, RANDOM_KINDS, window, FAULTS)
  return { ...defaultRun(pattern, variant), parameters, seed, until: UNTIL_US, interventions }
}

function withAndWithoutOperator(run: Run): Run[] {
  const interventions = run.interventions.filter(({ kind }) => kind !== 'do')
  return interventions.length === run.interventions.length ? [run] : [run, { ...run, interventions }]
}

describe.each(declaring)('$name', ({ pattern, machine, display }) => {
  test('`possible` names only the machine’s events and guards', () => {
    const { transitions } = statechartOf(machine)
    const names = transitions.flatMap(({ source, trigger, guard }) => {
      const own = [guard, 'name' in trigger && trigger.name]
      return [...own, ...own.map((name) => `${source}: ${name}`), `not ${guard}`]
    })
    const choices = choicesFor(pattern, display).map(
      ({ variant, parameters }) => [resolveSettings(pattern, variant, parameters), variant] as const,
    )
    const declared = choices.flatMap((choice) => Object.keys(display.possible?.(...choice, []) ?? {}))
    expect(declared.filter((name) => !names.includes(name))).toEqual([])
  })

  test('no random run takes a transition that its chart leaves out', () => {
    for (const choice of choicesFor(pattern, display))
      for (let seed = 1; seed <= RUNS; seed++)
        for (const run of withAndWithoutOperator(drawRun(pattern, choice, seed))) {
          const settings = resolveSettings(pattern, run.variant, run.parameters)
          const { advance, coverage, trace } = createSimulation(run, pattern, settings)
          advance(run.until)
          expect(
            findRuledOutTaken(pattern, { run, settings, trace, coverage: coverage() }),
            formatRunCommand(run),
          ).toEqual([])
        }
  })
})

test('a wrong declaration is reported', () => {
  const pattern = patterns.find(({ card }) => card.id === 'leader-election')
  assert(pattern?.roles.raftNode)
  const raftNode = { ...pattern.roles.raftNode, possible: () => ({ 'not preVote': false }) }
  expect(findRuledOutTaken({ ...pattern, roles: { raftNode } }, simulateSituation(pattern, 'first-election'))).toEqual([
    'Role “raftNode”, `possible` or `arrows`: the run takes “follower: on electionTimeout -> candidate”.',
  ])
})

test('a derived arrow that its role’s words leave out is reported', () => {
  const pattern = patterns.find(({ card }) => card.id === 'two-phase-locking')
  assert(pattern?.roles.client)
  const client = { ...pattern.roles.client, arrows: () => ({ 'idle -> waiting': { en: 'asks', fr: 'demande' } }) }
  expect(
    findRuledOutTaken({ ...pattern, roles: { client } }, simulateSituation(pattern, 'phantom-deadlock')),
  ).toContainEqual(expect.stringMatching(/“client”.* takes “waiting: .*-> working”/))
})
