// A stage of `npm test -- pattern ID` for a draft: checks its definition, plays its situation, and prints what to fix.
import { findImportProblems, readModules } from '../../build/layers/checkImports.ts'
import { COMMAND_PREFIX } from '../../src/cli/commandPrefix.ts'
import { formatRunCommand } from '../../src/cli/formatRunCommand.ts'
import type { Pattern, Situation } from '../../src/pattern-api/definePattern.ts'
import { DefinitionError } from '../../src/pattern-api/role.ts'
import { simulateSpec } from '../../src/pattern-parts/testing/simulate.ts'
import { loadPattern } from '../../src/patterns/loadPattern.ts'
import { checkDefaults, checkSituation } from './shape/definition.ts'
import { checkStateStyles, checkTopology } from './shape/roles.ts'

const [id = ''] = process.argv.slice(2)

const problems = [...readModules(`drafts/${id}`)].flatMap(([file, source]) => findImportProblems(file, source))
if (problems.length === 0) problems.push(...(await loadAndCheck()))
for (const problem of problems) console.error(problem)
process.exitCode = problems.length > 0 ? 1 : 0

async function loadAndCheck(): Promise<string[]> {
  try {
    const draft = (await loadPattern(id)) as Pattern
    const found = findDraftProblems(draft)
    if (found.length === 0) printSuccess(draft.situations[0] as Situation)
    return found
  } catch (error) {
    if (!(error instanceof DefinitionError)) throw error
    return [error.message]
  }
}

function printSuccess(situation: Situation): void {
  console.log('The draft plays, and its situation violates its claim, as it should. Run the situation with:')
  console.log(`  ${COMMAND_PREFIX} run "#/${id}?situation=${situation.id}"`)
}

function findDraftProblems(draft: Pattern): string[] {
  if (draft.card.id !== id) return [`The draft’s \`id\` is “${draft.card.id}”. Use the name of its folder, “${id}”.`]
  const situation = draft.situations[0] as Situation
  const mistakes = [
    ...Object.entries(draft.roles).flatMap(([role, { machine, states }]) => checkStateStyles(role, machine, states)),
    ...checkDefaults(draft, situation.variant),
    ...checkTopology(draft, situation.variant),
    ...checkSituation(draft, situation),
  ]
  return mistakes.length > 0 ? mistakes : playSituation(draft, situation)
}

function playSituation(draft: Pattern, situation: Situation): string[] {
  const { run, trace, verdicts } = simulateSpec(draft, situation)
  const replay = `Replay it with:\n  ${formatRunCommand(run)}`
  const last = trace.at(-1)
  if (last?.type === 'limit' && last.limit === 'machine')
    return [`The node “${last.node}” stops the situation with an error: ${last.detail}\n${replay}`]
  if (last?.type === 'limit')
    return [`The situation has too many events. Look for a loop of messages or timers. ${replay}`]
  if (Object.values(verdicts).includes('violated')) return []
  return [
    `The situation does not violate the claim, so nothing shows that the monitor works. Turn a safeguard off in its \`parameters\`, or add a fault that the claim does not tolerate. ${replay}`,
  ]
}
