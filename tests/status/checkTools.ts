// Uses each tool on one node of each role in “Your turn”. If the fault is not felt, the status must say why. Times are in µs.
import { createComparer, type Difference } from '../../src/impact/comparer.ts'
import { healthyRunOf } from '../../src/impact/faults.ts'
import { createObserver } from '../../src/impact/observer.ts'
import type { Pattern } from '../../src/pattern-api/definePattern.ts'
import { describeFault } from '../../src/pattern-api/faultClauses.ts'
import { situationRun, yourTurnOf } from '../../src/pattern-api/initialRuns.ts'
import type { Status } from '../../src/pattern-api/status.ts'
import { type Intervention, startTime } from '../../src/sim/intervention.ts'
import { printIntervention } from '../../src/sim/interventions/syntax/print.ts'
import { US_PER_S } from '../../src/sim/time.ts'
import { toSentence } from '../../src/text/sentences.ts'
import { checkTrial } from './checkStatuses.ts'
import type { LevelCheck } from './levelCheck.ts'
import type { Trial } from './randomRuns.ts'
import { listToolUses } from './toolUses.ts'

const CLICK_US = 3 * US_PER_S
/** While a traffic spike lasts, and once any other fault has had time to show. */
const [EARLY_US, LATE_US] = [4.5 * US_PER_S, 9 * US_PER_S]
const UNTIL_US = 11 * US_PER_S

interface ToolTrial extends Trial {
  readonly fault: Intervention
}

export function listToolTrials(pattern: Pattern): ToolTrial[] {
  const yourTurn = yourTurnOf(pattern)
  if (!yourTurn) return []
  const { interventions, ...rest } = situationRun(pattern, yourTurn)
  const own = interventions.filter((line) => startTime(line) < UNTIL_US)
  const run = { ...rest, until: UNTIL_US, interventions: own }
  return listToolUses(pattern, run, CLICK_US, 'one node of each role').map((lines) => ({
    run: { ...run, interventions: [...own, ...lines] },
    fault: lines[0] as Intervention,
    instants: lines[0]?.kind === 'traffic' ? [EARLY_US] : [EARLY_US, LATE_US],
  }))
}

/** `text` has the fault, its impact and its statuses. */
export function checkToolUse(pattern: Pattern, check: LevelCheck, trial: ToolTrial) {
  const { run, fault, instants } = trial
  const { history, checked, problems } = checkTrial(pattern, check, trial)
  const { kind, violated } = createComparer(run, pattern).compare(run, run.until) as Difference
  const isFelt = kind !== 'unnoticed' || violated.length > 0
  const line = printIntervention(fault)
  const describe = ({ level, kind, says }: Status) => `- **${kind ?? level ?? 'no level'}** ${says.en}\n  ${says.fr}\n`
  const text = `## ${line}: ${kind}\n\n${[...new Set(checked.map(describe))].join('')}\n`
  if (isFelt) return { isFelt, text, problems }

  const healthy = healthyRunOf(run, pattern)
  const usual = createObserver(healthy, pattern)(healthy, healthy.until).history
  const bare = history.resolve({ level: null, says: toSentence(describeFault(fault)) }).says.en
  const findSilence = ({ isFallback, says }: Status, index: number) => {
    if (isFallback) return 'is the fallback'
    if (says.en === usual.statusAt(instants[index] as number)?.says.en) return 'is the same as without it'
    return says.en.replace(/ [^.]* succeeded\.$/, '') === bare && index === instants.length - 1 && 'gives no reason'
  }
  const silences = checked.flatMap((status, index) => {
    const silence = findSilence(status, index)
    return silence ? `“${line}” is not felt, and “${status.says.en}” ${silence}` : []
  })
  return { isFelt, text, problems: [...problems, ...silences] }
}
