// Checks the statuses of a run: their wording, the nodes that they call down, and their levels.
import { formatRunCommand } from '../../src/cli/formatRunCommand.ts'
import { playingOn } from '../../src/impact/faults.ts'
import { createStatusHistory, type StatusChange, type StatusHistory } from '../../src/impact/status/statusHistory.ts'
import type { Pattern } from '../../src/pattern-api/definePattern.ts'
import type { Status } from '../../src/pattern-api/status.ts'
import { simulateAndRecord } from '../../src/runs/walkthroughs/rehearsal.ts'
import type { Recording } from '../../src/sim/replay/recording.ts'
import type { Run } from '../../src/sim/run.ts'
import { findGrammarFaults } from '../patterns/grammar.ts'
import { findFlap, findHiddenLoss, findMiscount } from './checkHistory.ts'
import type { LevelCheck } from './levelCheck.ts'
import { findContradictions } from './playOn.ts'
import type { Trial } from './randomRuns.ts'

const WORDS_MAX = 24
/** Matches "@a is down", "@a and @b are paused" and "@a, which is down". */
const SAID_TO_BE_OUT = /((?:(?:@[\w-]+, )*@[\w-]+ and )?@[\w-]+)(?:, which)? (?:is|are) (down|paused)\b/g

export interface CheckedRun {
  readonly history: StatusHistory
  /** Each has the command that shows the status. */
  readonly problems: string[]
  /** The statuses at the trial's instants. */
  readonly checked: readonly Status[]
}

export function checkTrial(pattern: Pattern, check: LevelCheck, { run, instants }: Trial): CheckedRun {
  const { recording } = simulateAndRecord(run, pattern)
  const history = createStatusHistory(run, pattern, () => recording)
  history.extend(run.until)
  const report = (t: number, { level, says }: Status, problems: readonly string[]) =>
    problems.map(
      (problem) =>
        `${level}: “${says.en}”, but ${problem}\n  ${formatRunCommand(playingOn(run, t, Math.max(t, 1000)))}`,
    )
  const checked = instants.map((t) => history.statusAt(t) as Status)
  const problems = [
    ...history.changes.flatMap((change) =>
      report(change.t, history.resolve(change), findWordingProblems(change, history.resolve(change), recording)),
    ),
    ...[findFlap(history, run), findMiscount(history, run), findHiddenLoss(history, recording, run, check)].flatMap(
      (found) => (found ? report(found.t, history.statusAt(found.t) as Status, [found.problem]) : []),
    ),
    ...instants.flatMap((t, index) => {
      const status = checked[index] as Status
      // A level that comes from the marks predicts nothing.
      return 'countedFrom' in status ? [] : report(t, status, findContradictions(pattern, check, run, t, status))
    }),
  ]
  return { history, problems, checked }
}

/** A run without a level to check. */
export const checkWording = (pattern: Pattern, run: Run, check: LevelCheck = {}): CheckedRun =>
  checkTrial(pattern, check, { run, instants: [] })

function findWordingProblems(change: StatusChange, { says }: Status, recording: Recording): string[] {
  // A number and its unit count as one word.
  const words = says.en.replace(/(?<=\d)\s(?=m?s\b|min\b)/g, '').split(' ').length
  const { nodes } = recording.snapshotAt(change.t)
  const misnamed = [...change.says.en.matchAll(SAID_TO_BE_OUT)].flatMap(([, list = '', state]) =>
    [...list.matchAll(/@([\w-]+)/g)].flatMap(([, id = '']) =>
      nodes[id] && nodes[id].status !== (state === 'down' ? 'crashed' : 'paused') ? `${id} is ${nodes[id].status}` : [],
    ),
  )
  return [
    ...(words > WORDS_MAX ? [`it has ${words} words`] : []),
    ...(/@|undefined|NaN|Infinity|null|\[object| {2}/.test(`${says.en}${says.fr}`)
      ? [`a text is broken: ${says.fr}`]
      : []),
    ...([says.en, says.fr].every((text) => text.endsWith('.')) ? [] : ['it lacks its full stop']),
    ...findGrammarFaults([says]),
    ...misnamed,
  ]
}
