// The lead line, from the second action on.
import { expect, test } from 'vitest'
import type { Pattern } from '../../pattern-api/definePattern.ts'
import { simulateSpec } from '../../pattern-parts/testing/simulate.ts'
import { loadPattern } from '../../patterns/loadPattern.ts'
import { US_PER_S } from '../../sim/time.ts'
import { createComparer } from '../comparer.ts'
import { type Impact, impactAt } from '../impact.ts'

/** Returns the impact at a time in seconds. `lines` are separated by semicolons. */
async function watch(
  id: string,
  lines: string,
  variant?: string,
  parameters = {},
): Promise<(seconds: number) => Impact> {
  const pattern = (await loadPattern(id)) as Pattern
  const spec = { interventions: lines.split('; '), untilMs: 0, parameters, ...(variant && { variant }) }
  const run = { ...simulateSpec(pattern, spec).run, until: 20 * US_PER_S }
  const comparer = createComparer(run, pattern)
  return (seconds) => impactAt(comparer, run, seconds * US_PER_S) as Impact
}

test('each action on a cluster gets its own answer', async () => {
  const at = await watch(
    'consensus',
    'crash s2 at 1s; crash s3 at 2s; crash s4 at 4s; crash s5 at 7s; restart s4 at 9s; restart s5 at 9.4s',
  )
  expect(at(1.9).latest).toBeNull()
  expect(at(3.9).latest?.says.en).toMatch(/^Crash s3: all \d+ requests since then have succeeded\.$/)
  expect(at(6.9).latest?.says.en).toBe('Crash s4: the service is now down.')
  expect(at(8.9).latest?.says).toEqual({
    en: 'Crash s5: the service is still down.',
    fr: 'Crash de s5\u202f: le service reste indisponible.',
  })
  const { latest, present, kind, what, summary, why } = at(13)
  expect([kind, present]).toEqual(['interrupted', 'back'])
  expect(latest?.says.en).toMatch(/^Restart s4 and s5: service is back after .+, although s2 and s3 are still down\.$/)
  expect(latest?.says.fr).toMatch(/: le service a repris après .+, alors que s2 et s3 sont toujours en panne\.$/)
  expect([what?.en.includes('is back'), summary.en.includes('is back')]).toEqual([false, true])
  expect(why?.en).toMatch(/^During the outage, only \d of 5 servers w/)
})

test('a partial repair names the remaining fault, and after a full one an early delay stops counting', async () => {
  const lines = 'crash p2 at 1.696s; crash coordinator at 3.43s; restart coordinator at 5.264s; restart p2 at 7.331s'
  const parameters = {
    requestRate: 1,
    latency: 120,
    jitter: 0,
    voteTimeout: 800,
    lockTimeout: 500,
    decisionTimeout: 1000,
    ackTimeout: 800,
    clientTimeout: 2000,
  }
  const at = await watch('two-phase-commit', lines, 'presumed-nothing', parameters)
  expect(at(6.8).latest?.says.en).toMatch(/^Restart the coordinator: .+ has failed .+; Bank B is still down\.$/)
  expect(at(18).latest?.says.en).toBe('Restart Bank B: all 11 requests since then have succeeded, 1 of them slowly.')
  expect([at(10).present, at(18).present]).toEqual(['slower', 'back'])
})

test('a repair during an outage that was too young to be classified says “still”', async () => {
  const at = await watch('retry', 'pause client from 1s to 1.7s; crash service at 1.1s')
  expect(at(6).latest?.says.en).toBe('Resume the client: the system is still down.')
})

test('work that is behind is named once, and has caught up only when it is gone', async () => {
  const at = await watch('transactional-outbox', 'slow service x2 from 1s; crash broker at 2s; restart broker at 5s')
  const behind = at(4.9)
  expect(behind.latest?.says.en).toMatch(/^Crash the broker: \d+ .*events/)
  expect([behind.present, behind.what?.en.includes('events')]).toEqual(['behind', false])
  expect(at(10).latest?.says.en).toMatch(/^Restart the broker: the system caught up after /)
})

test('without requests to count, the lead gives the state', async () => {
  const at = await watch('paxos', 'crash a1 at 1s; pause a2 from 2s to 6s; restart a1 at 4s')
  expect(at(5.9).latest?.says.en).toBe('Restart Acceptor 1: Acceptor 2 is still paused.')
  expect(at(8).latest?.says.en).toBe('Resume Acceptor 2: no fault is left.')
})

test('the requests that a crashed client could not send are counted, and marked on the bar', async () => {
  const { summary, failedAt } = (await watch('async-messaging', 'crash shop at 3s; restart shop at 6s', 'synchronous'))(
    12,
  )
  expect(summary.en).toMatch(/1 failed in all and 6 could not be sent, but service is back\.$/)
  expect(failedAt).toHaveLength(7)
})

test('a fault that held messages has touched something', async () => {
  const { kind } = (await watch('leader-election', 'pause n3 from 1s to 6s', 'ring'))(10)
  expect(kind).toBe('unnoticed')
})

test('the same change to several nodes is named once', async () => {
  const errors = ['c1', 'c2', 'c3'].map((worker) => `fail 100% at ${worker} from 1s to 2s`)
  const { latest } = (await watch('message-queue', errors.join('; ')))(4)
  expect(latest?.says.en).toMatch(/^End the errors of Worker 1, Worker 2 and Worker 3: /)
  expect(latest?.says.fr).toMatch(/^Retour à la normale du worker 1, du worker 2 et du worker 3/)
})

test('a total outage is seen, although every request before it was already late', async () => {
  const at = await watch('api-composition', 'pause delivery from 1s; crash composer at 5s', 'parallel')
  expect(at(8)).toMatchObject({
    present: 'down',
    latest: { says: { en: 'Crash the composer: the system is now down.' } },
  })
})

test('a backlog that was there before does not pass for the effect of a new fault', async () => {
  const at = await watch('transactional-outbox', 'crash broker at 1s; slow consumer x2 from 5s')
  expect(at(8).latest?.says.en).toMatch(/: the system is still behind \(\d+ .*events/)
})
