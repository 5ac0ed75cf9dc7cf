// A fault or a repair by the user stops a story's script: the story's later faults and repairs are dropped. In each
// function, `story` is the run of a step, and the other runs are edited versions of it. Times are in µs.
import type { Pattern } from '../pattern-api/definePattern.ts'
import { isFaultOrRepairIn } from '../pattern-api/faultActions.ts'
import { type Intervention, startTime } from '../sim/intervention.ts'
import { isFault } from '../sim/interventionCategory.ts'
import { endingAt } from '../sim/interventions/activeFaults.ts'
import { printIntervention } from '../sim/interventions/syntax/print.ts'
import type { Run } from '../sim/run.ts'

const NEVER = Number.POSITIVE_INFINITY

/** A line that the user has added, or a fault of the story that they have ended. */
export interface OwnLine {
  readonly line: Intervention
  /** When the user acted: at the start of their line, or at the end of the story's. */
  readonly t: number
}

/** Returns the story's lines in `after` that the edit from `before` stops. */
export function findStoppedLines(story: Run, before: Run, after: Run, pattern: Pattern): Intervention[] {
  const known = { ...story, interventions: [...story.interventions, ...before.interventions] }
  const remaining = remainingScript(story, after, pattern, findTakeOverTime(known, after, pattern) ?? NEVER)
  // A line of the user's may read like one that was dropped, so only those that were still to play are matched by their text.
  const pending = remainingScript(story, before, pattern)
  const stopped = story.interventions.filter((line) => !remaining.includes(line))
  return after.interventions.filter((line) =>
    stopped.some((scripted) => line === scripted || (pending.includes(scripted) && isVersionOf(scripted, line))),
  )
}

/** True if the edit removes a fault, or changes more than its end. */
export function rewritesFault(before: Run, after: Run): boolean {
  return before.interventions.some((line) => isFault(line) && !isIn(after, line))
}

export function hasStoppedScript(story: Run, run: Run, pattern: Pattern): boolean {
  const isDropped = (line: Intervention) => isFaultOrRepairIn(pattern, line) && !isIn(run, line)
  return findTakeOverTime(story, run, pattern) !== undefined && story.interventions.some(isDropped)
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

/** Returns the story's lines that stay when its script stops at `t`. */
function remainingScript(
  story: Run,
  run: Run,
  pattern: Pattern,
  t = findTakeOverTime(story, run, pattern) ?? NEVER,
): Intervention[] {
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
