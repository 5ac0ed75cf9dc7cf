import type { Pattern } from '../../src/pattern-api/definePattern.ts'
import { loadPattern } from '../../src/patterns/loadPattern.ts'
import { loadRecovery } from '../recovery/recovery.ts'
import { checkTrial } from './checkStatuses.ts'
import { checkToolUse, listToolTrials } from './checkTools.ts'
import { loadLevelCheck } from './levelCheck.ts'
import { drawTrial } from './randomRuns.ts'
import { createSentenceList } from './sentenceList.ts'

const PROBLEMS_SHOWN = 5

interface Options {
  readonly sentences?: boolean
  readonly tools?: boolean
}

/** Checks each variant's statuses in random runs, or with `tools`, after each use of a tool in “Your turn”. Prints the results. */
export async function checkPatterns(
  ids: readonly string[],
  seed: number,
  runs: number,
  options: Options,
): Promise<void> {
  const outcomes: boolean[] = []
  for (const id of ids) {
    const pattern = (await loadPattern(id)) as Pattern
    const [check, { settings = [] }] = [await loadLevelCheck(id), await loadRecovery(id)]
    if (options.tools) {
      for (const trial of listToolTrials(pattern)) {
        const { text, problems } = checkToolUse(pattern, check, trial)
        console.log([text.trimEnd(), ...problems.slice(0, 2).map((problem) => `✗ ${problem}`)].join('\n'))
        if (problems.length > 0) process.exitCode = 1
      }
      continue
    }
    const sentences = createSentenceList()
    for (const { id: variant } of pattern.variants) {
      const results = Array.from({ length: runs }, (_, index) => {
        const trial = drawTrial(pattern, settings, variant, seed, index, { streamName: check.streamName ?? id })
        const { history, ...result } = checkTrial(pattern, check, trial)
        outcomes.push(result.problems.length === 0)
        sentences.add(history)
        return result
      })
      // A problem with the wording comes back each time that a number changes.
      const problems = new Map(
        results.flatMap((result) => result.problems).map((text) => [text.split('\n')[0]?.replace(/\d+/g, ''), text]),
      )
      for (const problem of [...problems.values()].slice(0, PROBLEMS_SHOWN)) console.log(`✗ ${problem}`)
      const checked = results.flatMap((result) => result.checked)
      const count = (level: string | null) => checked.filter((status) => status.level === level).length
      const levels = ['working', 'degraded', 'stopped'].map((level) => `${count(level)} ${level}`).join(', ')
      const fallbacks = checked.filter(({ isFallback }) => isFallback).length
      console.log(
        `${id} ${variant}: ${problems.size} problems; ${levels}, ${count(null)} without a level (${fallbacks} by the fallback)`,
      )
      if (problems.size > 0) process.exitCode = 1
    }
    if (options.sentences) console.log(sentences.format())
  }
  if (!options.tools)
    console.log(`With seed ${seed}, ${outcomes.filter((passed) => !passed).length} of ${outcomes.length} runs fail.`)
}
