// Compares the claims of the unique ids with naive checks of the whole trace, on a program that sometimes breaks them.
import { expect, test } from 'vitest'
import { drawFaults } from '../../../src/exercises/common/workloadFaults.ts'
import { type RunResult, simulateSpec } from '../../../src/pattern-parts/testing/simulate.ts'
import { randomStream } from '../../../src/sim/random.ts'
import { clientCalls, eventsOf } from '../../crosscheck/naiveCheck.ts'
import { patternWith } from './play.ts'

const UNRELIABLE = `export default {
  on: {
    generate: (node, { id }) => node.after(node.random() < 0.1 ? 450 + 150 * node.random() : 1, 'answer', id),
    answer(node, { about }) {
      const request = { id: about, client: node.id.replace('n', 'c'), operation: 'generate' }
      node.reply(request, String(Math.floor(300 * node.random())))
    },
  },
}`

const LATENCY_US = 20_000
const ANSWER_US = 500_000

function hasDuplicate({ trace }: RunResult): boolean {
  const ids = clientCalls(trace)
    .filter(({ outcome }) => outcome === 'ok')
    .map(({ value }) => value)
  return new Set(ids).size < ids.length
}

/** Unlike the monitor, this looks at what the clients saw. */
function hasLateReply({ trace }: RunResult): boolean {
  return clientCalls(trace).some(({ client, start, end }) => {
    const due = start + LATENCY_US + ANSWER_US
    const countUntil = (type: 'node.crashed' | 'node.restarted', t: number) =>
      eventsOf(trace, type).filter((event) => event.node === client.replace('c', 'n') && event.t <= t).length
    const staysUp = countUntil('node.crashed', due) === countUntil('node.restarted', start + LATENCY_US)
    return staysUp && end > due + LATENCY_US
  })
}

test('the monitors agree with the naive checks', { tags: 'long' }, async () => {
  const pattern = await patternWith(UNRELIABLE)
  const outcomes = new Set<string>()
  for (let seed = 1; seed <= 40; seed++) {
    const random = randomStream(seed, 'faults')
    const asks = Array.from({ length: 24 }, (_, index) => `ask c${random.int(1, 3)} generate at ${60 * index + 0.5}ms`)
    const { interventions } = drawFaults(random, 'crashes', { nodes: 3, fromMs: 400, toMs: 2000 })
    const result = simulateSpec(pattern, {
      seed,
      parameters: { requestRate: 0, jitter: 0 },
      interventions: [...asks, ...interventions],
      untilMs: 2500,
    })
    const violations = ['ids-unique', 'ids-answered'].map((claim) => result.verdicts[claim] === 'violated')
    expect(violations, `seed ${seed}`).toEqual([hasDuplicate(result), hasLateReply(result)])
    outcomes.add(violations.join())
  }
  expect(outcomes.size).toBe(4)
})
