import { expect, test } from 'vitest'
import { stepRun } from '../pattern-api/initialRuns.ts'
import { findStory } from '../pattern-api/prediction.ts'
import { loadPattern } from '../patterns/loadPattern.ts'
import { checkRun } from '../runs/checkRun.ts'
import { twinOf } from '../runs/comparison.ts'
import { takeOver } from '../runs/takeOver.ts'
import { parseLine } from '../sim/interventions/syntax/parse.ts'
import type { Settings } from '../sim/run.ts'
import { describeWhatIf } from './whatIf.ts'

interface Change {
  readonly variant?: string
  readonly parameters?: Settings
  readonly fault?: string
}

/** `step` counts from 1. */
async function tryWhatIf(path: string, step: number, { fault, parameters = {}, ...change }: Change) {
  const [patternId = '', storyId] = path.split('/')
  const pattern = await loadPattern(patternId)
  const walkthrough = findStory(pattern, storyId)
  if (!pattern || !walkthrough) throw new Error(`There is no story ${path}.`)
  const story = stepRun(pattern, walkthrough, step - 1)
  const added = (fault ? [parseLine(fault)] : []).flatMap((line) => (line.ok ? line.intervention : []))
  const interventions = [...takeOver(story.interventions, added, pattern), ...added]
  const run = { ...twinOf(story, { ...change, parameters }, pattern), interventions }
  expect([added.length, checkRun(run, pattern)]).toEqual([fault ? 1 : 0, []])
  return describeWhatIf(story, run, pattern)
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
    'With your change, the system is not back to normal at the end, unlike in the story.',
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
    'With your change, the claim “Consistency (linearizability)” is violated, but the claim “Availability” is no longer violated.',
  ],
  [
    'a latency',
    'commit-timestamps/waiting-out-the-clock',
    4,
    { variant: 'hybrid' },
    'With your change, the median latency is 100 ms instead of 701 ms.',
  ],
  [
    'the faults that a fault has cancelled',
    'two-phase-commit/all-or-nothing',
    4,
    { fault: 'crash coordinator at 216ms' },
    'With your change, which cancels 3 faults of the story, the system ends up stopped instead of working.',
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

test('a fault that replaces the story’s crash is not taken for its cure', async () => {
  const { says } = await tryWhatIf(REPLICATION, 4, { fault: 'crash f1 at 1170ms' })
  expect(says.en).toMatch(/^With your change, and without the story’s crash of Server A, /)
  expect(says.fr).toMatch(/^Avec votre modification, et sans le crash du serveur A /)
})

test('a lasting fault suspends a liveness claim, and is not said to have cured it', async () => {
  const { says } = await tryWhatIf('paxos/dueling-proposers', 3, { fault: 'delay +400ms on learner->* from 298ms' })
  expect(says.en).toBe('Your change causes no new violation.')
})

test('only a violation that the sentence names can be explained', async () => {
  const unsafe = await tryWhatIf('idempotence/ask-again', 5, { parameters: { key: false } })
  expect(unsafe.says.fr).toMatch(/^Avec votre modification, la propriété «.+» est violée\.$/)
  expect(unsafe.claim).toBeDefined()
  expect((await tryWhatIf(REPLICATION, 4, { parameters: { readFromLeader: false } })).claim).toBeUndefined()
})

test('a choreography takes the orders of a story about an orchestrated saga', async () => {
  const { says } = await tryWhatIf('saga/last-step-first', 4, { variant: 'choreography' })
  expect(says.en).not.toMatch(/does not take|no request succeeds/)
})
