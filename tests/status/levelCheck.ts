// What a pattern adds to the test of its levels. One whose requests tell the whole story needs no file in patterns/.
import { existsSync } from 'node:fs'
import type { Status } from '../../src/pattern-api/status.ts'
import type { RunInstant } from '../../src/pattern-api/walkthrough.ts'
import type { Run, Settings } from '../../src/sim/run.ts'
import type { TraceEvent, Untyped } from '../../src/sim/trace.ts'

/** A run that has played on from the instant of a status, with the faults that were in force and no later line. */
export interface PlayedOn {
  readonly run: Run
  readonly settings: Settings
  /** The instant of the status, and the end of the run. */
  readonly start: RunInstant<Untyped>
  readonly end: RunInstant<Untyped>
  /** The events between the two. */
  readonly events: readonly TraceEvent[]
}

export interface LevelCheck {
  /** Decides which random runs are drawn. Default: the pattern's id. */
  readonly streamName?: string
  /** How long a `degraded` system may take to get something done. Default: 10 s. */
  readonly playOnMs?: number
  /** How long the pattern takes to start, after which it is `working` without faults. Default: 2 s. */
  readonly startMs?: number
  /**
   * Counts the work that gets done besides the requests, such as messages processed. When `working`, it is about that of the healthy
   * run. In a pattern without requests, it is above 0 when `degraded`, and 0 when `stopped`.
   */
  countProgress?(played: PlayedOn): number
  /** What else `working` promises, such as beliefs that match the truth. Describes each promise that is broken. */
  findBrokenPromises?(played: PlayedOn): readonly string[]
  /** The claims whose violation means that acknowledged work was lost or skipped, which the status must then say. */
  readonly lossClaims?: readonly string[]
  /** The cases in which a `degraded` system gets nowhere, because it is doomed but not yet stuck. */
  readonly exceptions?: readonly { readonly why: string; applies(played: PlayedOn, status: Status): boolean }[]
}

export async function loadLevelCheck(id: string): Promise<LevelCheck> {
  return existsSync(`${import.meta.dirname}/patterns/${id}.ts`) ? (await import(`./patterns/${id}.ts`)).levelCheck : {}
}
