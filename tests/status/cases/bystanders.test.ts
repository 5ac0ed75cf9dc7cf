// A status names the fault that does the harm, and not the first one that its rules meet.
import { describe, expect, test } from 'vitest'
import { type DesignRunDescription, type RunDescription, readInput } from '../../../src/api/simulate.ts'
import { createObserver } from '../../../src/impact/observer.ts'
import type { Pattern } from '../../../src/pattern-api/definePattern.ts'
import { resolveSettings } from '../../../src/pattern-api/settings.ts'
import type { Status } from '../../../src/pattern-api/status.ts'
import { balancerFields } from '../../../src/patterns/load-balancing/protocol/routing.ts'
import { loadPattern } from '../../../src/patterns/loadPattern.ts'
import { registry } from '../../../src/patterns/registry.ts'
import { nodeNamer } from '../../../src/text/nodeNames.ts'
import { exampleDesign } from '../../tools/exampleDesigns.ts'
import { sample } from '../../tools/level.ts'

type Description = RunDescription | DesignRunDescription

async function play(description: Description) {
  const { run, pattern } = await readInput({ seed: 1, until: '12s', ...description })
  const { history, lastNodes } = createObserver(run, pattern)(run, run.until)
  const { level, says } = history.statusAt(run.until) as Status
  const balancer = run.pattern === 'load-balancing' ? lastNodes().find(({ id }) => id === 'balancer') : undefined
  return { level, says: says.en, outOfRotation: balancerFields.of(balancer).down ?? [] }
}

const statusOf = async (description: Description): Promise<string> => (await play(description)).says

/** Each ordered pair of the nodes that can answer with errors. */
function listPairs(pattern: Pattern, variant: string): (readonly [culprit: string, bystander: string])[] {
  const ids = pattern
    .topology(resolveSettings(pattern, variant, {}), variant, 1)
    .nodes.filter(({ role, member }) => pattern.roles[role]?.answersErrors && member !== 'away')
    .map(({ id }) => id)
  // The rules meet the nodes in this order, so a late culprit catches the most.
  return ids.toReversed().flatMap((culprit) => ids.filter((id) => id !== culprit).map((id) => [culprit, id] as const))
}

const patterns = (await Promise.all(registry.map(({ id }) => loadPattern(id)))) as Pattern[]
const variants = patterns
  .flatMap((pattern) => pattern.variants.map(({ id }) => [pattern.card.id, id, listPairs(pattern, id)] as const))
  .filter(([, , pairs]) => pairs.length > 0)

test.each(variants)(
  '%s, %s: 1% of errors do not take the blame for 50%',
  { tags: 'long' },
  async (pattern, variant, pairs) => {
    const blamed: string[] = []
    for (const [culprit, bystander] of sample(pairs)) {
      const [harmful, negligible] = [`fail 50% at ${culprit} from 2s`, `fail 1% at ${bystander} from 2s`]
      const alone = await play({ pattern, variant, interventions: [harmful] })
      if (alone.level === 'working' || !alone.says.includes('50%')) continue
      for (const interventions of [
        [harmful, negligible],
        [negligible, harmful],
      ]) {
        const { says, outOfRotation } = await play({ pattern, variant, interventions })
        if (outOfRotation.includes(culprit)) continue
        if (/\b1%/.test(says) && !says.includes('50%')) blamed.push(`${interventions.join(', ')}: ${says}`)
      }
    }
    expect(blamed).toEqual([])
  },
)

const harmfulAt = (node: string) => [`fail 50% at ${node} from 2s`, `drop 50% on ${node}--* from 2s`]
const mildAt = (node: string) => [
  `delay +5ms on ${node}->* from 2s`,
  `drop 1% on ${node}--* from 2s`,
  `slow ${node} x1.1 from 2s`,
  `fail 1% at ${node} from 2s`,
]

/** Each pair of a harmful fault and a mild one, on two of the first, the second and the last server. */
function listMixedFaults(pattern: Pattern) {
  const variant = pattern.variants[0]?.id ?? ''
  const topology = pattern.topology(resolveSettings(pattern, variant, {}), variant, 1)
  const servers = topology.nodes.filter(({ role, member }) => !pattern.roles[role]?.client && member !== 'away')
  const ids = [...new Set([servers.at(-1), servers[1], servers[0]].flatMap((node) => node?.id ?? []))]
  const canFail = (id: string) => servers.some((node) => node.id === id && pattern.roles[node.role]?.answersErrors)
  const linesAt = (id: string, linesOf: typeof mildAt) =>
    linesOf(id).filter((line) => canFail(id) || !line.startsWith('fail'))
  const nameOf = (id: string) => new RegExp(`\\b${nodeNamer(topology, 'en')(id)}\\b`, 'i')
  return ids.flatMap((culprit) =>
    linesAt(culprit, harmfulAt).map((harmful) => ({
      harmful,
      culprit: nameOf(culprit),
      others: ids
        .filter((id) => id !== culprit)
        .toReversed()
        .flatMap((id) => linesAt(id, mildAt).map((mild) => ({ mild, bystander: nameOf(id) }))),
    })),
  )
}

test.each(patterns.map((pattern) => [pattern.card.id, listMixedFaults(pattern)] as const))(
  '%s: a mild fault of any kind does not take the blame for errors or loss',
  { tags: 'long' },
  async (pattern, cases) => {
    const blamed: string[] = []
    for (const { harmful, culprit, others } of sample(cases, 2)) {
      const alone = await statusOf({ pattern, interventions: [harmful] })
      if (!culprit.test(alone) || !alone.includes(' failed')) continue
      for (const { mild, bystander } of sample(others)) {
        const says = await statusOf({ pattern, interventions: [mild, harmful] })
        if (says.includes(' failed') && bystander.test(says) && !culprit.test(says))
          blamed.push(`${mild}, ${harmful}: ${says}`)
      }
    }
    expect(blamed).toEqual([])
  },
)

type Case = readonly [pattern: string, faults: readonly string[], says: RegExp]

async function expectStatus(...[pattern, faults, says]: Case): Promise<void> {
  const interventions = faults.map((fault) => `${fault} from 2s`)
  expect(await statusOf({ pattern, interventions })).toMatch(says)
  expect(await statusOf({ pattern, interventions: interventions.toReversed() })).toMatch(says)
}

describe('the status names', { tags: 'long' }, () => {
  test.each<Case>([
    ['timeout', ['fail 1% at shop', 'fail 50% at payment'], /^The Payments service fails 50% of calls\./],
    ['load-balancing', ['drop 1% on s1--*', 'drop 50% on s4--*'], /^The links of Server 4 lose 50%/],
    ['service-registry', ['delay +1ms on s1->*', 'delay +400ms on s7->*'], /^Instance 7 sends everything 400 ms late/],
  ])('the strongest of faults that all get calls: %s, %j', expectStatus)

  test.each<Case>([
    ['load-balancing', ['fail 30% at s1', 'fail 90% at s4'], /^Server 1 fails 30% of calls\./],
    ['message-queue', ['delay +400ms on queue->*', 'delay +600ms on c1->*'], /^The queue sends everything 400 ms late/],
    ['sidecar', ['slow app x20', 'slow collector x30'], /^The app /],
    ['publish-subscribe', ['slow broker x20', 'slow sub1 x30'], /^The broker /],
  ])('the weaker fault if the stronger is absorbed, off the path or out of rotation: %s, %j', expectStatus)

  test.each<Case>([
    [
      'distributed-cache',
      ['drop 30% on app1--*', 'drop 50% on app2--*'],
      /^The links of App [12] and App [12] lose messages/,
    ],
  ])('both faults if it has room for them: %s, %j', expectStatus)

  test.each<Case>([
    [
      'bulkhead',
      ['delay +100ms on client--app', 'fail 60% at b'],
      /^The Search service fails 60% of calls, and the link between the client and the shop adds 100 ms\./,
    ],
    [
      'load-balancing',
      ['slow balancer x1.1', 'fail 20% at s1', 'fail 50% at s4'],
      /^Server 4 fails 50% of calls, and the load balancer is 1\.1 times slower\. \d+ of the last 20 requests failed/,
    ],
  ])('the errors behind a count of failures, beside the fault that the rules meet first: %s, %j', expectStatus)

  test('a subscriber that loses messages, beside one that fails more often and loses none', async () => {
    const interventions = [
      'fail 24% at email from 2.681s',
      'partition analytics,email | bus | users,gift at 3.982s',
      'heal at 4.596s',
      'fail 60% at analytics from 7.335s',
      'reorder on bus--email from 10.031s to 11.128s',
    ]
    const parameters = { arrivals: 'regular', jitter: 500, latency: 250, keepAlive: 1000, persistence: false }
    const run = { pattern: 'publish-subscribe', variant: 'bus', seed: 76457, until: '11.5s', parameters, interventions }
    expect(await statusOf(run)).toMatch(
      /^The Analytics service fails on 60% of messages\. The Email service fails too, and the bus keeps no copy/,
    )
  })

  test('the highest share of errors in a design', async () => {
    const interventions = ['fail 1% at api-1 from 1s', 'fail 50% at db from 1s']
    expect(await statusOf({ design: exampleDesign('cold-cache'), until: '3s', interventions })).toMatch(
      /fails 50% of calls/,
    )
  })
})
