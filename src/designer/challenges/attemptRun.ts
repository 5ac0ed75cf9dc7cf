// Builds the runs on which a design is judged. Only its components and connections come from the learner.
import { situationRun } from '../../pattern-api/initialRuns.ts'
import { renameNodes } from '../../sim/interventions/renameNodes.ts'
import type { Run } from '../../sim/run.ts'
import { compileDesign } from '../compileDesign.ts'
import type { Design, Objective } from '../design.ts'
import { findComponent } from '../document/wiring.ts'
import { writeDesign } from '../document/writeDesign.ts'
import { nodeIdsOf } from '../nodeIds.ts'
import { type DesignChallenge, SEEDS } from './challenge.ts'

function objectivesFor({ start, queueObjectives = [] }: DesignChallenge, design: Design): readonly Objective[] {
  const hasQueue = design.components.some(({ kind }) => kind === 'queue')
  return hasQueue ? [...start.objectives, ...queueObjectives] : start.objectives
}

/** By default, returns the run on which the challenge opens. Any other design must keep the challenge's rules. */
export function attemptRun(challenge: DesignChallenge, design = challenge.start, seed: number = SEEDS[0]): Run {
  const { id, title, faults, untilMs } = challenge
  const setup = { variant: 'design', parameters: {}, seed, untilMs, interventions: faults }
  const run = situationRun(compileDesign(design), { id, title, summary: title, ...setup })
  const firstReplicaOf = (target: string) => {
    const component = findComponent(design, target)
    return component ? (nodeIdsOf(component)[0] as string) : target
  }
  return {
    ...run,
    interventions: run.interventions.map((fault) => renameNodes(fault, firstReplicaOf)),
    challenge: id,
    design: writeDesign({ ...design, objectives: objectivesFor(challenge, design) }),
  }
}
