// Checks that each suggestion of a situation can be carried out, and that its run shows what the answer says.
import { expect, test } from 'vitest'
import type { Pattern } from '../../src/pattern-api/definePattern.ts'
import { isFaultIn } from '../../src/pattern-api/faultActions.ts'
import { situationRun } from '../../src/pattern-api/initialRuns.ts'
import type { ShowMeChecks } from '../../src/pattern-api/lessonChecks.ts'
import { checkRun } from '../../src/runs/reading/checkRun.ts'
import { answerRunsOf, showMeRun } from '../../src/runs/scripts/showMeRun.ts'
import { instantAt } from '../../src/runs/walkthroughs/evaluateStep.ts'
import { simulateAndRecord } from '../../src/runs/walkthroughs/rehearsal.ts'
import { startTime } from '../../src/sim/intervention.ts'
import { parseScript } from '../../src/sim/interventions/syntax/parse.ts'
import type { Run } from '../../src/sim/run.ts'
import { US_PER_MS } from '../../src/sim/time.ts'

const checkFiles = import.meta.glob<{ readonly showMeChecks?: ShowMeChecks }>(
  '../../src/{patterns,templates}/*/content/lessonChecks.ts',
)

/** The answer must fit on two lines of the conclusion. */
const MAX_CHARACTERS = { en: 150, fr: 180 }

export function testShowMe(pattern: Pattern): void {
  const [, loadChecks] = Object.entries(checkFiles).find(([path]) => path.includes(`/${pattern.card.id}/`)) ?? []
  for (const situation of pattern.situations) {
    const { id, showMe, atMs = 0 } = situation
    if (!showMe) continue
    if (showMe.standsAlone)
      test(`${id}: a suggestion that stands alone brings its own faults`, () => {
        const alone = showMeRun(pattern, { ...situation, interventions: [] }, showMe)
        expect(checkRun(alone, pattern)).toEqual([])
        expect(alone.interventions.some((line) => isFaultIn(pattern, line))).toBe(true)
      })
    test(`${id}: the run of “Show me” shows what its answer says`, async () => {
      const { answer, answeredAtMs, fromMs = atMs, interventions = [] } = showMe
      const run = showMeRun(pattern, situation, showMe)
      expect(checkRun(run, pattern).map(({ why }) => why.en)).toEqual([])
      for (const line of parseScript(interventions.join('\n')).interventions) {
        expect(startTime(line), 'Playback must start before the change.').toBeGreaterThanOrEqual(fromMs * US_PER_MS)
        expect(startTime(line), 'The answer must follow the change.').toBeLessThan(answeredAtMs * US_PER_MS)
      }
      expect(answer.en.length).toBeLessThanOrEqual(MAX_CHARACTERS.en)
      expect(answer.fr.length).toBeLessThanOrEqual(MAX_CHARACTERS.fr)

      const until = answeredAtMs * US_PER_MS
      const endOf = (played: Run) => instantAt(simulateAndRecord({ ...played, until }, pattern), until)
      const unedited = endOf(situationRun(pattern, situation))
      const checks = (await loadChecks?.())?.showMeChecks?.[id] ?? []
      expect(checks, 'Add this situation to `showMeChecks`, in content/lessonChecks.ts.').not.toEqual([])
      for (const { says } of checks) expect(answer.en).toContain(says)
      for (const end of answerRunsOf(pattern, situation, showMe).map(endOf))
        for (const { says, holds } of checks)
          expect(holds(end, unedited), `No run shows “${says}”. Metrics: ${JSON.stringify(end.metrics)}`).toBe(true)
    })
  }
}
