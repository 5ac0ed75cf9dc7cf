import type { Pattern } from '../pattern-api/definePattern.ts'
import { otherEngineOf } from '../runs/reading/otherEngine.ts'
import { ENGINE, type Run } from '../sim/run.ts'

/**
 * A saved marking recognises an answer by the link that marking writes for it, so a new engine must not change that link.
 * Where the student did not choose its engine, it stays at 6 for as long as that plays the same.
 */
export function withStableEngine(run: Run, pattern: Pattern): Run {
  const stable = { ...run, engine: '6' }
  return run.engine === ENGINE && otherEngineOf(stable, pattern) === null ? stable : run
}
