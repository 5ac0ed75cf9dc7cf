// What a student reads after breaking the patterns whose requests take several routes.
import { expect, test } from 'vitest'
import { createObserver } from '../../../src/impact/observer.ts'
import type { Pattern } from '../../../src/pattern-api/definePattern.ts'
import { defaultRun, situationRun } from '../../../src/pattern-api/initialRuns.ts'
import { loadPattern } from '../../../src/patterns/loadPattern.ts'
import type { Run } from '../../../src/sim/run.ts'
import { US_PER_MS } from '../../../src/sim/time.ts'
import { healthyRun, parseLines } from '../../recovery/repairedRuns.ts'

function statusAt(pattern: Pattern, run: Run, until: number): string {
  const status = createObserver(run, pattern)(run, until).history.statusAt(until)
  return `${status?.kind ?? status?.level}: ${status?.says.en}`
}

/** By default, with the settings of “Your turn”. */
async function statusAfter(id: string, variant: string, lines: readonly string[], ms = 10_000, runOf = healthyRun) {
  const pattern = (await loadPattern(id)) as Pattern
  return statusAt(pattern, { ...runOf(pattern, variant), interventions: parseLines(lines) }, ms * US_PER_MS)
}

test('scatter-gather counts the failures of a client that is 2 s late', async () => {
  const lines = ['delay +2s on client->* from 3s']
  expect(await statusAfter('scatter-gather', 'all', lines)).toMatch(/2\ss late\. The last \d+ requests failed\.$/)
  expect(await statusAfter('scatter-gather', 'all', lines, 17_000)).toMatch(/^stopped/)
})

test('scatter-gather does not wait for a slow leaf if it has enough parts', async () => {
  expect(await statusAfter('scatter-gather', 'quorum', ['delay +400ms on w1->* from 3s'])).toMatch(
    /^working: Leaf 1 .* needs only the first 4 of 5 parts/,
  )
})

test('api-gateway does not say that two services answer while half of the messages are lost', async () => {
  const lines = ['drop 50% on * from 3.6s', 'partition users | client,bot,gateway,products,orders at 5.7s']
  expect(await statusAfter('api-gateway', 'gateway', lines, 7600, defaultRun)).toMatch(
    /Accounts service is cut off, and all links lose messages\. .*(failed|overdue)\./,
  )
})

test('backend-for-frontend says that a slow IoT BFF fails every IoT request', async () => {
  expect(await statusAfter('backend-for-frontend', 'bff', ['delay +400ms on bffIot->* from 3s'])).toMatch(
    /IoT BFF sends everything 400\sms late\. The last \d+ IoT requests failed\.$/,
  )
})

test('monolith-to-microservices counts the replicas that are down, beside another crash', async () => {
  const lines = ['crash p1 at 3s', 'crash p2 at 3s', 'crash users at 4s']
  expect(await statusAfter('monolith-to-microservices', 'copies', lines)).toMatch(
    /^stopped: The user service is down, and 2 of 5 replicas are down/,
  )
})

test('cqrs gives the lag behind a slow projector', async () => {
  expect(await statusAfter('cqrs', 'both', ['delay +2s on projector->* from 3s'])).toMatch(
    /^behind: The projector .* is \d+ changes behind\.$/,
  )
})

test.each([
  ['cqrs', 'missed-for-good', 'has skipped 2 events'],
  ['cqrs', 'counted-twice', 'has counted 2 events twice'],
  ['cqrs', 'two-at-once', 'stored without seeing the one before'],
  ['monolith-to-microservices', 'routed-at-random', 'left out an order'],
  ['bloom-filter', 'removed-by-its-bits', 'wrongly rules out'],
  ['idempotence', 'added-twice', 'duplicate deposit'],
])('%s names the damage at the end of “%s”', async (id, situationId, damage) => {
  const pattern = (await loadPattern(id)) as Pattern
  const situation = pattern.situations.find((other) => other.id === situationId)
  const run = situationRun(pattern, situation as NonNullable<typeof situation>)
  expect(statusAt(pattern, run, run.until)).toMatch(new RegExp(`^some-failed: .*${damage}`))
})

test('database-per-service still names an unpaid order once its database is back', async () => {
  const lines = ['crash paymentsDb at 2s', 'ask orders buy at 3s', 'restart paymentsDb at 6s']
  expect(await statusAfter('database-per-service', 'perService', lines)).toMatch(/^some-failed: 1 order is unpaid\./)
})

test('api-composition names a change of name that was lost', async () => {
  const lines = ['cut customer--order from 2s to 4s', 'do customer rename at 3s']
  expect(await statusAfter('api-composition', 'parallel', lines)).toMatch(
    /^some-failed: .*missed the customer’s new name/,
  )
})
