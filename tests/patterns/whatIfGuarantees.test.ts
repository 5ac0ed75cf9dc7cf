// Changes one setting, or the variant, of each story that ends in a violation. If the answer says that a claim is no longer
// violated, it must agree with `run` on whether that claim is guaranteed. With PRINT_ANSWERS=1, it prints those answers.
import { expect, test } from 'vitest'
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
import type { ParameterValue, Run } from '../../src/sim/run.ts'
import { otherValuesOf } from '../status/comparison/unusualRuns.ts'
import { sample } from '../tools/level.ts'

/** Only this many of a pattern's numbers are tried. It lists its own before those of the traffic and the network. */
const NUMBERS = 3
const KEPT = /“([^”]+)” is no longer violated(, though it is not guaranteed in this run)?/

const patterns = await Promise.all([primer, ...registry].map(({ id }) => loadPattern(id)))
const cases = patterns.flatMap(
  (pattern) =>
    pattern?.walkthroughs?.map((story) => ({ path: `${pattern.card.id}/${story.id}`, pattern, story })) ?? [],
)

const claimsIn = (run: Run, pattern: Pattern) => createReport(run, pattern, fullTrace(run, pattern), '').report.claims

/** A number goes one step up, and to its minimum. Its maximum can take long to simulate. */
function valuesToTry(parameter: Parameter, current: ParameterValue | undefined): ParameterValue[] {
  if (parameter.kind !== 'number') return otherValuesOf(parameter, current)
  const { min, max, step } = parameter
  const values = new Set([min, Number(current) + step])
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

test.for(cases)('$path calls a claim not guaranteed when `run` does', { tags: ['long'] }, (one) => {
  const { path, pattern, story } = one
  const steps = story.steps.map(({ id }, index) => ({ id, original: stepRun(pattern, story, index) }))
  const violating = [...new Map(steps.map((step) => [JSON.stringify(step.original), step])).values()].filter(
    ({ original }) => claimsIn(original, pattern).some(({ verdict }) => verdict === 'violated'),
  )
  for (const { id, original } of sample(violating))
    for (const { name, run } of sample(listChanges(original, pattern), 3)) {
      const { says, until } = describeWhatIf(original, run, pattern)
      const [, title, qualification] = KEPT.exec(says.en) ?? []
      if (!title) continue
      if (process.env.PRINT_ANSWERS) console.log(`${path} ${id} ${name}\n  ${says.en}\n  ${says.fr}`)
      const named = pattern.claims.filter((claim) => claim.title.en === title).map((claim) => claim.id)
      const reported = claimsIn({ ...run, until }, pattern).find((claim) => named.includes(claim.id))
      expect(reported, `${name}: ${says.en}`).toMatchObject({ verdict: 'held', promised: !qualification })
      expect(says.fr.includes('sans être garantie'), `${name}: ${says.fr}`).toBe(!reported?.promised)
    }
})
