// Changes one setting, or the variant, of each story that ends in a violation. If the answer says that a claim is no longer
// violated, it must agree with `run` on whether that claim is guaranteed, and a run that is offered must violate it.
// With PRINT_ANSWERS=1, it prints those answers.
import { expect, test } from 'vitest'
import { findCounterexample } from '../../src/impact/counterexample.ts'
import { claimsOf } from '../../src/impact/safeguard.ts'
import { describeWhatIf } from '../../src/impact/whatIf.ts'
import type { Pattern } from '../../src/pattern-api/definePattern.ts'
import { stepRun } from '../../src/pattern-api/initialRuns.ts'
import type { Parameter } from '../../src/pattern-api/parameter.ts'
import { appliesToVariant, resolveSettings } from '../../src/pattern-api/settings.ts'
import { loadPattern } from '../../src/patterns/loadPattern.ts'
import { primer, registry } from '../../src/patterns/registry.ts'
import { fullTrace } from '../../src/runs/report/fullTrace.ts'
import { createReport } from '../../src/runs/report/report.ts'
import { setParameter, setVariant, validateEdit } from '../../src/session/edits.ts'
import type { Claim } from '../../src/sim/claim.ts'
import type { ParameterValue, Run } from '../../src/sim/run.ts'
import { US_PER_MS } from '../../src/sim/time.ts'
import { otherValuesOf } from '../status/comparison/unusualRuns.ts'
import { sample } from '../tools/level.ts'

/** Only this many of a pattern's numbers are tried. It lists its own before those of the traffic and the network. */
const NUMBERS = 3
/** The patterns whose offers the sample searches. The search finds a run for the first, and none for the second. */
const SEARCHED = ['leader-follower', 'distributed-snapshot']
const KEPT =
  /“([^”]+)” is no longer violated(?:, though it is not guaranteed (with these settings|under these faults))?/

const patterns = await Promise.all([primer, ...registry].map(({ id }) => loadPattern(id)))
const cases = patterns.flatMap(
  (pattern) =>
    pattern?.walkthroughs?.map((story) => ({ path: `${pattern.card.id}/${story.id}`, pattern, story })) ?? [],
)

const claimsIn = (run: Run, pattern: Pattern) => createReport(run, pattern, fullTrace(run, pattern), '').report.claims

const reportOn = (claim: Claim, run: Run, pattern: Pattern) => claimsIn(run, pattern).find(({ id }) => id === claim.id)

/** A number goes one step up, to three times its value, and to its minimum. Its maximum can take long to simulate. */
function valuesToTry(parameter: Parameter, current: ParameterValue | undefined): ParameterValue[] {
  if (parameter.kind !== 'number') return otherValuesOf(parameter, current)
  const { min, max, step } = parameter
  const values = new Set([min, Number(current) + step, Math.min(max, 3 * Number(current))])
  return [...values].filter((value) => value !== current && value <= max)
}

function listChanges(story: Run, pattern: Pattern): { name: string; run: Run }[] {
  const settings = resolveSettings(pattern, story.variant, story.parameters)
  const variants = pattern.variants
    .filter(({ id }) => id !== story.variant)
    .map(({ id }) => ({ name: `variant=${id}`, edit: setVariant(pattern, id) }))
  const applying = pattern.parameters.filter((parameter) => appliesToVariant(parameter, story.variant))
  const skipped = applying.filter(({ kind }) => kind === 'number').slice(NUMBERS)
  const parameters = applying
    .filter((parameter) => !skipped.includes(parameter))
    .flatMap((parameter) =>
      valuesToTry(parameter, settings[parameter.id]).map((value) => ({
        name: `${parameter.id}=${value}`,
        edit: setParameter(pattern, parameter.id, value),
      })),
    )
  return [...variants, ...parameters].flatMap(({ name, edit }) => {
    const validation = validateEdit(story, edit(story), pattern)
    return 'run' in validation ? { name, run: validation.run } : []
  })
}

/** With every case, the retry storm takes more than half of the usual limit on an idle machine. */
const OPTIONS = { tags: ['long'], timeout: 900_000 }

test.for(cases)('$path agrees with `run` on a claim that is no longer violated', OPTIONS, async (one) => {
  const { path, pattern, story } = one
  const steps = story.steps.map(({ id }, index) => ({ id, original: stepRun(pattern, story, index) }))
  const violating = [...new Map(steps.map((step) => [JSON.stringify(step.original), step])).values()].filter(
    ({ original }) => claimsIn(original, pattern).some(({ verdict }) => verdict === 'violated'),
  )
  const offers: { name: string; run: Run; claim: Claim }[] = []
  for (const { id, original } of sample(violating))
    for (const { name, run: edited } of sample(listChanges(original, pattern), 2)) {
      const { says, until, unguaranteed } = describeWhatIf(original, edited, pattern)
      const run = { ...edited, until }
      const [, title, unmet] = KEPT.exec(says.en) ?? []
      const where = `${id} ${name}: ${says.en}`
      const claim = claimsOf(run, pattern).find((candidate) => candidate.title.en === title)
      expect([claim?.title.en, unguaranteed], where).toEqual([title, unmet && claim?.id])
      if (!claim) continue
      if (process.env.PRINT_ANSWERS) console.log(`${path} ${where}\n  ${says.fr}`)
      const reported = reportOn(claim, run, pattern)
      expect(reported, where).toMatchObject({ verdict: 'held', promised: !unmet })
      expect(says.fr.includes('sans être garantie'), says.fr).toBe(unmet !== undefined)
      if (unmet) {
        const withoutLines = reportOn(claim, { ...run, interventions: [], until: 1 }, pattern)
        expect(withoutLines?.promised, where).toBe(unmet === 'under these faults')
        offers.push({ name: where, run, claim })
      } else expect(reported?.untested, where).toBeUndefined()
    }
  // A search that finds nothing uses up its whole budget.
  for (const { name, run, claim } of sample(offers, SEARCHED.includes(pattern.card.id) ? 1 : 0)) {
    const found = await findCounterexample(run, pattern, claim)
    if (process.env.PRINT_ANSWERS) console.log(`${path} ${name}\n  ${found ? 'Found' : 'Not found'}`)
    if (!found) continue
    expect(found.run, name).toMatchObject({ variant: run.variant, parameters: run.parameters })
    expect(reportOn(claim, found.run, pattern), name).toMatchObject({ verdict: 'violated', at: found.at / US_PER_MS })
  }
})
