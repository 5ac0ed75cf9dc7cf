// A fault or a repair by the user stops a story's script: the story's later faults and repairs are dropped. In each
// function, `story` is the run of a step, and the other runs are edited versions of it. Times are in µs.
import type { Pattern } from '../pattern-api/definePattern.ts'
import { isFaultOrRepairIn } from '../pattern-api/faultActions.ts'
import { type Intervention, startTime } from '../sim/intervention.ts'
import { isFault } from '../sim/interventionCategory.ts'
import { endingAt } from '../sim/interventions/activeFaults.ts'
import { printIntervention } from '../sim/interventions/syntax/print.ts'
import type { Run } from '../sim/run.ts'

/** A line that the user has added, or a fault of the story that they have ended. */
export interface OwnLine {
  readonly line: Intervention
  /** When the user acted: at the start of their line, or at the end of the story's. */
  readonly t: number
}

/** Returns the lines of `after` that the edit from `before` stops. An edit that rewrites a fault stops none. */
export function findStoppedLines(story: Run, before: Run, after: Run, pattern: Pattern): Intervention[] {
  if (before.interventions.some((line) => isFault(line) && !isIn(after, line))) return []
  const remaining = remainingScript(story, after, pattern)
  const stopped = remainingScript(story, before, pattern).filter((line) => !remaining.includes(line))
  return after.interventions.filter((line) => stopped.some((scripted) => isVersionOf(scripted, line)))
}

export function hasStoppedScript(story: Run, run: Run, pattern: Pattern): boolean {
  return remainingScript(story, run, pattern).length < story.interventions.length
}

/** Returns the user's lines, in order of time. */
export function listOwnLines(story: Run, run: Run, pattern: Pattern): OwnLine[] {
  return linesAddedTo(remainingScript(story, run, pattern), run)
}

/** Returns the same run without the user's lines. It keeps their settings, and lacks the lines that they have stopped. */
export function baselineOf(story: Run, run: Run, pattern: Pattern): Run {
  const kept = remainingScript(story, run, pattern).filter((line) => isIn(run, line))
  const isKept = (line: Intervention) => kept.some((other) => line === other || continues(line, other))
  return { ...run, interventions: story.interventions.filter(isKept) }
}

/** Returns the time of the user's first fault or repair, if there is one. */
export function findTakeOverTime(story: Run, run: Run, pattern: Pattern): number | undefined {
  return linesAddedTo(story.interventions, run).find(({ line }) => isFaultOrRepairIn(pattern, line))?.t
}

function remainingScript(story: Run, run: Run, pattern: Pattern): Intervention[] {
  const t = findTakeOverTime(story, run, pattern) ?? Number.POSITIVE_INFINITY
  const begun = run.interventions.filter((line) => startTime(line) <= t)
  return story.interventions.filter(
    (line) =>
      startTime(line) <= t || !isFaultOrRepairIn(pattern, line) || begun.some((fault) => continues(line, fault)),
  )
}

function linesAddedTo(script: readonly Intervention[], run: Run): OwnLine[] {
  const texts = new Set(script.map(printIntervention))
  return run.interventions
    .filter((line) => !texts.has(printIntervention(line)))
    .map((line) => {
      const end = 'to' in line && script.some((scripted) => isVersionOf(scripted, line)) ? line.to : undefined
      return { line, t: end ?? startTime(line) }
    })
    .sort((a, b) => a.t - b.t)
}

const isIn = (run: Run, original: Intervention): boolean =>
  run.interventions.some((line) => isVersionOf(original, line))

/** True if `line` is `original`, or only gives it another end. */
function isVersionOf(original: Intervention, line: Intervention): boolean {
  if (startTime(original) !== startTime(line)) return false
  const ended = 'from' in original && 'to' in line && line.to !== undefined ? endingAt(original, line.to) : original
  return printIntervention(ended) === printIntervention(line)
}

/** True if `line` starts as `fault` ends, and holds what it had reached, like the plateau after a ramp. */
function continues(line: Intervention, fault: Intervention): boolean {
  const effectOf = (one: Intervention) => JSON.stringify({ ...one, first: undefined, from: undefined, to: undefined })
  return 'to' in fault && fault.to === startTime(line) && effectOf(line) === effectOf(fault)
}
