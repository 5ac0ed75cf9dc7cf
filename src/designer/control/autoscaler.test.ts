import { expect, test } from 'vitest'
import { eventsOfType } from '../../sim/testing.ts'
import { controlFields } from '../shownFields.ts'
import { type DesignRun, runDesign, successPercent, type TestDesign } from '../testRuns.ts'

/** One replica serves 10 requests per second. */
const service = (rate: number, autoscale: object = {}): TestDesign => ({
  components: [
    { id: 'users', kind: 'client', rate },
    {
      id: 'api',
      kind: 'service',
      replicas: 2,
      workers: 4,
      queue: 4,
      timeMs: 400,
      shape: 'fixed',
      autoscale: { max: 12, targetPercent: 50, startMs: 3000, periodMs: 10_000, ...autoscale },
    },
  ],
  connections: [{ from: 'users', to: 'api', timeoutMs: 1000 }],
})

/** Each change in the number of replicas that serve, as [second, replicas]. */
function sizesOf({ trace }: DesignRun): [number, number][] {
  return eventsOfType(trace, 'node.context')
    .flatMap((event): [number, number][] => {
      const { phases } = controlFields.changedBy(event)
      const serving = Object.values(phases ?? {}).filter((phase) => phase === 'serving')
      return phases ? [[Math.round(event.t / 1e6), serving.length]] : []
    })
    .filter(([, size], index, all) => size !== all[index - 1]?.[1])
}

test.each([
  [7, 2],
  [27, 6],
  [100, 12],
])(
  'at %i requests per second, it settles on the load divided by the target, within its bounds: %i',
  { tags: 'long' },
  (rate, theory) => {
    const [, size] = sizesOf(runDesign(service(rate), { untilMs: 50_000 })).at(-1) ?? []
    // The highest of several noisy decisions stays.
    expect([theory, Math.min(12, theory + Number(rate > 10))]).toContain(size)
  },
)

test('saturated replicas hide the load, so capacity comes in steps, each after a decision and a start', () => {
  expect(sizesOf(runDesign(service(100), { untilMs: 35_000 }))).toEqual([
    [0, 2],
    [13, 4],
    [23, 7],
    [33, 12],
  ])
})

test('it scales down only after the stabilisation window, and loses no request to that', () => {
  const interventions = ['traffic x10 from 0s to 10s']
  const run = runDesign(service(3, { stabilizeMs: 25_000 }), { interventions, untilMs: 45_000 })
  expect(sizesOf(run)).toEqual([
    [0, 2],
    [13, 4],
    [40, 2],
  ])
  expect(successPercent(run, 13_000)).toBe(100)
})

test('it replaces a silent replica, but not while the control plane is down', () => {
  const successAfter = (...interventions: string[]) =>
    successPercent(runDesign(service(5), { interventions, untilMs: 25_000 }), 14_000)
  expect(successAfter('crash api-1 at 2s')).toBe(100)
  expect(successAfter('crash api-1 at 2s', 'crash control-plane at 2s')).toBeLessThan(60)
})

test('a worker takes messages only once it has started', () => {
  const autoscale = { max: 2, startMs: 2000, periodMs: 3000 }
  const design: TestDesign = {
    components: [
      { id: 'users', kind: 'client', rate: 15 },
      { id: 'jobs', kind: 'queue' },
      { id: 'packer', kind: 'worker', workers: 1, timeMs: 100, autoscale },
    ],
    connections: [
      { from: 'users', to: 'jobs' },
      { from: 'jobs', to: 'packer' },
    ],
  }
  expect(runDesign(design, { untilMs: 6000 }).sent('delivery', 'packer-2')[0]?.atMs).toBeCloseTo(5000, -1)
})
