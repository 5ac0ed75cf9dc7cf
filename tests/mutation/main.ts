// Measures the grader by mutation testing. Every mutant of the reference solutions must fail a check, or be listed as
// harmless in its exercise's survivors.json. Exits with 1 otherwise, or if a listed mutant now fails.
//
//   npm run mutate                          every exercise
//   npm run mutate -- gossip                the named exercises
//   npm run mutate -- gossip --skip-known   does not replay the listed survivors, which take most of the time
//   npm run mutate -- gossip --unresolved   does not replay the mutants that an earlier pass killed either
//   npm run mutate -- raft-log --inherited  also mutates the lines that come from the exercise that this one continues
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname } from 'node:path'
import { parseArgs } from 'node:util'
import { listChecks } from '../../src/exercises/checks.ts'
import { exerciseCards, loadExercise, unknownExercise } from '../../src/exercises/registry.ts'
import type { Answer, CheckFailure } from '../../src/runs/grading/answer.ts'
import { loadAnswer } from '../../src/runs/grading/loadAnswer.ts'
import { playScenario } from '../../src/runs/grading/playScenario.ts'
import { formatFailure, readAnswer, SOLUTION_FILES } from '../exercises/answers.ts'
import { generateMutants, type Mutant } from './mutants.ts'
import { readSurvivors } from './survivors.ts'

interface Kill {
  /** The check and the seed. */
  readonly scenario: string
  readonly failure: CheckFailure
}

interface Options {
  readonly 'skip-known'?: boolean
  readonly unresolved?: boolean
  readonly inherited?: boolean
}

/** Plays `likelyScenarios` first, then the first run of each check, then the second, and so on. */
async function kill(answer: Answer, likelyScenarios: readonly string[] = []): Promise<Kill | null> {
  const loaded = await loadAnswer(answer)
  const candidates = listChecks(loaded.exercise).flatMap(({ id, scenarios }) =>
    scenarios.map((scenario) => {
      const name = `${id} ${scenario.seed}`
      const position = likelyScenarios.indexOf(name)
      return { name, scenario, rank: position < 0 ? scenario.seed : position - likelyScenarios.length }
    }),
  )
  for (const { name, scenario } of candidates.toSorted((a, b) => a.rank - b.rank)) {
    const [failure] = playScenario(loaded, scenario).failures
    if (failure) return { scenario: name, failure }
  }
  return null
}

async function listMutants(exercise: string, file: string, { inherited }: Options): Promise<Mutant[]> {
  const earlier = inherited ? undefined : (await loadExercise(exercise))?.continues
  const skipped = earlier ? generateMutants(readAnswer(earlier, file)).map(({ name }) => name) : []
  return generateMutants(readAnswer(exercise, file)).filter(({ name }) => !skipped.includes(name))
}

async function mutateExercise(exercise: string, options: Options) {
  // Remembering which scenario killed each mutant makes a second pass several times faster.
  const cachePath = `${import.meta.dirname}/../../.cache/mutation/${exercise}.json`
  const killers: Record<string, string> = existsSync(cachePath) ? JSON.parse(readFileSync(cachePath, 'utf8')) : {}
  mkdirSync(dirname(cachePath), { recursive: true })
  const counts = { mutants: 0, killed: 0, harmless: 0, toReview: 0 }
  for (const file of SOLUTION_FILES) {
    const source = readAnswer(exercise, file)
    const survivors = readSurvivors(exercise, file)
    const original = await kill({ exercise, program: source })
    if (original) throw new Error(`${exercise}/${file} fails ${original.scenario}: ${formatFailure(original.failure)}`)
    for (const { name, line, program } of await listMutants(exercise, file, options)) {
      const key = `${file} ${name}`
      const isListed = Object.hasOwn(survivors, name)
      const lastKiller = killers[key]
      const isSkipped = isListed ? options['skip-known'] || options.unresolved : options.unresolved && lastKiller
      if (isSkipped) {
        counts.mutants += 1
        counts[isListed ? 'harmless' : 'killed'] += 1
        continue
      }
      const likelyScenarios = new Set([...(lastKiller ? [lastKiller] : []), ...Object.values(killers)])
      const result = await kill({ exercise, program }, [...likelyScenarios])
      // A mutant that does not compile says nothing about the checks.
      if (result?.failure.problem?.kind === 'syntax') continue
      if (result) killers[key] = result.scenario
      else delete killers[key]
      writeFileSync(cachePath, JSON.stringify(killers))
      counts.mutants += 1
      if (isListed === (result === null)) {
        counts[isListed ? 'harmless' : 'killed'] += 1
        continue
      }
      counts.toReview += 1
      const outcome = result ? `is listed as harmless, but fails ${result.scenario}` : 'survives'
      console.log(`${exercise}/${file}:${line} ${outcome}: ${JSON.stringify(name)}`)
    }
  }
  return counts
}

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { 'skip-known': { type: 'boolean' }, unresolved: { type: 'boolean' }, inherited: { type: 'boolean' } },
})
const allIds = exerciseCards.map(({ id }) => id)
const unknown = positionals.find((id) => !allIds.includes(id))
if (unknown !== undefined) {
  console.error(unknownExercise(unknown).en)
  process.exit(2)
}
for (const exercise of positionals.length > 0 ? positionals : allIds) {
  const { mutants, killed, harmless, toReview } = await mutateExercise(exercise, values)
  console.log(`${exercise}: ${mutants} mutants, ${killed} killed, ${harmless} harmless, ${toReview} to review`)
  if (toReview > 0) process.exitCode = 1
}
