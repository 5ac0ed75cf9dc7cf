// What a class is told when it adds a fault or a repair to a story.
import { describe, expect, test } from 'vitest'
import { createObserver } from '../../src/impact/observer.ts'
import { describeWhatIf } from '../../src/impact/whatIf.ts'
import { withRepairs } from '../../src/impact/withRepairs.ts'
import { checkRun } from '../../src/runs/reading/checkRun.ts'
import { listLaterLines } from '../../src/runs/scripts/laterLines.ts'
import { baselineOf, hasStoppedScript, listOwnLines, stopsBaselineScript } from '../../src/runs/scripts/storyScript.ts'
import { addInterventions } from '../../src/session/edits.ts'
import { latestDisabledSafeguardOf, latestSafeguardOf } from '../../src/session/latestSafeguard.ts'
import { runWithLine } from '../../src/session/linesTakenOver.ts'
import { startTime } from '../../src/sim/intervention.ts'
import { isFault } from '../../src/sim/interventionCategory.ts'
import { printIntervention } from '../../src/sim/interventions/syntax/print.ts'
import { startWhatIf } from './askWhatIf.ts'

const RAFT = 'consensus/how-raft-works'
const RAMP = 'load-shedding/busy-but-useless'

async function ask(path: string, step: string | undefined, ...lines: string[]) {
  const whatIf = await startWhatIf(path, step)
  for (const line of lines) whatIf.add(line)
  const outcome = whatIf.answer()
  whatIf.session().extendRun(outcome.until)
  const { history } = createObserver(whatIf.run(), whatIf.pattern)(whatIf.run(), outcome.until)
  return {
    ...whatIf,
    outcome,
    says: outcome.says.en.replace(/\s/g, ' '),
    events: (outcome.consequences ?? []).map(({ says }) => says.en.replace(/\s/g, ' ')),
    level: history.statusAt(outcome.until)?.level,
    marks: history.requests.marks,
  }
}

const endingWithout = (change: string, says: RegExp) => ({
  baseline: { change: { en: change }, status: { level: 'degraded', says: { en: expect.stringMatching(says) } } },
})

describe('the safeguard whose note replaces a claim’s assumptions', () => {
  test('is the last that the user has turned off, whatever they have turned on since', async () => {
    const { session } = await startWhatIf('message-queue/one-payment-two-workers', 'dead-letter-queue')
    session().setParameter('acknowledge', false)
    session().setParameter('extendLease', true)
    expect(latestSafeguardOf(session())?.id).toBe('extendLease')
    expect(latestDisabledSafeguardOf(session())?.id).toBe('acknowledge')
    session().setParameter('acknowledge', true)
    expect(latestDisabledSafeguardOf(session())).toBeUndefined()
  })

  test('is not one whose new value does no harm', async () => {
    const { session } = await startWhatIf(RAFT)
    session().setParameter('reads', 'majority')
    expect([latestSafeguardOf(session())?.id, latestDisabledSafeguardOf(session())]).toEqual(['reads', undefined])
  })
})

describe('the answer', () => {
  test('says that a third crash stops Raft, and counts no request', async () => {
    const { level, says } = await ask(RAFT, 'two-servers-down', 'crash s3 at NOW')
    expect(level).toBe('stopped')
    expect(says).toMatchInlineSnapshot(`"Only 2 of 5 servers are running, and a commit needs 3."`)
  })

  test('says whose work takes too long', async () => {
    const { says } = await ask('api-gateway/one-door', 'gateway-timeout', 'crash client at NOW')
    expect(says).toBe('The Accounts service, the Products service and the Orders service take too long.')
  })

  test('says that Raft works without one follower', async () => {
    const { level, marks, events } = await ask(RAFT, 'heartbeats', 'crash s2 at NOW')
    expect({ level, marks, events }).toEqual({ level: 'working', marks: ['succeeded', 'succeeded'], events: [] })
  })

  test('tells the election after the leader’s crash, and waits for both writes', async () => {
    const { events, marks, outcome, story, answer } = await ask(RAFT, 'append-entries', 'crash s1 at NOW')
    expect(events).toMatchInlineSnapshot(`
      [
        "The leader, s1, crashes. The cluster has no leader until it elects a new one.",
        "s2 has not heard from a leader for 308 ms, so it becomes a candidate and requests votes.",
        "s2 wins 3 of 5 votes and becomes the leader.",
        "A majority has stored entry 2, so s2 commits it.",
      ]
    `)
    expect(marks).toEqual(['succeeded', 'succeeded'])
    expect(outcome.until).toBeGreaterThan(story.until)
    // Undo can lead back to the extended run.
    expect(answer()).toEqual(outcome)
  })

  test('says that a restarted orchestrator resumes from its log', async () => {
    const { events } = await ask(
      'saga/last-step-first',
      'payment-rejected',
      'crash orchestrator at NOW',
      'restart orchestrator at 2s',
    )
    expect(events).toMatchInlineSnapshot(`
      [
        "The orchestrator crashes in the middle of saga 2, and no other node can take over.",
        "The orchestrator reads its progress log and resumes the unfinished sagas.",
      ]
    `)
  })

  test('says that a crashed worker’s message is delivered again', async () => {
    const { events } = await ask('message-queue/one-payment-two-workers', undefined, 'crash c1 at NOW')
    expect(events).toMatchInlineSnapshot(`
      [
        "Worker 1 crashes. Message 1 stays hidden until its timeout.",
        "The queue redelivers message 1, having received no acknowledgement.",
      ]
    `)
  })

  test('says that health checks remove Server 1, and nothing about Server 3', async () => {
    const { events, says } = await ask('load-balancing/equal-turns', undefined, 'crash s1 at NOW')
    expect([says, ...events]).toMatchInlineSnapshot(`
      [
        "Server 1 is down, but health checks have steered all requests to the other 3. With your change, 99 requests fail instead of none.",
        "Server 1 is down but the load balancer is still using it, so this request is lost.",
        "After 3 failed health checks in a row, the load balancer sends no more requests to Server 1.",
      ]
    `)
  })

  test('does not present a scripted vote as the result of a crash', async () => {
    const { events } = await ask('two-phase-commit/all-or-nothing', 'prepare', 'crash p1 at NOW')
    expect(events).not.toEqual([])
    expect(events.join()).not.toMatch(/Bank B.*votes no/)
  })

  test('is a new violation’s own sentence', async () => {
    const { says, outcome } = await ask('distributed-cache/price-that-came-back', 'lease', 'crash cache at NOW')
    expect(says).toMatch(/^App 1 queried the database/)
    expect(outcome.claim).toBeDefined()
  })

  test('says when the trouble is there without the change too', async () => {
    const { says, outcome } = await ask('chord/repairing-the-ring', 'partition', 'crash n21 at NOW')
    expect(says).toMatch(/^5 of 10 nodes are unreachable/)
    expect(outcome).toMatchObject({ baseline: { status: 'same' }, endsAtSameLevel: true })
  })

  test('gives the lag that the story has without the crash of its idle consumer', async () => {
    const { says, outcome } = await ask('partitioned-log/one-consumer-too-many', 'idle-consumer', 'crash c4 at NOW')
    expect(says).toContain('a lag of 544')
    expect(outcome).toMatchObject(endingWithout('your change', /a lag of 540/))
    expect(outcome.endsAtSameLevel).toBe(true)
  })

  test('says that the baseline lacks the story’s later lines, only if the user’s fault has dropped some', async () => {
    const saga = await ask('saga/last-step-first', 'service-down', 'crash orchestrator at NOW')
    expect(saga.outcome.baseline).toMatchObject({ status: { level: 'stopped' }, hasStoppedScript: true })
    // The story's restart is then the user's, so the baseline still lacks it.
    expect(saga.addNext()).toEqual(['restart stock at 1.5s'])
    expect(saga.answer().baseline?.hasStoppedScript).toBe(true)
    const { outcome } = await ask('leader-follower/saved-but-not-everywhere', 'old-leader-returns', 'crash f2 at NOW')
    expect(outcome.baseline).toEqual({ change: expect.anything(), status: expect.anything() })
  })

  test('shows that a fourth partition lets the idle consumer work off the lag', async () => {
    const { story, pattern, t } = await startWhatIf('partitioned-log/one-consumer-too-many', 'idle-consumer')
    const run = { ...story, parameters: { ...story.parameters, partitions: 4 } }
    const outcome = describeWhatIf(story, run, pattern)
    expect(outcome.says.en).toMatch(/^Group A has a lag of 365\. Its consumers read/)
    expect(outcome).toMatchObject(endingWithout('your change', /a lag of 540\. It can process only 49 of 60/))
    expect(createObserver(run, pattern)(run, t).history.statusAt(t)?.says.en).toMatch(/a lag of 3[89]\d\./)
  })

  test('leaves out a baseline that works', async () => {
    const { outcome } = await ask(RAFT, 'two-servers-down', 'crash s3 at NOW')
    expect([outcome.baseline, outcome.endsAtSameLevel]).toEqual([undefined, undefined])
  })

  test('does not blame a crash for the writes that the story had lost', async () => {
    const { outcome } = await ask('leader-follower/saved-but-not-everywhere', 'old-leader-returns', 'crash f2 at NOW')
    expect(outcome).toMatchObject(endingWithout('your change', /^3 acknowledged writes were lost\./))
  })

  test('does not clear a setting of a loss that a later crash has nothing to do with', async () => {
    const whatIf = await startWhatIf('split-brain/leader-who-overslept', 'fencing-token')
    whatIf.session().setParameter('fencing', false)
    whatIf.add('crash n3 at NOW')
    expect(whatIf.answer()).toMatchObject(endingWithout('your faults and repairs', /missing from the count/))
  })

  test('gives the status of a crash that alters no message, unless that is the same too', async () => {
    expect((await ask('map-reduce/run-it-again', 'rerun', 'crash store at NOW')).says).toMatch(
      /^The file store is down/,
    )
    const idle = await ask('transactional-outbox/polling-or-log', 'log-retention', 'crash consumer at NOW')
    expect(idle.says).toMatch(/^Your change alters no message/)
    expect(idle.outcome.baseline).toBeUndefined()
  })

  test('tells a repair which claim it has saved, unless the user has added a fault too', async () => {
    const { says, add, answer } = await ask('cap/answer-or-be-right', 'reconciliation', 'heal at 2.05s')
    expect(says).toMatch(
      /\. With your change, the claim “Consistency .*” is no longer violated, though it is not guaranteed with these settings\.$/,
    )
    add('delay +1ms on * from 2.1s')
    expect(answer().says.en).not.toContain('no longer')
  })

  test('tells a repair its count, rather than a claim that it leaves untested', async () => {
    const { session, story, pattern, t, answer } = await startWhatIf('circuit-breaker/ten-threads', 'slow-service')
    session().applyEdit((run) => withRepairs(run, pattern, { faults: story.interventions.filter(isFault) }, t), t)
    expect(answer().says.en).toMatch(/With your change, no request fails, against \d+ before\.$/)
  })

  test('does not count as harm the failure of requests that only waited before', async () => {
    const { says } = await ask('api-gateway/one-door', 'single-point-of-failure', 'restart gateway at NOW')
    expect(says).not.toMatch(/fail instead/)
    // These would have succeeded, although as many others are waiting when the baseline ends.
    const crashed = await ask('retry/endless-rush', 'spare-capacity', 'crash client at 4.901s')
    expect(crashed.says).toContain('5 requests fail instead of none')
  })

  test('credits a repair with a gain, but not a fault', async () => {
    const path = 'circuit-breaker/when-a-service-fails'
    const { session, story, pattern, answer, add } = await startWhatIf(path)
    const faults = story.interventions.filter(isFault)
    const at = Math.min(...faults.map(startTime)) + 1
    session().applyEdit((run) => withRepairs(run, pattern, { faults }, at), at)
    expect(answer().says.en).toMatch(/no request fails, against \d+/)
    add(`delay +1ms on * from ${at / 1000}ms`)
    expect(answer().says.en).not.toMatch(/against|instead/)
  })
})

describe('the story’s script', () => {
  test('stops again after a rewind, never loses the user’s lines, and comes back with Undo', async () => {
    const { add, lines, session, story, run, pattern } = await startWhatIf(RAFT, 'two-servers-down')
    add('crash s3 at 1.1s')
    // The story had the same line.
    add('crash s1 at 1.15s')
    add('crash s2 at 710ms')
    const own = ['crash s3 at 1.1s', 'crash s1 at 1.15s', 'crash s2 at 710ms']
    expect(lines()).toEqual([
      'delay +50ms on s1->s4 from 700ms to 720ms',
      'delay +50ms on s1->s5 from 700ms to 720ms',
      ...own,
    ])
    expect(listOwnLines(story, run(), pattern).map(({ t }) => t)).toEqual([710_000, 1_100_000, 1_150_000])
    expect(hasStoppedScript(story, run(), pattern)).toBe(true)
    for (const _ of own) session().undo()
    expect(run()).toEqual(story)
  })

  test('stops at a fault that the user moves', async () => {
    const { add, lines, session, run } = await startWhatIf(RAFT, 'two-servers-down')
    add('crash s3 at NOW')
    session().replaceIntervention(run().interventions.length - 1, { kind: 'crash', node: 's3', at: 600_000 })
    expect(lines()).toEqual(['crash s3 at 600ms'])
  })

  test('stops at a repair', async () => {
    const { add, lines } = await startWhatIf(RAFT, 'two-servers-down')
    add('restart s4 at 1s')
    expect(lines().slice(2)).toEqual(['crash s4 at 900ms', 'crash s5 at 900ms', 'restart s4 at 1s'])
  })

  test('has stopped in the run against which a typed line is checked', async () => {
    const { session, run, pattern } = await startWhatIf('two-phase-commit/nobody-knows', 'unlogged-decision')
    const restart = { kind: 'restart', node: 'coordinator', at: 280_000 } as const
    expect(checkRun(addInterventions(restart)(run()), pattern)).not.toEqual([])
    expect(checkRun(runWithLine(restart, run(), session()), pattern)).toEqual([])
  })

  test('keeps the plateau of a ramp, unless the user ends that ramp', async () => {
    const { add, lines, session, story, run, pattern } = await startWhatIf(RAMP)
    add('crash sheddable at 2s')
    expect(lines()).toEqual([...story.interventions.map(printIntervention), 'crash sheddable at 2s'])
    expect(hasStoppedScript(story, run(), pattern)).toBe(false)
    const faults = story.interventions.slice(0, 1)
    session().applyEdit((current) => withRepairs(current, pattern, { faults }, 3_500_000), 3_500_000)
    expect(lines()).toEqual(['traffic x1 to x2.5 from 1s to 3.5s', 'crash sheddable at 2s'])
    expect(baselineOf(story, run(), pattern).interventions).toEqual(story.interventions)
    expect(stopsBaselineScript(story, run(), pattern)).toBe(false)
  })

  test('has later faults, until the user’s own fault stops them', async () => {
    const { story, run, pattern, t, add } = await startWhatIf(
      'partitioned-log/one-consumer-too-many',
      'spare-takes-over',
    )
    const listAfter = (us: number) =>
      listLaterLines(story, run(), pattern, us).map(({ line }) => printIntervention(line))
    expect([listAfter(18_000_000), listAfter(t)]).toEqual([['crash c2 at 19s'], []])
    add('crash c1 at 18s')
    expect(listAfter(18_000_000)).toEqual([])
  })

  test.each([
    ['two-phase-commit/nobody-knows', 'blocked-transfers', [], [/^restart coordinator /]],
    ['saga/last-step-first', undefined, ['slow delivery x4 from NOW'], [/^do payment refuseNext .*: 600$/]],
    ['circuit-breaker/ten-threads', 'slow-service', ['crash client at NOW'], [/^slow service x40 .*: 12000$/]],
    // The service would not be back to normal.
    ['circuit-breaker/ten-threads', 'slow-service', ['slow service x2 from NOW'], []],
  ])('%s lists what is still to come after %s and %j', async (path, step, own, expected) => {
    const { story, run, pattern, t, add } = await startWhatIf(path, step)
    for (const line of own) add(line)
    const later = listLaterLines(story, run(), pattern, t)
    expect(later.map(({ line, t }) => `${printIntervention(line)}: ${t / 1000}`)).toEqual(
      expected.map((text) => expect.stringMatching(text)),
    )
  })

  test('stays whole after a setting and an operator’s action, and the baseline has that setting', async () => {
    const { add, session, story, run, pattern, answer } = await startWhatIf(RAFT, 'heartbeats')
    session().setParameter('latency', 12)
    add('do s2 startElection at NOW')
    expect(run().interventions.slice(0, -1)).toEqual(story.interventions)
    expect(answer().consequences).toBeUndefined()
    add('crash s3 at NOW')
    expect(baselineOf(story, run(), pattern).parameters.latency).toBe(12)
  })

  test('stops in the lab too, where it can be restored, and where moving a line leaves it alone', async () => {
    const { add, lines, session, run } = await startWhatIf(RAFT)
    await session().openWalkthrough('consensus', { id: 'how-raft-works', step: 0 })
    session().leaveWalkthrough()
    const story = run()
    add('crash s3 at 600ms')
    expect(lines()).toEqual(['crash s3 at 600ms'])
    session().applyEdit(() => story, 0)
    const crash = story.interventions.findIndex(({ kind }) => kind === 'crash')
    session().replaceIntervention(crash, { kind: 'crash', node: 's4', at: 800_000 })
    expect(run().interventions).toHaveLength(story.interventions.length)
    add('crash s3 at 1s')
    expect(lines().slice(2)).toEqual(['crash s4 at 800ms', 'crash s5 at 900ms', 'crash s3 at 1s'])
  })
})

describe('the story’s next event', () => {
  test.each([
    {
      step: ['paxos/how-paxos-works', 'learn', 'crash a2 at NOW'],
      presses: [['crash a1 at 400ms', /^Only 1 of 3 acceptors is running.* A is chosen\.$/]],
    },
    {
      step: ['partitioned-log/acknowledged-and-lost', 'acks-one', 'crash b2 at NOW'],
      presses: [['crash b1 at 1.06s', /^Broker 3 became leader .* without the record .* acknowledged\.$/]],
    },
    {
      step: ['transactional-outbox/save-and-publish', 'relay', 'crash broker at NOW'],
      presses: [
        ['crash service at 2.87s', /^The service is down/],
        ['restart service at 3.55s', /^The broker is down\..* events wait in the outbox/],
      ],
    },
  ] as const)('joins the user’s fault: $step', async ({ step: [path, step, line], presses }) => {
    const { addNext, answer } = await ask(path, step, line)
    for (const [added, says] of presses) {
      expect(addNext()).toEqual([added])
      expect(answer().says.en.replace(/\s/g, ' ')).toMatch(says)
    }
  })

  test('is not blamed on the user’s own fault', async () => {
    const { says, addNext, answer } = await ask(
      'circuit-breaker/when-a-service-fails',
      'closed',
      'slow service x5 from NOW',
    )
    expect(says).not.toContain('Compared')
    expect(addNext()).toEqual(['fail 100% at service from 1s to 8s'])
    expect(answer().says).toEqual({
      en: expect.stringMatching(
        /\. Compared with a run without your faults and repairs, \d+ requests fail instead of none\.$/,
      ),
      fr: expect.stringMatching(/\. Par rapport à une exécution sans vos pannes et réparations, \d+ requêtes échouent/),
    })
  })

  test('skips a line that would cancel the user’s later crash, but adds the others of its instant', async () => {
    const { addNext, lines } = await ask(RAFT, 'heartbeats', 'crash s3 at 800ms', 'crash s4 at 1s')
    expect(addNext()).toEqual(['crash s5 at 900ms'])
    expect(lines()).toContain('crash s4 at 1s')
  })

  test('skips a line that the run would refuse', async () => {
    const { addNext } = await ask(RAFT, 'heartbeats', 'crash s4 at 800ms')
    expect(addNext()).toEqual(['crash s5 at 900ms'])
  })

  test('does not heal a network that the user has healed', async () => {
    const { addNext } = await ask('cap/answer-or-be-right', 'reconciliation', 'heal at 2.05s')
    expect(addNext()).toEqual([])
  })

  test('is the user’s line, which an earlier edit keeps, and Undo takes back', async () => {
    const { add, addNext, lines, session, story, run, pattern } = await ask(RAFT, 'heartbeats', 'crash s3 at 800ms')
    const before = run()
    const added = addNext()
    expect(added).toEqual(['crash s4 at 900ms', 'crash s5 at 900ms'])
    add('crash s2 at 650ms')
    expect(lines()).toEqual(['crash s3 at 800ms', ...added, 'crash s2 at 650ms'])
    expect(listOwnLines(story, run(), pattern)).toHaveLength(4)
    session().undo()
    session().undo()
    expect(run()).toEqual(before)
    expect(addNext()).toEqual(added)
  })
})
