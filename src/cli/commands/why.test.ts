// `why`, `run`, `explore` and the library give one explanation of a violation.

import { expect, test } from 'vitest'
import { simulate, type Why, why } from '../../api/index.ts'
import { runCommand } from '../testing.ts'
import { formatImpact } from './whyReport.ts'

const OPTIONS = ['load-balancing', '--set', 'healthChecks=off', '--set', 'requestRate=10', '--until', '8s']
const CRASH = [...OPTIONS, '--do', 'crash s2 at 2s']
const RUN = {
  pattern: 'load-balancing',
  parameters: { healthChecks: false, requestRate: 10 },
  until: '8s',
  interventions: ['crash s2 at 2s'],
}

test('`why --json` prints what the library returns, and a remedy leads to a run in which the claim holds', async () => {
  const { code, out } = await runCommand(['why', ...CRASH, '--json'])
  const report: Why = JSON.parse(out)
  expect(code).toBe(0)
  expect(report).toEqual(await why(RUN))
  expect(report).toMatchObject({
    faultlineWhy: 1,
    violations: [{ claim: 'only-healthy-served', neededFaults: ['crash s2 at 2s'] }],
  })
  const remedy = report.violations[0]?.remedies[0]
  expect(remedy).toMatchObject({ parameters: { healthChecks: true }, guaranteed: true, violates: [] })
  expect(remedy?.link).toContain('compare=healthChecks+on')
  const fixed = await simulate({ ...RUN, parameters: { ...RUN.parameters, ...remedy?.parameters } })
  expect(fixed.report.claims[0]).toEqual({ id: 'only-healthy-served', kind: 'safety', promised: true, verdict: 'held' })
})

test.each(['en', 'fr'] as const)('`why` and `run` print the same sentence in %s', async (language) => {
  const [violation] = (await why(RUN)).violations
  const sentence = violation?.what[language] ?? ''
  expect(sentence).toMatch(/Server 2|serveur 2/i)
  expect((await runCommand(['run', ...CRASH], {}, language)).out).toContain(sentence)
  const { out } = await runCommand(['why', ...CRASH], {}, language)
  for (const text of [sentence, 'crash s2 at 2s', violation?.remedies[0]?.cost[language]]) expect(out).toContain(text)
  expect((await simulate(RUN)).report.claims[0]?.what).toEqual(violation?.what)
})

test('`explore` explains its counterexample as `why` does', { tags: 'long' }, async () => {
  const { out } = await runCommand(['explore', ...OPTIONS, '--claim', 'only-healthy-served', '--json'])
  const { found } = JSON.parse(out)
  const explained = (await why(found.link)).violations.find(({ claim }) => claim === 'only-healthy-served')
  expect(found.explanation).toEqual(explained)
  expect(found.why).toBe(explained?.what.en)
})

test('`why` says so if nothing is violated, and rejects bad input', async () => {
  expect(await runCommand(['why', ...OPTIONS])).toMatchObject({ code: 0, out: expect.stringMatching(/^No claim is/) })
  expect(await runCommand('why')).toMatchObject({ code: 2, err: expect.stringContaining('why leader-election') })
})

test('`why` warns of the same settings as `run`', async () => {
  const options = ['partitioned-log', '--set', 'replicationFactor=1', '--until', '1s']
  const { err } = await runCommand(['why', ...options])
  expect(err).toContain('min.insync.replicas exceeds the number of replicas')
  expect(err).toBe((await runCommand(['run', ...options])).err)
})

const DEAD_CLUSTER = ['s1', 's2', 's3'].map((node) => `crash ${node} at 2s`)
const DEAD_OPTIONS = ['consensus', '--until', '6s', ...DEAD_CLUSTER.flatMap((line) => ['--do', line])]

test('the impact is null without faults, and otherwise links to a run that shows its next step', async () => {
  expect((await why({ pattern: 'consensus', until: '1s' })).impact).toBeNull()
  const { impact, violations } = await why({ pattern: 'consensus', until: '6s', interventions: DEAD_CLUSTER })
  expect(violations).toEqual([])
  expect(impact).toMatchObject({ kind: 'down', next: { kind: 'repair' } })
  expect(impact?.says.en).toMatch(
    /^Only 2 of 5 servers .+ no request succeeded.+ Without the faults, .+ If you restart s1, /,
  )
  expect(impact?.status).toMatchObject({ level: 'stopped', says: { en: expect.stringContaining('Only 2 of 5') } })
  expect(impact?.latest).toBeNull()
  const repaired = (await why(impact?.next?.link ?? '')).impact
  expect(repaired).toMatchObject({ kind: 'interrupted', status: { level: 'working' } })
  expect(repaired?.says.en).toContain('Service was interrupted, and is back.')
  expect(repaired?.latest?.says.en).toBe(`s1 restarts. ${repaired?.status.says.en}`)
  expect(repaired?.changes.map(({ level }) => level)).toEqual(['stopped', 'degraded', 'working'])
  expect(repaired?.changes.slice(0, 2).map(({ at }) => at)).toEqual([2000, 6001])
})

test.each([
  ['en', /Impact of the faults · Down\n(.*\n)? {4}2\.000\u202fs {2}Stopped\. Only 2 of 5 servers/],
  ['fr', /Impact des pannes · Hors service\n(.*\n)? {4}2,000\u202fs {2}À l’arrêt\. Seuls 2 serveurs sur 5/],
] as const)('`run` and `why` say in %s that a system is down, and still exit with 0', async (language, text) => {
  for (const command of ['run', 'why'])
    expect(await runCommand([command, ...DEAD_OPTIONS], {}, language)).toMatchObject({
      code: 0,
      out: expect.stringMatching(text),
    })
})

test('the heading of `why` does not call a fault harmless because requests fare as usual', async () => {
  const command = ['why', 'retry', '--until', '4s', '--do', 'delay +1ms on * from 1s']
  expect((await runCommand(command)).out).toMatch(/^Impact of the faults\n/)
  expect(JSON.parse((await runCommand([...command, '--json'])).out).impact.kind).toBe('unnoticed')
})

test('`why` gives the status of a run that a setting has stopped, and of no healthy one', async () => {
  const command = ['why', 'two-phase-commit', '--until', '12s']
  expect((await runCommand([...command, '--set', 'voteTimeout=1'])).out).toMatch(
    /^At the end {2}Stopped\. A vote takes/,
  )
  expect((await runCommand(command)).out).toMatch(/^No claim is violated/)
})

test.each([
  ['traffic x0.5 from 2s', 'unnoticed'],
  ['crash client at 2s', 'some-failed'],
])('after “%s”, the requests that are not sent give the kind %s', async (line, kind) => {
  expect((await why({ pattern: 'circuit-breaker', until: '6s', interventions: [line] })).impact?.kind).toBe(kind)
})

test('a cut that ends before any message comes its way has touched nothing', async () => {
  const interventions = ['cut breaker--service from 1s to 2s']
  const { impact } = await why({
    pattern: 'circuit-breaker',
    parameters: { requestRate: 0 },
    until: '4s',
    interventions,
  })
  expect(impact?.kind).toBe('untouched')
})

test('`why` prints ten consequences at most, in order among the changes of level', async () => {
  const { impact } = await why(RUN)
  const consequences = Array.from({ length: 12 }, (_, index) => {
    return { at: 1000 * (index + 1), says: { en: `Event ${index + 1}.`, fr: '' } }
  })
  const lines = impact ? formatImpact(impact, 'en', consequences).slice(1, 13) : []
  expect(lines.map((line) => /Event \d+|Degraded|…/.exec(line)?.[0]).join()).toBe(
    'Event 1,Event 2,Degraded,Event 3,Event 4,Event 5,Event 6,Event 7,Event 8,Event 9,…,Event 12',
  )
})
