// The test of the statuses, as part of each pattern's tests. `npm run statuses` does the same with more runs.
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { createObserver } from '../../src/impact/observer.ts'
import type { Pattern } from '../../src/pattern-api/definePattern.ts'
import { defaultRun, situationRun } from '../../src/pattern-api/initialRuns.ts'
import { inTurn } from '../../src/pattern-api/requestButton.ts'
import { US_PER_MS, US_PER_S } from '../../src/sim/time.ts'
import { loadRecovery } from '../recovery/recovery.ts'
import { healthyRun } from '../recovery/repairedRuns.ts'
import { sample } from '../tools/level.ts'
import { shareWithoutLevel } from './checkHistory.ts'
import { checkTrial, checkWording } from './checkStatuses.ts'
import { checkToolUse, listToolTrials } from './checkTools.ts'
import { loadLevelCheck } from './levelCheck.ts'
import { drawTrial } from './randomRuns.ts'
import { createSentenceList } from './sentenceList.ts'

const INDEXES = Array.from({ length: 24 }, (_, index) => index)
/** The runs of a pattern that give its share of samples without a level. */
const SHARE_RUNS = 12
const TOOL_SAMPLE = 4
const HEALTHY_US = 15 * US_PER_S

export function testStatuses(pattern: Pattern): void {
  const { id } = pattern.card
  const variants = pattern.variants.map((variant, turn) => [variant.id, sample(INDEXES, 2, turn)] as const)
  const drawTrials = async (variant: string, indexes: readonly number[], streamName = id) => {
    const { settings = [] } = await loadRecovery(id)
    return indexes.map((index) => drawTrial(pattern, settings, variant, 1, index, { streamName }))
  }

  test.each(variants)('%s is working without faults, once it has started', { tags: 'long' }, async (variant) => {
    const startUs = ((await loadLevelCheck(id)).startMs ?? 2000) * US_PER_MS
    const isYourTurn = pattern.situations.some((situation) => situation.yourTurn && situation.variant === variant)
    for (const run of [defaultRun(pattern, variant), ...(isYourTurn ? [healthyRun(pattern, variant)] : [])]) {
      const { changes } = checkWording(pattern, { ...run, until: startUs + HEALTHY_US }).history
      const since = changes.slice(changes.findLastIndex(({ t }) => t <= startUs))
      expect(since.filter(({ level }) => level !== 'working').slice(0, 3)).toEqual([])
    }
  })

  test.each(variants)('the levels of %s hold when the run plays on', { tags: 'long' }, async (variant, indexes) => {
    const check = await loadLevelCheck(id)
    const trials = await drawTrials(variant, indexes, check.streamName)
    expect(trials.flatMap((trial) => checkTrial(pattern, check, trial).problems)).toEqual([])
  })

  test('no situation hides lost work or flaps', { tags: 'long' }, async () => {
    const check = await loadLevelCheck(id)
    const situations = check.lossClaims ? pattern.situations : sample(pattern.situations)
    const problems = situations.flatMap((one) => checkWording(pattern, situationRun(pattern, one), check).problems)
    expect(problems).toEqual([])
  })

  // A missing level is never contradicted, so it could silence any failure of the test above.
  test('the share of the statuses without a level is as pinned', { tags: 'long' }, async () => {
    const trials = await Promise.all(
      INDEXES.slice(0, SHARE_RUNS).map((index) => drawTrials(inTurn(variants, index)[0], [index], 'share')),
    )
    const shares = trials
      .flat()
      .map(({ run }) => shareWithoutLevel(createObserver(run, pattern)(run, run.until).history))
    const percent = (100 * shares.reduce((sum, share) => sum + share)) / shares.length
    await expect(`${percent.toFixed(1)}%\n`).toMatchFileSnapshot(`${import.meta.dirname}/withoutLevel/${id}.txt`)
  })

  const unfeltPin = `${import.meta.dirname}/unfelt/${id}.md`
  async function describeUnfelt(trials: ReturnType<typeof listToolTrials>): Promise<string[]> {
    const check = await loadLevelCheck(id)
    const results = trials.map((trial) => checkToolUse(pattern, check, trial))
    expect(results.flatMap(({ problems }) => problems)).toEqual([])
    return results.filter(({ isFelt }) => !isFelt).map(({ text }) => text)
  }

  test('a tool that is not felt gets its reason, in a sample', { tags: 'long' }, async () => {
    const trials = listToolTrials(pattern)
    const { streamName = id } = await loadLevelCheck(id)
    const everyNth = trials.filter(
      (_, index) => (index + streamName.length) % Math.ceil(trials.length / TOOL_SAMPLE) === 0,
    )
    for (const text of await describeUnfelt(everyNth)) expect(readFileSync(unfeltPin, 'utf8')).toContain(text)
  })

  test('every tool that is not felt gets its reason, as pinned', { tags: ['long', 'exhaustive'] }, async () => {
    await expect((await describeUnfelt(listToolTrials(pattern))).join('')).toMatchFileSnapshot(unfeltPin)
  })

  test('the sentences of the statuses are as pinned', { tags: ['long', 'exhaustive'] }, async () => {
    const runs = pattern.situations.map((situation) => situationRun(pattern, situation))
    // These runs do not depend on the pattern's id, so a copy of the starter keeps its pin.
    for (const [variant] of variants)
      runs.push(...(await drawTrials(variant, INDEXES, 'sentences')).map(({ run }) => run))
    const sentences = createSentenceList()
    for (const run of runs) {
      const { history, problems } = checkWording(pattern, run)
      expect(problems).toEqual([])
      sentences.add(history)
    }
    await expect(sentences.format()).toMatchFileSnapshot(`${import.meta.dirname}/sentences/${id}.md`)
  })
}
