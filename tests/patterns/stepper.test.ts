// The kernel steps machines with its own fast stepper, and falls back to XState for features that the stepper lacks.
// This test runs each variant both ways under random faults. The traces must be identical, and no pattern may need the
// slow fallback.
import { isDeepStrictEqual } from 'node:util'
import { describe, expect, test, vi } from 'vitest'
import { defaultRun, situationRun } from '../../src/pattern-api/initialRuns.ts'
import { registry } from '../../src/patterns/registry.ts'
import { subjectOf } from '../../src/runs/judging/subject.ts'
import { planTrials, type Trial } from '../../src/sim/check/trials.ts'
import type { Stepper } from '../../src/sim/machine/stepper.ts'
import { createSimulation } from '../../src/sim/simulation.ts'
import { sample, sampleSize } from '../tools/level.ts'

const RUNS = sampleSize(1, 3)
const SEED = 1
const MAX_EVENTS = 2000

const control = vi.hoisted(() => ({ forceXState: false, xstateSteps: 0 }))

vi.mock(import('../../src/sim/machine/stepper.ts'), async (load) => {
  const { createStepper } = await load()
  return {
    createStepper: (machine, maxSteps): Stepper => {
      const step = createStepper(machine, maxSteps)
      return (snapshot, event) => {
        // The kernel silently falls back to XState if this returns null or throws, so a step counts until it has a result.
        control.xstateSteps += 1
        const result = control.forceXState ? null : step(snapshot, event)
        if (result) control.xstateSteps -= 1
        return result
      }
    },
  }
})

const patterns = await Promise.all(registry.map(async ({ load }) => (await load()).default))

describe.each(patterns.map((pattern) => [pattern.card.id, pattern] as const))(
  '%s has the same trace with the stepper as with XState',
  (_, pattern) => {
    const subject = subjectOf(pattern)

    test.each(sample(pattern.variants).map(({ id }) => id))('variant %s', { tags: 'long' }, (variant) => {
      const hasTraffic = ({ run }: Trial) => run.parameters.requestRate !== 0
      const trials = planTrials(subject, variant, RUNS, SEED).filter(hasTraffic).slice(0, RUNS)
      // Use the default run if there are no trials, which happens when a variant guarantees no claim (fixed windows,
      // for example).
      const runs = trials.length > 0 ? trials.map(({ run }) => run) : [defaultRun(pattern, variant)]
      // Some patterns, such as Paxos, do nothing until a request is typed, which only their situations do.
      const situation = pattern.situations.find((candidate) => candidate.variant === variant)
      if (situation) runs.push(situationRun(pattern, situation))
      let comparedSteps = 0
      for (const run of runs) {
        const simulate = (forceXState: boolean) => {
          Object.assign(control, { forceXState, xstateSteps: 0 })
          const simulation = createSimulation(run, subject.model, subject.settings(variant, run.parameters))
          simulation.advance(run.until, MAX_EVENTS)
          return { trace: simulation.trace, coverage: simulation.coverage() }
        }
        const fastResult = simulate(false)
        expect(control.xstateSteps).toBe(0)
        const slowResult = simulate(true)
        // `toEqual` is slow on a whole trace, so it only gets those that may differ.
        if (!isDeepStrictEqual(slowResult, fastResult)) expect(slowResult).toEqual(fastResult)
        comparedSteps += control.xstateSteps
      }
      expect(comparedSteps).toBeGreaterThan(0)
    })
  },
)
