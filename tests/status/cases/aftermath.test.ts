// What a student reads about a harm that outlasts its fault, or that keeps coming back.
import { describe, expect, test } from 'vitest'
import { type RunDescription, readInput } from '../../../src/api/simulate.ts'
import { createObserver } from '../../../src/impact/observer.ts'
import type { Status } from '../../../src/pattern-api/status.ts'
import { activityFold } from '../../../src/patterns/message-queue/picture/activity.ts'
import type { QueueTrace } from '../../../src/patterns/message-queue/protocol/trace.ts'
import { fullTrace } from '../../../src/runs/report/fullTrace.ts'
import type { Settings } from '../../../src/sim/run.ts'
import { US_PER_MS, US_PER_S } from '../../../src/sim/time.ts'
import type { TraceEvent } from '../../../src/sim/trace.ts'
import { startWhatIf } from '../../patterns/askWhatIf.ts'

const format = (status: Status | null) =>
  [`${status?.level}: ${status?.says.en}`, `${status?.says.fr}`].map((text) => text.replace(/\s/g, ' '))

async function play(description: RunDescription) {
  const { run, pattern } = await readInput(description)
  const { history, lastNodes } = createObserver(run, pattern)(run, run.until)
  return { history, lastNodes, at: (seconds: number) => format(history.statusAt(seconds * US_PER_S)) }
}

describe('a message queue', { tags: 'long' }, () => {
  test('that was down says which cards will be charged again, and they are', async () => {
    const { add, answer, session, run, pattern } = await startWhatIf(
      'message-queue/one-payment-two-workers',
      'competing-consumers',
    )
    add('crash queue at NOW')
    const { until } = answer()
    session().extendRun(until + US_PER_MS)
    add(`restart queue at ${Math.floor(until / US_PER_MS)}ms`)
    const outcome = answer()
    const longer = { ...run(), until: outcome.until + 60 * US_PER_S }
    const { history } = createObserver(longer, pattern)(longer, longer.until)
    expect(format(history.statusAt(outcome.until))).toEqual([
      'degraded: 3 acknowledgements were lost, so 3 cards will be charged again after the 30 s visibility timeout.',
      '3 acquittements ont été perdus, donc 3 cartes seront débitées de nouveau après le délai de visibilité de 30 s.',
    ])
    expect(outcome.says.en).toContain('3 acknowledgements were lost')
    const folded = [...fullTrace(longer, pattern)].reduce(
      (activity, event, id) => activityFold.next(activity, event as TraceEvent<QueueTrace>, id),
      activityFold.start,
    )
    expect(folded.duplicates).toBe(3)
  })

  const lostAck = {
    pattern: 'message-queue',
    parameters: { requestRate: 0, consumers: 1, serviceTime: 1000, visibilityTimeout: 20_000 },
    interventions: ['ask producer send at 1s', 'cut c1->queue from 1.2s to 6s'],
    until: '40s',
  }

  test('tells of one lost acknowledgement, until the message is deleted', async () => {
    const { at } = await play(lostAck)
    expect(at(10)).toEqual([
      'degraded: 1 acknowledgement was lost, so a card will be charged again after the 20 s visibility timeout.',
      '1 acquittement a été perdu, donc une carte sera débitée de nouveau après le délai de visibilité de 20 s.',
    ])
    expect(at(40)[0]).toMatch(/^working/)
  })

  test('announces no second charge if a message is only delivered once', async () => {
    const { at } = await play({ ...lostAck, parameters: { ...lostAck.parameters, maxReceiveCount: 1 } })
    expect(at(10)[0]).toContain('so its message will be dead-lettered after the 20 s visibility timeout')
    expect(at(40)[0]).toContain('1 message is in the dead-letter queue')
  })

  test.each<Settings>([{}, { prefetch: 5 }, { latency: 400 }, { extendLease: true }, { acknowledge: false }])(
    'loses no acknowledgement in a healthy run, with %j',
    async (parameters) => {
      const { history } = await play({ pattern: 'message-queue', parameters, until: '60s' })
      expect(history.changes.filter(({ says }) => /acknowledgements? (was|were) lost/.test(says.en))).toEqual([])
    },
  )
})

describe('a MapReduce job under a broken link', { tags: 'long' }, () => {
  test('is degraded from its first failed attempt, and gets no promise of an end', async () => {
    const interventions = ['partition w3 | w1,w2,w4 at 1s']
    const { at, lastNodes } = await play({ pattern: 'map-reduce', interventions, until: '5min' })
    expect(at(2)[0]).toMatch(/^null: .* would fail\./)
    expect(at(300)).toEqual([
      'degraded: Worker 1 cannot reach Worker 3, so a task that needs this link fails. 80 attempts have failed so far.',
      expect.stringMatching(/, donc une tâche qui a besoin de ce lien échoue\. Jusqu’ici, 80 tentatives ont échoué\.$/),
    ])
    expect(lastNodes().find(({ id }) => id === 'coordinator')?.state).toBe('running.reducing')
  })

  test('does not blame it for attempts that had failed before it broke', async () => {
    const interventions = ['cut w4->store from 8s']
    const { at } = await play({ pattern: 'map-reduce', seed: 938948, parameters: { jitter: 500 }, interventions })
    expect(at(8)[0]).toMatch(/^null: .* would fail\./)
  })

  test('does not blame it for an attempt that a crash has lost', async () => {
    const interventions = ['crash w3 at 2s', 'restart w3 at 2400ms', 'cut w1--w2 from 6s']
    const { at } = await play({ pattern: 'map-reduce', interventions, until: '6s' })
    expect(at(6)[0]).toMatch(/^null: .* would fail\./)
  })
})

test('Chord does not promise that a restart helps its stranded nodes', { tags: 'long' }, async () => {
  const interventions = ['partition n1,n8,n14,n21,n32 | n38,n42,n48,n51,n56 at 3s', 'heal at 13s']
  expect((await play({ pattern: 'chord', interventions, until: '30s' })).at(30)).toEqual([
    'degraded: 2 nodes have no successor left, so their lookups fail.',
    '2 nœuds n’ont plus de successeur : leurs recherches échouent.',
  ])
})

test('two-phase commit allows for a lock that stops a transfer between running banks', { tags: 'long' }, async () => {
  const { add, answer, run, pattern } = await startWhatIf('two-phase-commit/nobody-knows', 'in-doubt')
  add('crash p2 at NOW')
  const { until } = answer()
  const extended = { ...run(), until }
  expect(format(createObserver(extended, pattern)(extended, until).history.statusAt(until))).toMatchInlineSnapshot(`
    [
      "degraded: Bank B is down. A transfer that lacks a vote aborts after 300 ms. Others can commit, unless an account is locked.",
      "La banque B est en panne. Un virement auquel il manque un vote est annulé après 300 ms. Les autres peuvent aboutir, sauf si un compte est verrouillé.",
    ]
  `)
})
