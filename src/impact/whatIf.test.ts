// The answers to a change of setting or variant. Those to a fault are in tests/patterns/whatIfAnswers.test.ts.
import { expect, test } from 'vitest'
import { stepRun } from '../pattern-api/initialRuns.ts'
import { findStory } from '../pattern-api/prediction.ts'
import { loadPattern } from '../patterns/loadPattern.ts'
import { twinOf } from '../runs/comparison.ts'
import { withValidInterventions } from '../runs/scripts/validInterventions.ts'
import type { Settings } from '../sim/run.ts'
import { describeWhatIf } from './whatIf.ts'

interface Change {
  readonly variant?: string
  readonly parameters?: Settings
}

/** `step` is an id, or counts from 1. */
async function tryWhatIf(path: string, step: number | string, { parameters = {}, ...change }: Change) {
  const [patternId = '', storyId] = path.split('/')
  const pattern = await loadPattern(patternId)
  const walkthrough = findStory(pattern, storyId)
  if (!pattern || !walkthrough) throw new Error(`There is no story ${path}.`)
  const index = typeof step === 'number' ? step - 1 : walkthrough.steps.findIndex(({ id }) => id === step)
  const story = stepRun(pattern, walkthrough, index)
  const run = twinOf(story, { ...change, parameters }, pattern)
  return describeWhatIf(story, withValidInterventions(run, pattern), pattern)
}

const REPLICATION = 'leader-follower/saved-but-not-everywhere'
const QUORUMS = 'quorum-store/write-meets-read'

test.each<[what: string, story: string, step: number | string, change: Change, says: string]>([
  [
    'a gain with its price',
    REPLICATION,
    4,
    { variant: 'sync' },
    'With your change, the claim “Durability across failover” is no longer violated, but 1 request fails instead of none.',
  ],
  [
    'that quorums which need not overlap guarantee nothing',
    QUORUMS,
    4,
    { parameters: { R: 2 } },
    'With your change, the claim “Quorum consistency (regular register)” is no longer violated, though it is not guaranteed with these settings.',
  ],
  [
    'the price in latency of quorums that overlap',
    QUORUMS,
    4,
    { parameters: { R: 3 } },
    'With your change, the claim “Quorum consistency (regular register)” is no longer violated, but the highest latency is 80 ms instead of 41 ms.',
  ],
  [
    'that a frequent fsync does not guarantee durability',
    'write-ahead-log/it-said-saved',
    5,
    { parameters: { flushInterval: 10 } },
    'With your change, the claim “Durability” is no longer violated, though it is not guaranteed with these settings.',
  ],
  [
    'the failures that a claim costs, even if it is not guaranteed',
    REPLICATION,
    4,
    { variant: 'semiSync' },
    'With your change, the claim “Durability across failover” is no longer violated, though it is not guaranteed with these settings, and 1 request fails instead of none.',
  ],
  [
    'one violation in place of a claim that is not guaranteed',
    'cap/answer-or-be-right',
    4,
    { parameters: { majority: false } },
    'Brest paid out €100 on a balance of €100, although the transactions already confirmed had left €0. The claim “Availability” is no longer violated, though it is not guaranteed under these faults.',
  ],
  [
    'that a longer lease, which leaves the claim untested, guarantees nothing',
    'split-brain/leader-who-overslept',
    'stale-leader',
    { parameters: { lease: 20_000 } },
    'With your change, the claim “Fencing of stale leaders” is no longer violated, though it is not guaranteed with these settings.',
  ],
  [
    'the gain beside a claim that is no longer tested',
    'timeout/working-for-nobody',
    'more-timeouts',
    { parameters: { callTimeout: 3000 } },
    'With your change, the claim “Cancellation of abandoned work” is no longer violated, though it is not guaranteed with these settings, and no request fails, against 3 before.',
  ],
  [
    'the status, if a claim’s deadline has only moved past the end',
    'mutual-exclusion/collecting-permissions',
    'crash',
    { parameters: { holdTime: 900 } },
    'n5 is down, and no peer can enter without an answer from every other.',
  ],
  [
    'a gain with the violation that remains',
    'partitioned-log/acknowledged-and-lost',
    3,
    { parameters: { acks: '0' } },
    'With your change, the median latency is 0 ms instead of 23 ms, but the claim “Durability of acknowledged records” is still violated.',
  ],
  [
    'what becomes of the requests that a setting delays past the story’s end',
    'consensus/how-raft-works',
    11,
    { parameters: { electionTimeoutMax: 200 } },
    'With your change, the median latency is 1 s instead of 42 ms.',
  ],
  [
    'a recovery that no longer happens, instead of the story’s own lost write',
    REPLICATION,
    4,
    { parameters: { rewind: false } },
    'Server A has writes that the new leader never received, and cannot follow it without truncating its log. 3 acknowledged writes were lost.',
  ],
  [
    'a safeguard that the run never needs',
    REPLICATION,
    4,
    { parameters: { readFromLeader: false } },
    'Your change alters no message and no response in this run.',
  ],
  [
    'one violation in place of another',
    'cap/answer-or-be-right',
    4,
    { variant: 'ap' },
    'Brest paid out €100 on a balance of €100, although the transactions already confirmed had left €0. The claim “Availability” is no longer violated.',
  ],
  [
    'a latency, and the guarantee that it costs',
    'commit-timestamps/waiting-out-the-clock',
    4,
    { variant: 'hybrid' },
    'With your change, the median latency is 100 ms instead of 701 ms, but “External consistency” is no longer guaranteed.',
  ],
  [
    'one of the guarantees that a gain gives up',
    'two-phase-commit/nobody-knows',
    'in-doubt',
    { parameters: { decisionLog: false } },
    'With your change, 1 request succeeds instead of none, but “Atomicity” is no longer guaranteed.',
  ],
  [
    'the guarantee that an ended violation costs',
    'message-queue/one-payment-two-workers',
    'dead-letter-queue',
    { parameters: { acknowledge: false } },
    'With your change, the claim “Exclusive processing” is no longer violated, though it is not guaranteed with these settings, and “No message loss” is no longer guaranteed.',
  ],
  [
    'a lost guarantee instead of a price in latency',
    'rate-limiter/twice-as-many',
    'one-token-each',
    { parameters: { limiter: false } },
    'With your change, no request fails, against 22 before, but “Rate limit” is no longer guaranteed.',
  ],
  [
    'a better status, and the guarantee that it costs',
    'stream-windows/when-to-stop-waiting',
    'stalled',
    { variant: 'processingTime' },
    'Source 2 is down, so windows fire without its events. With your change, “Correct window assignment” is no longer guaranteed.',
  ],
  [
    'a violation that remains, rather than a lost guarantee',
    'chain-replication/head-to-tail',
    'read-the-head',
    { parameters: { replyFromTail: false } },
    'With your change, the median latency is 400 ms instead of 800 ms, but the claim “Linearizability” is still violated.',
  ],
  [
    'a harm, without the guarantees that are lost with it',
    'chain-replication/head-to-tail',
    'staircase',
    { parameters: { latency: 600 } },
    'With your change, the median latency is 2.4 s instead of 800 ms.',
  ],
  [
    'that a status is the story’s own',
    'two-phase-commit/nobody-knows',
    3,
    { parameters: { cooperativeTermination: false } },
    'Your change alters the run, but not its last status. The coordinator reaches every bank, and commits a transfer once all its banks vote yes.',
  ],
  [
    'a variant with other operations',
    'logical-clocks/one-order-for-all',
    3,
    { variant: 'lamport' },
    'This variant does not take the story’s requests, so the two runs cannot be compared.',
  ],
])('tells %s', async (_, story, step, change, says) => {
  expect((await tryWhatIf(story, step, change)).says.en.replace(/\s/g, ' ')).toBe(says)
})

test('the sentence names the story’s lines on a node that a setting removes', async () => {
  const { says } = await tryWhatIf('consensus/how-raft-works', 10, { parameters: { nodes: 3 } })
  expect(says.en).toMatch(/\. Your change cancels 4\sfaults and 2\srepairs of the story \(link delay, crash\)\.$/)
})

test('a setting that drops a fault gets no credit for its absence', async () => {
  const { says, baseline } = await tryWhatIf('leader-election/one-leader-or-two', 'two-leaders', {
    parameters: { nodes: 4 },
  })
  expect(says.en.replace(/\s/g, ' ')).toBe(
    'n2 is the leader, and all 4 nodes are running. Your change cancels 1 fault of the story (network partition).',
  )
  expect(baseline).toBeUndefined()
})

test('only a violation that the sentence names can be explained', async () => {
  const unsafe = await tryWhatIf('idempotence/ask-again', 5, { parameters: { key: false } })
  expect(unsafe.says.fr).toMatch(/^Le service a effectué deux fois le même dépôt/)
  expect(unsafe.claim).toBeDefined()
  expect((await tryWhatIf(REPLICATION, 4, { parameters: { readFromLeader: false } })).claim).toBeUndefined()
})

test('a violation that remains can be explained', async () => {
  const { claim } = await tryWhatIf('partitioned-log/acknowledged-and-lost', 1, { parameters: { acks: '0' } })
  expect(claim).toBe('acked-not-lost')
})

test('a story that ends with requests waiting keeps its length, and so the counts in its text', async () => {
  const { until } = await tryWhatIf('load-balancing/broken-is-fastest', 1, { parameters: { arrivals: 'poisson' } })
  expect(until).toBe(9_000_000)
})

test('a choreography takes the orders of a story about an orchestrated saga', async () => {
  const { says } = await tryWhatIf('saga/last-step-first', 4, { variant: 'choreography' })
  expect(says.en).not.toMatch(/does not take|no request succeeds/)
})
