// Checks that “Show what breaks” has an answer for each safeguard, and that this answer really shows harm.
import { expect, test } from 'vitest'
import type { Pattern, Situation } from '../../src/pattern-api/definePattern.ts'
import { defaultRun } from '../../src/pattern-api/initialRuns.ts'
import type { Parameter } from '../../src/pattern-api/parameter.ts'
import { findHarm, findHarmTime, safeValueOf } from '../../src/pattern-api/safeguards.ts'
import { appliesToVariant } from '../../src/pattern-api/settings.ts'
import { type RunResult, simulateSpec } from '../../src/pattern-parts/testing/simulate.ts'
import { runAttempt } from '../../src/search/attempt.ts'
import { search } from '../../src/search/search.ts'
import { withoutFaults } from '../../src/search/target.ts'
import { startTime } from '../../src/sim/intervention.ts'
import { printIntervention } from '../../src/sim/interventions/syntax/print.ts'
import type { ParameterValue } from '../../src/sim/run.ts'
import { US_PER_MS } from '../../src/sim/time.ts'

/** The smallest budget that the page offers. */
const SEARCH_BUDGET = 100

type Measure = (result: RunResult) => number

const metric =
  (name: string): Measure =>
  ({ metrics }) =>
    Number(metrics[name])

const messagesTo =
  (node: string): Measure =>
  ({ trace }) =>
    trace.filter((event) => event.type === 'message.delivered' && event.to === node).length

const staleReads =
  (value: unknown): Measure =>
  ({ trace }) =>
    trace.filter((event) => event.type === 'operation.completed' && event.value === value).length

/** The harms that violate no claim, by pattern and safeguard. More is worse. */
const MEASURES: Readonly<Record<string, Measure>> = {
  'async-messaging retry': metric('lost'),
  'backend-for-frontend mayMiss': metric('failed'),
  'consensus checkQuorum': metric('leaders'),
  'consensus preVote': metric('leaders'),
  'cqrs keepOldPage': metric('missedOwn'),
  'cqrs seeOwnOrders': metric('missedOwn'),
  'distributed-cache events': metric('shownOld'),
  'distributed-cache keepOnError': metric('failed'),
  'leader-election checkQuorum': metric('leaders'),
  'leader-election preVote': metric('elections'),
  'leader-follower rewind': staleReads(9),
  'monolith-to-microservices muteCopy': metric('emails'),
  'multi-leader ownRows': metric('savedAndForgotten'),
  'partitioned-log commit': (result) => -metric('recordsProcessed')(result),
  'partitioned-log enableIdempotence': metric('recordsProcessed'),
  'partitioned-log idempotentConsumer': metric('duplicateRows'),
  'primer detectFailures': metric('failedPercent'),
  'publish-subscribe durable': metric('missing'),
  'quorum-store hintedHandoff': metric('readRepairs'),
  'sidecar breaker': messagesTo('service'),
  'sidecar mutualTls': messagesTo('service'),
}

/** Choices that are at least as safe as the default. */
const HARMLESS = ['consensus reads=majority', 'publish-subscribe durable=all', 'quorum-store readRepair=blocking']

export function testHarms(pattern: Pattern): void {
  const safeguards = pattern.parameters.filter(({ safeguard }) => safeguard)
  for (const situation of pattern.situations)
    for (const id of situation.demonstrates ?? [])
      test(`${situation.id} goes better with the safeguard ${id}`, { tags: 'long' }, () => {
        const safeguard = safeguards.find((candidate) => candidate.id === id)
        expect(safeguard, '`demonstrates` lists the ids of safeguards.').toBeDefined()
        if (safeguard) expectHarm(pattern, situation, safeguard)
      })

  for (const safeguard of safeguards)
    for (const { id: variant } of pattern.variants.filter(({ id }) => appliesToVariant(safeguard, id)))
      for (const value of unsafeValuesOf(safeguard, pattern)) {
        const run = { ...defaultRun(pattern, variant), parameters: { [safeguard.id]: value } }
        test(`${variant}: the lab can show what breaks with ${safeguard.id}=${value}`, { tags: 'long' }, async () => {
          const harm = findHarm(safeguard, run, pattern)
          expect(harm, 'Name this safeguard in the `demonstrates` of a situation that shows its harm.').toBeDefined()
          if (!harm || 'situation' in harm) return
          const target = { run: withoutFaults(run, pattern, harm.claim), claim: harm.claim.id, allFaults: false }
          const found = await search(target, { budget: SEARCH_BUDGET, simulate: runAttempt, skipsShrinking: true })
          expect(found.counterexample, `The search finds no violation of ${harm.claim.id}.`).toBeTruthy()
        })
      }
}

function unsafeValuesOf(safeguard: Parameter, pattern: Pattern): ParameterValue[] {
  const values = safeguard.kind === 'choice' ? safeguard.choices.map(({ value }) => value) : [true, false]
  return (safeguard.kind === 'number' ? [safeguard.min] : values).filter(
    (value) => value !== safeValueOf(safeguard) && !HARMLESS.includes(`${pattern.card.id} ${safeguard.id}=${value}`),
  )
}

function expectHarm(pattern: Pattern, situation: Situation, safeguard: Parameter): void {
  const { id } = safeguard
  // “Show what breaks” stops there.
  const whole = simulateSpec(pattern, situation)
  const violations = whole.trace.filter(({ type }) => type === 'claim.violated')
  const untilMs = Math.ceil(findHarmTime(situation, violations) / US_PER_MS)
  const interventions = whole.run.interventions.filter((line) => startTime(line) <= untilMs * US_PER_MS)
  const shown = { ...situation, untilMs, interventions: interventions.map(printIntervention) }
  const exposed = simulateSpec(pattern, shown)
  const guarded = simulateSpec(pattern, { ...shown, parameters: { ...shown.parameters, [id]: safeValueOf(safeguard) } })
  const measure = MEASURES[`${pattern.card.id} ${id}`]
  if (measure) return expect(measure(exposed)).toBeGreaterThan(measure(guarded))
  const saved = pattern.claims.filter(
    (claim) => exposed.verdicts[claim.id] === 'violated' && guarded.verdicts[claim.id] !== 'violated',
  )
  expect(saved.length, `It saves no claim. Add a measure to ${import.meta.filename}.`).toBeGreaterThan(0)
}
