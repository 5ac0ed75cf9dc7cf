// The last stage of `npm test -- pattern ID` for a draft: a short search, which tries faults that random runs do not.
import { formatRunCommand } from '../../src/cli/formatRunCommand.ts'
import { isGuaranteedAt } from '../../src/pattern-api/claimLookups.ts'
import type { Pattern } from '../../src/pattern-api/definePattern.ts'
import { defaultRun } from '../../src/pattern-api/initialRuns.ts'
import { loadPattern } from '../../src/patterns/loadPattern.ts'
import { fullTrace } from '../../src/runs/fullTrace.ts'
import { type Attempt, runAttempt } from '../../src/search/attempt.ts'
import { describeSearchOutcome } from '../../src/search/result.ts'
import { search } from '../../src/search/search.ts'
import type { Claim } from '../../src/sim/claim.ts'
import type { Run } from '../../src/sim/run.ts'

const RUNS = 1000

const draft = (await loadPattern(process.argv[2] ?? '')) as Pattern
const claim = draft.claims[0] as Claim
const target = { run: defaultRun(draft, 'draft'), claim: claim.id, allFaults: false }
const result = await search(target, { budget: RUNS, simulate })
const { counterexample: found } = result
console.log(describeSearchOutcome(result, draft).en)
if (found && isGuaranteedAt(found.run, draft, claim, found.at)) fail(found.why.en, found.run)
else if (found) console.log('The claim is not guaranteed in that run.')

/** To the search, a run that ends with an exception is only cut short. */
async function simulate(attempt: Attempt) {
  const outcome = await runAttempt(attempt)
  const last = outcome.cutShort ? [...fullTrace(outcome.run, draft)].at(-1) : undefined
  if (last?.type === 'limit' && last.limit === 'machine')
    fail(`The node “${last.node}” stops a run with an error: ${last.detail}`, outcome.run)
  return outcome
}

function fail(problem: string, run: Run): never {
  console.error(`${problem}\nReplay it with:\n  ${formatRunCommand(run)}`)
  process.exit(1)
}
