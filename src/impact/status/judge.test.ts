// The judge, with rules that are made for each test.
import { describe, expect, test } from 'vitest'
import type { Pattern } from '../../pattern-api/definePattern.ts'
import { counting, say } from '../../pattern-api/say.ts'
import type { Ruling, StatusRules } from '../../pattern-api/status.ts'
import { absorbing } from '../../pattern-parts/status/absorbed.ts'
import { findStrain, STRAINS } from '../../pattern-parts/status/strain.ts'
import { simulateSpec, situationSpec } from '../../pattern-parts/testing/simulate.ts'
import { loadPattern } from '../../patterns/loadPattern.ts'
import type { Settings } from '../../sim/run.ts'
import { US_PER_S } from '../../sim/time.ts'
import { createObserver } from '../observer.ts'

const retry = (await loadPattern('retry')) as Pattern
const STEADY = { requestRate: 2, arrivals: 'regular', jitter: 0, latency: 50, serviceTime: 100, maxAttempts: 1 }
const inBoth = (text: string) => ({ en: text, fr: text })
const FINE = say('working', 'All is well.', 'Tout va bien.')

function judgeRun(rules: StatusRules, interventions: readonly string[], changes: Settings = {}) {
  const pattern = { ...retry, impact: () => rules, warnings: () => [] }
  const spec = simulateSpec(pattern, { interventions, parameters: { ...STEADY, ...changes }, untilMs: 0 })
  const run = { ...spec.run, until: 20 * US_PER_S }
  const { history } = createObserver(run, pattern)(run, run.until)
  return (seconds: number) => history.statusAt(seconds * US_PER_S) ?? FINE
}

function statusesOf(rules: StatusRules, interventions: readonly string[], changes: Settings = {}) {
  const statusAt = judgeRun(rules, interventions, changes)
  return (seconds: number) => {
    const { level, says } = statusAt(seconds)
    return `${level}: ${says.en}`
  }
}

const strainRules = (mechanism?: string): StatusRules => ({
  examines: STRAINS,
  status(present) {
    const strain = findStrain(present, ['client', 'service'])
    return strain ? counting(strain.clause, mechanism === undefined ? undefined : inBoth(mechanism)) : FINE
  },
})

test('a slow node gets its effect, and a level, from the requests sent since it slowed down', () => {
  const at = statusesOf(strainRules(), ['delay +400ms on service->* from 3s', 'slow service x2 from 10s'])
  expect(at(3)).toBe('null: The service sends everything 400 ms late.')
  expect(at(9)).toBe(
    'degraded: The service sends everything 400 ms late. Requests take about 600 ms instead of 200 ms.',
  )
  expect(at(10)).toBe('null: The service is slow.')
  expect(at(12)).toMatch(/^degraded: The service is slow\. Requests take about 7\d0 ms instead of 200 ms\.$/)
})

test('ten failures in a row mean a stop', () => {
  const at = statusesOf(strainRules(), ['delay +2s on client->service from 3s'])
  expect(at(19)).toBe('stopped: The link from the client to the service adds 2 s. The last 20 requests failed.')
})

test('the mechanism yields to the effect beyond 24 words', () => {
  const mechanism = 'This sentence is short enough to fit until the marks have something to show.'
  const at = statusesOf(strainRules(mechanism), ['delay +400ms on service->* from 3s'])
  expect(at(3)).toContain(mechanism)
  expect(at(9)).toMatch(/instead of 200 ms\.$/)
})

test('a ruling that several faults have made too long keeps its first sentence', () => {
  const long = `It is slow. ${'Word after word, '.repeat(8)}and so on.`
  expect(statusesOf({ status: () => say('degraded', long, long) }, [])(1)).toBe('degraded: It is slow.')
})

test('timeouts refute `working`', () => {
  const at = statusesOf({ status: () => FINE }, [], { callTimeout: 150 })
  expect(at(19)).toBe('stopped: No fault is active. The last 20 requests failed.')
})

test('failures refute `working`, unless they are on purpose', () => {
  const endOf = (ruling: Ruling) =>
    statusesOf({ examines: ['fail'], status: () => ruling }, ['fail 100% at service from 1s'])(19)
  expect(endOf(FINE)).toMatch(/^stopped: .* The last 20 requests failed\.$/)
  expect(endOf({ ...FINE, refusesOnPurpose: true })).toBe('working: All is well.')
})

test('requests that stay unanswered refute `working`, but not while they may be on their way', () => {
  const at = statusesOf({ status: () => FINE }, ['pause service from 1s'], { callTimeout: 30_000 })
  expect(at(5)).toBe('working: All is well.')
  expect(at(12)).toMatch(/^degraded: The service is paused\. 1\d requests are overdue\.$/)
})

test('a counted fault that does no harm says so, without a level', () => {
  const at = statusesOf(strainRules(), ['delay +1ms on service->* from 3s'])
  expect(at(19)).toBe('null: The service sends everything 1 ms late. The last 10 requests succeeded.')
})

test('an absorbed fault gets its reason, until a cut follows it', () => {
  const rules = { absorbs: absorbing({ drift: inBoth('nothing reads it') }), status: () => FINE }
  const at = statusesOf(rules, ['drift service 1.2 from 3s', 'cut client--service from 10s'])
  expect(at(5)).toBe('working: The clock of the service runs 20% fast, but nothing reads it.')
  expect(at(10)).toBe('working: All is well.')
})

const CLOCKS = { absorbs: absorbing({ drift: inBoth('no matter'), skew: inBoth('no matter') }), status: () => FINE }

test.each([
  ['crash service at 3s', 'The service is down.'],
  ['pause service from 3s', 'The service is paused.'],
  ['cut client--service from 3s', 'The link between the client and the service is cut.'],
])('an absorbed fault gets its reason after “%s”, which is still named', (first, reminder) => {
  const at = statusesOf(CLOCKS, [first, 'drift client 1.2 from 5s'], { requestRate: 0 })
  expect(at(6)).toBe(`working: The clock of the client runs 20% fast, but no matter. ${reminder}`)
})

test('a fault on a node that is down leaves the sentence about its crash', () => {
  const at = statusesOf(CLOCKS, ['crash service at 3s', 'drift service 1.2 from 5s'], { requestRate: 0 })
  expect(at(6)).toBe('working: All is well.')
})

test('a clock that has jumped gives way to each later fault', () => {
  const lines = ['skew client +1s at 3s', 'drift service 1.2 from 5s', 'skew client +1s at 7s', 'crash service at 9s']
  expect([6, 8, 10].map(statusesOf(CLOCKS, lines, { requestRate: 0 }))).toEqual([
    'working: The clock of the service runs 20% fast, but no matter.',
    expect.stringMatching(/^working: The clock of the client is 2\ss ahead/),
    'working: All is well.',
  ])
})

test('lost work is named first, and is never `working`', () => {
  const findLoss: StatusRules['findLoss'] = ({ t }) => (t >= 5 * US_PER_S ? inBoth('1 write was lost') : undefined)
  const at = statusesOf({ findLoss, status: () => FINE }, [])
  expect([at(4), at(5)]).toEqual(['working: All is well.', 'degraded: 1 write was lost. All is well.'])
})

const RECOVERING = say('degraded', 'It will soon be back.', 'Il reviendra bientôt.')
const HOPEFUL: StatusRules = { status: ({ isRunning }) => (isRunning('service') ? FINE : RECOVERING) }

test.each([10, 3])('a crash at %i s does not improve a system that a setting has stopped', (seconds) => {
  const at = statusesOf(HOPEFUL, [`crash service at ${seconds}s`], { callTimeout: 150 })
  expect(at(19)).toBe('stopped: The service is down. The last 20 requests failed.')
})

test.each(['3s', '600ms'])('a system that was healthy before its crash at %s keeps the rules’ level', (time) => {
  expect(statusesOf(HOPEFUL, [`crash service at ${time}`])(19)).toBe('degraded: It will soon be back.')
})

test('a stop from before the first fault ends when a request is served', () => {
  const status: StatusRules['status'] = ({ t }) => (t < 4 * US_PER_S ? say('stopped', 'Not yet.', 'Pas encore.') : FINE)
  const at = statusesOf({ status }, ['pause service from 3s to 6s'], { callTimeout: 5000 })
  expect([at(3.5), at(5), at(7)]).toEqual([
    'stopped: Not yet.',
    expect.stringMatching(/^stopped: The service is paused\./),
    'working: All is well.',
  ])
})

test('a request that fails just before a crash does not make a healthy gateway a stopped one', async () => {
  const gateway = (await loadPattern('api-gateway')) as Pattern
  const { run } = simulateSpec(gateway, {
    ...situationSpec(gateway, 'your-turn'),
    interventions: ['crash orders at 5.41s'],
  })
  const { changes, requests } = createObserver(run, gateway)(run, run.until).history
  expect(requests.marks.filter((_, index) => Number(requests.endedAt[index]) < 5.41 * US_PER_S)).toContain('failed')
  expect(changes.filter(({ level, countedFrom }) => level === 'stopped' || countedFrom === 0)).toEqual([])
})

describe('a count of failures after a sentence about a delay', () => {
  const DELAY = 'delay +5ms on client->* from 1s'
  const ERRORS = 'fail 60% at service from 1s'
  const ONLY_DELAY = /^degraded: The client sends everything 5 ms late\. \d+ of the last \d+ requests failed\./

  /** Rules that meet a strain first. `ofErrors` is their ruling on errors alone. */
  const rulesWith = (ofErrors: Ruling | undefined): StatusRules => ({
    examines: [...STRAINS, 'fail', 'drift'],
    status(present) {
      const strain = findStrain(present, ['client', 'service'])
      if (strain) return counting(strain.clause, inBoth('It takes time.'))
      return present.faults.fail.service ? ofErrors : FINE
    },
  })
  const NAMING = rulesWith(counting(inBoth('@service fails')))

  test('names the errors too, in both languages, and drops the mechanism of the delay', () => {
    const { level, says } = judgeRun(NAMING, [DELAY, ERRORS])(19)
    expect(level).toBe('degraded')
    expect(says.en).toMatch(
      /^The service fails 60% of calls, and the client sends everything 5 ms late\. \d+ of the last 20 requests failed\.$/,
    )
    expect(says.fr).toMatch(/^Le service échoue sur 60\s% des appels, et le client envoie tout avec 5\sms de retard\./)
  })

  test.each<readonly [string, StatusRules, readonly string[]]>([
    ['they are below 10%', NAMING, ['fail 9% at service from 1s']],
    ['a later line has replaced them', NAMING, [ERRORS, 'fail 9% at service from 2s']],
    ['another kind of fault is in force', NAMING, [ERRORS, 'drift client 1.01 from 1s']],
    ['the rules find them harmless', rulesWith(say('working', '@service fails.', '@service échoue.')), [ERRORS]],
    ['the rules do not name their node', rulesWith(counting(inBoth('something fails'))), [ERRORS]],
    ['the rules have no sentence for them', rulesWith(undefined), [ERRORS]],
  ])('leaves them out if %s', (_, rules, lines) => {
    expect(statusesOf(rules, [DELAY, ...lines], { requestRate: 10 })(19)).toMatch(ONLY_DELAY)
  })

  test('asks the rules only once for each instant while there is a single fault', () => {
    const instants: number[] = []
    const status: StatusRules['status'] = (present) => {
      instants.push(present.t)
      return NAMING.status(present)
    }
    judgeRun({ ...NAMING, status }, [ERRORS])
    expect(instants).toEqual([...new Set(instants)])
    expect(instants.length).toBeGreaterThan(100)
  })
})
