// What a pattern adds to the test that it comes back once every fault is repaired. Each has a file in patterns/.

import { existsSync } from 'node:fs'
import type { Pattern } from '../../src/pattern-api/definePattern.ts'
import type { RunInstant } from '../../src/pattern-api/walkthrough.ts'
import type { RunSpec } from '../../src/pattern-parts/testing/simulate.ts'
import type { Topology } from '../../src/sim/model.ts'
import type { Run, Settings } from '../../src/sim/run.ts'
import type { Untyped } from '../../src/sim/trace.ts'
import type { ClientCall } from '../crosscheck/naiveCheck.ts'

/** The end of a run whose faults are repaired, and whose clients have been quiet for a while. */
export interface RunEnd extends RunInstant<Untyped> {
  readonly pattern: Pattern
  readonly run: Run
  readonly settings: Settings
}

/** `from` and `to` are times for a fault line, such as `2300ms`. */
interface ActionContext {
  readonly variant: string
  readonly settings: Settings
  readonly topology: Topology
  readonly from: string
  readonly to: string
}

/** A way in which a variant does not come back, because the real system does not either. */
interface Exception {
  /** The sentence of the English lesson that says why. */
  readonly lesson: string
  /** Recognizes the case as narrowly as it can, so that it hides no other. */
  applies(end: RunEnd): boolean
  /** A run that shows it. Its parameters change those of “Your turn”, and its faults end within 10 s. */
  readonly example: Omit<RunSpec, 'untilMs'>
}

export interface Recovery {
  /** Other numbers of nodes, and other modes, as changes to “Your turn”. A variant skips those that it refuses. */
  readonly settings?: readonly Settings[]
  /**
   * What an operator may do among the faults. A run takes one of these scripts, which must undo by `to` whatever is meant
   * to stop the service. Default: any role's action, or a node that leaves and joins again.
   */
  actions?(context: ActionContext): readonly (readonly string[])[]
  /** How long it may take to recover, and to drain its backlogs once the clients are quiet. Default: 20 s each. */
  readonly recoveryMs?: number
  /** Default: the request succeeded, and not with a fallback. */
  isServed?(call: ClientCall): boolean
  /** Describes each backlog that has not drained, each replica that disagrees and each node that is still left out. */
  findLeftovers(end: RunEnd): readonly string[]
  readonly exceptions?: readonly Exception[]
}

export async function loadRecovery(id: string): Promise<Recovery> {
  if (!existsSync(`${import.meta.dirname}/patterns/${id}.ts`))
    throw new Error(`Say what it means for the pattern to have recovered, in tests/recovery/patterns/${id}.ts.`)
  return (await import(`./patterns/${id}.ts`)).recovery
}
