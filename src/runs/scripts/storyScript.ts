// A fault or a repair by the user stops a story's script: the story's later faults and repairs are dropped. In each
// function, `story` is the run of a step, and the other runs are edited versions of it. Times are in µs.
//
// Runs are copied by links and workers, so a line is recognised by its text, whatever its end (`isVersionOf`). No line
// records who added it: a fault or repair is the user's unless the story has it, and its script had not stopped by then.
import type { Pattern } from '../../pattern-api/definePattern.ts'
import { isFaultOrRepairIn } from '../../pattern-api/faultActions.ts'
import { type Intervention, startTime } from '../../sim/intervention.ts'
import { isFault } from '../../sim/interventionCategory.ts'
import { endingAt, ends, endTime } from '../../sim/interventions/activeFaults.ts'
import { printIntervention } from '../../sim/interventions/syntax/print.ts'
import type { Run } from '../../sim/run.ts'
import { checkRun } from '../reading/checkRun.ts'

const NEVER = Number.POSITIVE_INFINITY

export interface TimedLine {
  readonly line: Intervention
  /** The start of the line, or the end of a fault. */
  readonly t: number
}

/** Returns the story's lines in `after` that the edit from `before` stops. */
export function findStoppedLines(story: Run, before: Run, after: Run, pattern: Pattern): Intervention[] {
  const known = { ...story, interventions: [...story.interventions, ...before.interventions] }
  const remaining = remainingScript(story, after, pattern, findTakeOverTime(known, after, pattern) ?? NEVER)
  const stopped = story.interventions.filter((line) => !remaining.includes(line))
  // Invariant: no line of the user's is stopped. Theirs may read like one that an earlier edit dropped, so the text only
  // counts for a line that was still to play. Identity finds the others, which stay in the lab after a line was only moved.
  const pending = remainingScript(story, before, pattern)
  return after.interventions.filter((line) =>
    stopped.some((scripted) => line === scripted || (pending.includes(scripted) && isVersionOf(scripted, line))),
  )
}

/** True if the edit removes a fault, or changes more than its end. */
export function rewritesFault(before: Run, after: Run): boolean {
  return before.interventions.some((line) => isFault(line) && !isIn(after, line))
}

export function hasStoppedScript(story: Run, run: Run, pattern: Pattern): boolean {
  return remainingScript(story, run, pattern).length < story.interventions.length
}

/**
 * Returns the first dropped lines that the run can take, all of one instant. They are copies, so that they count as the
 * user's. It skips a line that would be refused, or would make another invalid, such as the user's later crash of that node.
 */
export function findNextLines(story: Run, run: Run, pattern: Pattern): Intervention[] {
  const remaining = remainingScript(story, run, pattern)
  const dropped = story.interventions.filter((line) => !remaining.includes(line) && !isIn(run, line))
  const next: Intervention[] = []
  for (const line of dropped.sort((a, b) => startTime(a) - startTime(b))) {
    if (next.some((first) => startTime(first) < startTime(line))) break
    const interventions = [...run.interventions, ...next, line]
    const healsNothing =
      line.kind === 'heal' && !interventions.some((one) => ends(line, one) && endTime(one, interventions) === line.at)
    if (!healsNothing && checkRun({ ...run, interventions }, pattern).length === 0) next.push({ ...line })
  }
  return next
}

/** Returns the lines that the user has added, and the story's faults that they have ended, in order of time. */
export function listOwnLines(story: Run, run: Run, pattern: Pattern): TimedLine[] {
  return linesAddedTo(remainingScript(story, run, pattern), run)
}

/** Returns the same run without the user's lines. It keeps their settings, and lacks the lines that they have stopped. */
export function baselineOf(story: Run, run: Run, pattern: Pattern): Run {
  const kept = remainingScript(story, run, pattern).filter((line) => isIn(run, line))
  // The baseline's ramp has the story's end, so it gets its plateau back, even if the user has cut that ramp short.
  const isKept = (line: Intervention) => kept.includes(line) || kept.some((ramp) => continues(line, ramp))
  return { ...run, interventions: story.interventions.filter(isKept) }
}

/** True if the baseline lacks a line that the user has stopped. It lacks none if they have only cut a ramp short. */
export function stopsBaselineScript(story: Run, run: Run, pattern: Pattern): boolean {
  const playing = [...remainingScript(story, run, pattern), ...baselineOf(story, run, pattern).interventions]
  return story.interventions.some((line) => !playing.includes(line))
}

/** Returns the time of the user's first fault or repair, if there is one. */
export function findTakeOverTime(story: Run, run: Run, pattern: Pattern): number | undefined {
  return linesAddedTo(story.interventions, run).find(({ line }) => isFaultOrRepairIn(pattern, line))?.t
}

/** Returns the story's lines that stay when its script stops at `t`. A fault that has begun is never cut short. */
export function remainingScript(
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

/** Returns the lines of `run` that `script` lacks, in order of time. Here a new end counts too, since it is the user's repair. */
function linesAddedTo(script: readonly Intervention[], run: Run): TimedLine[] {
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
export function isVersionOf(original: Intervention, line: Intervention): boolean {
  if (startTime(original) !== startTime(line)) return false
  const ended = 'from' in original && 'to' in line && line.to !== undefined ? endingAt(original, line.to) : original
  return printIntervention(ended) === printIntervention(line)
}

/** True if `line` starts as `fault` ends, and holds what it had reached, like the plateau after a ramp. */
function continues(line: Intervention, fault: Intervention): boolean {
  const effectOf = (one: Intervention) => JSON.stringify({ ...one, first: undefined, from: undefined, to: undefined })
  return 'to' in fault && fault.to === startTime(line) && effectOf(line) === effectOf(fault)
}
