// The last stage of `npm test -- pattern ID` for a draft: a short search, which tries faults that random runs do not.
import { formatRunCommand } from '../../src/cli/formatRunCommand.ts'
import { isGuaranteedAt } from '../../src/pattern-api/claimLookups.ts'
import type { Pattern } from '../../src/pattern-api/definePattern.ts'
import { defaultRun } from '../../src/pattern-api/initialRuns.ts'
import { loadPattern } from '../../src/patterns/loadPattern.ts'
import { runAttempt } from '../../src/search/attempt.ts'
import { describeSearchOutcome } from '../../src/search/result.ts'
import { search } from '../../src/search/search.ts'
import type { Claim } from '../../src/sim/claim.ts'

const RUNS = 1000

const draft = (await loadPattern(process.argv[2] ?? '')) as Pattern
const claim = draft.claims[0] as Claim
// The author may have raised the traffic because the claim needs it.
const requestRate = draft.situations[0]?.parameters.requestRate
const run = { ...defaultRun(draft, 'draft'), ...(requestRate && { parameters: { requestRate } }) }
const result = await search({ run, claim: claim.id, allFaults: false }, { budget: RUNS, simulate: runAttempt })
const { counterexample: found } = result
console.log(describeSearchOutcome(result, draft).en)
if (found && (found.isProgramError || isGuaranteedAt(found.run, draft, claim, found.at))) {
  console.error(`${found.why.en}\nReplay it with:\n  ${formatRunCommand(found.run)}`)
  process.exitCode = 1
} else if (found) console.log('The claim is not guaranteed in that run.')
