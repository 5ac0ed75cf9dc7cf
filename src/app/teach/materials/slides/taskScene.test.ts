// @module-tag long
import { expect, test, vi } from 'vitest'
import { instantAt } from '../../../../runs/walkthroughs/evaluateStep.ts'
import { faultsAt } from '../../../../sim/interventions/activeFaults.ts'
import { testEnvironment } from '../testing.ts'
import { assignmentSlide } from './assignmentSlide.ts'

/** Returns the state of the run that is drawn on the slide of a task or a challenge. */
async function sceneOf(path: string, kind: 'task' | 'challenge' = 'task') {
  const [pattern = '', id = ''] = path.split('/')
  const text = { en: 'Look.', fr: 'Regardez.' }
  const part = { kind, pattern, id, minutes: 5, title: text, instructions: text }
  const environment = testEnvironment('en')
  const capture = vi.fn(environment.capture)
  await assignmentSlide(part, [], { ...environment, capture })
  const [{ recorded, atUs }] = capture.mock.lastCall ?? expect.unreachable()
  const { t, nodes, claims } = instantAt(recorded, atUs)
  return {
    t,
    nodes,
    run: recorded.run,
    faults: faultsAt(recorded.run.interventions, atUs),
    hasViolation: Object.values(claims).some(({ verdict }) => verdict === 'violated'),
  }
}

type Scene = Awaited<ReturnType<typeof sceneOf>>

const violation = (scene: Scene) => expect(scene.hasViolation).toBe(true)
const crashOf = (node: string) => (scene: Scene) => expect(scene.nodes[node]?.status).toBe('crashed')
const endOfRun = (scene: Scene) => expect(scene.t).toBe(scene.run.until)

const EXPECTED_SCENES: Record<string, (scene: Scene) => void> = {
  'circuit-breaker/half-open': ({ nodes, faults }) => {
    expect(faults.fail).toEqual({})
    expect(Object.values(nodes).map(({ state }) => state)).toContain('open')
  },
  'retry/hours-after-a-hiccup': ({ t }) => {
    // The service is overloaded from the end of the network fault until its traffic is turned away.
    expect(t).toBeGreaterThan(12_000_000)
    expect(t).toBeLessThan(30_000_000)
  },
  'message-queue/longer-than-the-lease': violation,
  'partitioned-log/hot-key': endOfRun,
  'partitioned-log/database-down': crashOf('db'),
  'partitioned-log/duplicates': crashOf('c1'),
  'idempotence/crash-before-the-key': violation,
  'sharding/not-there-yet': violation,
  'sharding/hot-key': endOfRun,
  'quorum-store/stale-reads': violation,
  'leader-election/minority-leader': ({ nodes, faults }) => {
    expect(faults.partition).toContainEqual(['client', 'n2', 'n3'])
    expect(nodes.n2?.state).toBe('leader')
  },
  'saga/charged-twice': violation,
  'saga/outbox': crashOf('product'),
}

test.each(Object.entries(EXPECTED_SCENES))(
  'the slide of %s shows what its instructions describe',
  async (path, check) => {
    check(await sceneOf(path))
  },
)

test('another situation is shown at its first violation, or else before its fault ends', async () => {
  const violated = await sceneOf('leader-election/split-brain')
  expect(violated).toMatchObject({ hasViolation: true, faults: { partition: expect.any(Array) } })

  const survived = await sceneOf('leader-election/paused-leader')
  expect(survived.hasViolation).toBe(false)
  expect(survived.faults.paused).toHaveLength(1)
})

test('a challenge is shown after its setup has played, and is not solved', async () => {
  const scene = await sceneOf('leader-election/twice-in-one-term', 'challenge')

  expect(scene).toMatchObject({ hasViolation: false, nodes: { n3: { state: 'leader' } } })
})
