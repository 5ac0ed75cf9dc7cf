import { expect, test } from 'vitest'
import { stepRun } from '../pattern-api/initialRuns.ts'
import { findStory } from '../pattern-api/prediction.ts'
import { loadPattern } from '../patterns/loadPattern.ts'
import { checkRun } from '../runs/checkRun.ts'
import { twinOf } from '../runs/comparison.ts'
import { linesInTheWay } from '../runs/linesInTheWay.ts'
import { parseLine } from '../sim/interventions/syntax/parse.ts'
import { printIntervention } from '../sim/interventions/syntax/print.ts'
import type { Settings } from '../sim/run.ts'
import { describeWhatIf } from './whatIf.ts'

interface Change {
  readonly variant?: string
  readonly parameters?: Settings
  readonly fault?: string
  /** The story's lines that the fault makes invalid. */
  readonly invalid?: readonly string[]
}

/** `step` counts from 1. */
async function tryWhatIf(path: string, step: number, { fault, invalid = [], parameters = {}, ...change }: Change) {
  const [patternId = '', storyId] = path.split('/')
  const pattern = await loadPattern(patternId)
  const walkthrough = findStory(pattern, storyId)
  if (!pattern || !walkthrough) throw new Error(`There is no story ${path}.`)
  const story = stepRun(pattern, walkthrough, step - 1)
  const added = (fault ? [parseLine(fault)] : []).flatMap((line) => (line.ok ? line.intervention : []))
  const dropped = [...linesInTheWay(story.interventions, added, []).map(printIntervention), ...invalid]
  const interventions = [...story.interventions.filter((line) => !dropped.includes(printIntervention(line))), ...added]
  const run = { ...twinOf(story, { ...change, parameters }, pattern), interventions }
  expect([added.length, checkRun(run, pattern)]).toEqual([fault ? 1 : 0, []])
  const outcome = describeWhatIf(story, run, pattern)
  // The page extends the run, and asks again.
  expect(describeWhatIf(story, { ...run, until: outcome.until }, pattern)).toEqual(outcome)
  return { ...outcome, isExtended: outcome.until > story.until }
}

const REPLICATION = 'leader-follower/saved-but-not-everywhere'

test.each<[what: string, story: string, step: number, change: Change, says: string]>([
  [
    'a gain with its price',
    REPLICATION,
    4,
    { variant: 'sync' },
    'With your change, the claim “Durability across failover” is no longer violated, but 4 requests succeed instead of 5.',
  ],
  [
    'a violation that the story has too',
    REPLICATION,
    4,
    { fault: 'partition leader | client,f1,f2,monitor at 1170ms' },
    'Your change violates no further claim, and “Durability across failover” is violated with or without it.',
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
    'a latency',
    'commit-timestamps/waiting-out-the-clock',
    4,
    { variant: 'hybrid' },
    'With your change, the median latency is 100 ms instead of 701 ms.',
  ],
  [
    'that the leader’s crash still loses writes if a follower is slow',
    REPLICATION,
    4,
    { fault: 'delay +400ms on f2->* from 1170ms' },
    'Your change violates no further claim, and “Durability across failover” is violated with or without it.',
  ],
  [
    'that a slow leader does not cure stale reads',
    REPLICATION,
    1,
    { fault: 'delay +400ms on leader->* from 395ms' },
    'With your change, the highest latency is 602 ms instead of 202 ms.',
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

test('the sentence names the story’s lines that could not go with the fault', async () => {
  const { says } = await tryWhatIf(REPLICATION, 4, {
    fault: 'crash leader at 1170ms',
    invalid: ['crash leader at 1.19s'],
  })
  expect(says.en).toMatch(/\. Your change cancels the story’s crash and restart of Server A\.$/)
  expect(says.fr).toMatch(/modification annule le crash et le redémarrage du serveur A que prévoyait l’histoire\.$/)
})

test('the answer waits for the election that outlasts the story', async () => {
  const outcome = await tryWhatIf('consensus/how-raft-works', 10, { fault: 'crash s2 at 1140ms' })
  expect(outcome).toMatchObject({ isExtended: true, tellsStatus: true })
  expect(outcome.says.en).toMatch(/^s\d is the new leader, with 3 of 5 servers\./)
  expect(outcome.says.fr).toMatch(/^s\d est le nouveau leader/)
})

test('a lasting fault suspends a liveness claim, and is not said to have cured it', async () => {
  const { says } = await tryWhatIf('paxos/dueling-proposers', 3, { fault: 'delay +400ms on learner->* from 298ms' })
  expect(says.en).toMatch(/2 proposers are competing\.[^.]+\.$/)
})

test('only a violation that the sentence names can be explained', async () => {
  const unsafe = await tryWhatIf('idempotence/ask-again', 5, { parameters: { key: false } })
  expect(unsafe.says.fr).toMatch(/^Le service a effectué deux fois le même dépôt/)
  expect(unsafe.claim).toBeDefined()
  expect((await tryWhatIf(REPLICATION, 4, { parameters: { readFromLeader: false } })).claim).toBeUndefined()
})

test('a choreography takes the orders of a story about an orchestrated saga', async () => {
  const { says } = await tryWhatIf('saga/last-step-first', 4, { variant: 'choreography' })
  expect(says.en).not.toMatch(/does not take|no request succeeds/)
})
