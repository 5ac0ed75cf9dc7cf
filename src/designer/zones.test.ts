import { describe, expect, test } from 'vitest'
import { parseScript } from '../sim/interventions/syntax/parse.ts'
import { printIntervention } from '../sim/interventions/syntax/print.ts'
import { topologyOf } from './components/topology.ts'
import { rollingRestart } from './control/rollout.ts'
import { readDesign } from './document/readDesign.ts'
import { writeDesign } from './document/writeDesign.ts'
import { mustSurvive } from './objectives/assumptions.ts'
import { designOf } from './testing.ts'
import { causesOf, runDesign, successPercent, type TestDesign } from './testRuns.ts'

/** One replica serves 20 requests per second. */
const site = (rate: number, fields: object = {}, api: object = {}): TestDesign => ({
  components: [
    { id: 'users', kind: 'client', rate },
    { id: 'lb', kind: 'load-balancer', healthCheck: { intervalMs: 500, timeoutMs: 450, failures: 1 } },
    { id: 'api', kind: 'service', replicas: 6, workers: 2, queue: 50, timeMs: 100, shape: 'fixed', ...api },
  ],
  connections: [
    { from: 'users', to: 'lb' },
    { from: 'lb', to: 'api', timeoutMs: 1000 },
  ],
  ...fields,
})

describe('zones', () => {
  const zonesIn = (design: TestDesign) =>
    topologyOf(designOf(design))
      .nodes.map(({ zone }) => zone?.at(-1) ?? '-')
      .join('')

  test('take the replicas in turn, unless they are pinned or regional', () => {
    expect(zonesIn(site(1, { zones: 3 }))).toBe('--abcabc')
    expect(zonesIn(site(1, { zones: 2 }, { zone: 'b' }))).toBe('--bbbbbb')
    expect(zonesIn(site(1, { zones: 2 }, { zone: 'regional' }))).toBe('--------')
  })

  test.each([2, 3])('leave all but one in %i of the capacity when one fails', (zones) => {
    const design = site(200, { zones }, { maxWaitMs: 200 })
    const { requests } = runDesign(design, { interventions: ['crash zone-a at 0s'], untilMs: 12_000 })
    const served = requests.filter(({ outcome, startMs }) => outcome === 'ok' && startMs >= 2000 && startMs < 11_000)
    expect(served.length / 9 / ((120 * (zones - 1)) / zones)).toBeCloseTo(1, 1)
  })

  test('share nothing: a slow replica does not slow its zone', () => {
    const run = runDesign(site(10, { zones: 2 }), { interventions: ['slow api-1 x3 from 0s'], untilMs: 6000 })
    const slowShare = run.requests.filter(({ latencyMs }) => latencyMs > 200).length / run.requests.length
    expect(slowShare).toBeCloseTo(1 / 6, 1)
  })
})

describe('a rolling restart', () => {
  const roll = (fields: object, api: object = {}) => {
    const written = site(30, fields, { replicas: 3, ...api })
    const interventions = rollingRestart(designOf(written), 1_000_000).map(printIntervention)
    return runDesign(written, { interventions, untilMs: 21_000 })
  }

  test('fails requests unless it drains, and then only those that outlast the draining', () => {
    expect(causesOf(roll({}))).toContain('refused')
    expect(successPercent(roll({ rollout: {} }))).toBe(100)
    expect(causesOf(roll({ rollout: { drainMs: 10 } }))).toContain('refused')
  })

  test('needs a second replica', () => {
    expect(causesOf(roll({ rollout: {} }, { replicas: 1, workers: 9 }))).toContain('refused')
  })
})

test('a design must survive a zone or a rolling restart only if it says so', () => {
  const requires = (faults: string[], lines: string) =>
    mustSurvive(designOf(site(1, { zones: 2, mustSurvive: { faults } })), parseScript(lines).interventions)
  const rolling = rollingRestart(designOf(site(1)), 3_000_000).map(printIntervention)
  expect(requires(['zone'], 'crash zone-b at 1s')).toBe(true)
  expect(requires(['crash'], 'crash zone-b at 1s')).toBe(false)
  expect(requires(['zone'], 'crash api-1 at 1s')).toBe(false)
  expect(requires(['rolling-restart'], rolling.join('\n'))).toBe(true)
  expect(requires(['kill'], rolling.join('\n'))).toBe(false)
})

test('the new settings are written without their defaults', () => {
  const written = site(1, { zones: 2, rollout: {} }, { zone: 'a', autoscale: { max: 8 } })
  expect(writeDesign(designOf(written))).toMatchObject({ zones: 2, components: [{}, {}, { zone: 'a' }] })
  expect(JSON.stringify(writeDesign(designOf(written)))).toMatch(/"rollout":\{\}.*"autoscale":\{"max":8\}/)
})

test.each([
  [site(1, {}, { zone: 'a' }), 'components[2].zone', 'without “zones”'],
  [site(1, { zones: 2 }, { zone: 'c' }), 'components[2].zone', 'needs 3 zones'],
  [site(1, {}, { autoscale: { max: 6 } }), 'components[2].autoscale.max', 'must be above'],
  [site(1, {}, { autoscale: { max: 40 } }), 'components', '42 nodes'],
  [site(1, {}, { kind: 'database', replicas: 1, failover: {} }), 'components[2].failover', 'at least 2 replicas'],
  [site(1, { mustSurvive: { faults: ['zone'] } }), 'mustSurvive.faults[0]', 'without “zones”'],
])('a setting that cannot work is refused (%#)', (design, where, words) => {
  expect(readDesign({ faultlineDesign: 1, ...design })).toMatchObject({
    where,
    why: { en: expect.stringContaining(words) },
  })
})
