// Checks that every claim holds in random runs within its assumptions. Counterexamples are tested with the situations.
// For more runs, use `npm run -s sim -- check --runs 200`.
import { expect, test } from 'vitest'
import { formatRunCommand } from '../../src/cli/formatRunCommand.ts'
import type { Pattern } from '../../src/pattern-api/definePattern.ts'
import { registry } from '../../src/patterns/registry.ts'
import { subjectOf } from '../../src/runs/judging/subject.ts'
import { claimAppliesTo } from '../../src/sim/assumptions.ts'
import { randomRun } from '../../src/sim/check/randomRun.ts'
import { isInconclusive, runTrial } from '../../src/sim/check/runTrial.ts'
import { planTrials, type Trial } from '../../src/sim/check/trials.ts'
import { sampleSize } from '../tools/level.ts'

const RUNS = 8
const SEED = 1
const MAX_EXTRA_RUNS = 30
/**
 * The number of trace events to simulate per pattern. An expensive pattern gets fewer than RUNS runs per claim, but
 * always at least one. This keeps this test suite short as the catalogue grows.
 */
const EVENT_BUDGET = sampleSize(20_000, 200_000)

const patterns = await Promise.all(registry.map(async ({ load }) => (await load()).default))

test.each(patterns.map((pattern) => [pattern.card.id, pattern] as const))(
  'the claims of %s hold within their assumptions',
  (_, pattern) => {
    const subject = subjectOf(pattern)
    // Holds the key "<variant> <claim>" once a trial has confirmed that claim in that variant.
    const confirmedKeys = new Set<string>()
    const problems: string[] = []
    let events = 0
    const isConfirmed = (claim: string) => [...confirmedKeys].some((key) => key.endsWith(` ${claim}`))
    for (const trial of withExtraTrials(pattern, isConfirmed)) {
      const keys = trial.claims.map((claim) => `${trial.run.variant} ${claim}`)
      if (events > EVENT_BUDGET && keys.every((key) => confirmedKeys.has(key))) continue
      const outcome = runTrial(subject, trial)
      events += outcome.events
      const command = formatRunCommand({ ...trial.run, until: outcome.until })
      for (const claim of trial.claims) {
        const finding = outcome.findings.find((candidate) => candidate.claim === claim)
        if (!finding) confirmedKeys.add(`${trial.run.variant} ${claim}`)
        else if (finding.why === 'undecided' || !isInconclusive(finding))
          problems.push(`${claim} ${finding.why}: ${command}`)
      }
      for (const { metric, value, expected } of outcome.metricProblems)
        problems.push(`${metric} = ${value}, expected ${expected}: ${command}`)
    }
    expect(problems).toEqual([])
    const confirmedClaims = new Set([...confirmedKeys].map((key) => key.slice(key.indexOf(' ') + 1)))
    expect([...confirmedClaims].sort()).toEqual(pattern.claims.map(({ id }) => id).sort())
  },
)

/** Yields the regular trials, then extra ones for each claim that needs a rare event and has not been exercised yet. */
function* withExtraTrials(pattern: Pattern, isConfirmed: (claim: string) => boolean): Generator<Trial> {
  yield* interleaveTrials(pattern)
  for (const claim of pattern.claims) {
    const variants = pattern.variants.map(({ id }) => id).filter((id) => claimAppliesTo(claim, id))
    for (let index = 0; index < MAX_EXTRA_RUNS && !isConfirmed(claim.id); index++) {
      const subject = subjectOf(pattern)
      const variant = variants[index % variants.length] as string
      const run =
        subject.drawTargeted?.(variant, claim, SEED + index) ?? randomRun(subject, variant, [claim], SEED + index)
      if (run) yield { run, claims: [claim.id] }
    }
  }
}

/** Returns the first trial of each variant, then the second of each, and so on. */
function interleaveTrials(pattern: Pattern): Trial[] {
  const trials = pattern.variants.map(({ id }) => planTrials(subjectOf(pattern), id, RUNS, SEED))
  const maxLength = Math.max(...trials.map(({ length }) => length))
  return Array.from({ length: maxLength }, (_, index) =>
    trials.flatMap((variantTrials) => variantTrials[index] ?? []),
  ).flat()
}
