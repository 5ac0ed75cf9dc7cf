// A fault on a link that carries heartbeats or a lease can change the leader, so it is never said to be off the requests' way.
// @module-tag long
import { expect, test } from 'vitest'
import { readInput } from '../../../src/api/simulate.ts'
import { createObserver } from '../../../src/impact/observer.ts'

const FAULTS = ['delay +100ms on', 'delay +3s on', 'drop 20% on', 'cut']

async function statusesOf(pattern: string, variant: string, line: string) {
  const input = await readInput({ pattern, variant, until: '8s', interventions: [`${line} from 2s`] })
  const { history } = createObserver(input.run, input.pattern)(input.run, input.run.until)
  return [2_100_000, 8_000_000].map((t) => history.statusAt(t))
}

test.each([
  ['leader-follower', 'async', 'leader->monitor', /can make the monitor replace a healthy leader\.$/],
  ['leader-follower', 'async', 'f1->monitor', /can make the monitor consider a healthy server down\.$/],
  ['split-brain', 'lease', 'n1->lock', /a healthy leader is replaced\.$/],
  ['split-brain', 'lease', 'n2--lock', /needs this link to take over the lease\.$/],
  ['split-brain', 'generation', 'n1->n2', /a healthy leader is replaced\.$/],
  ['split-brain', 'quorum', 'n1->n2', /a healthy leader is replaced\.$/],
  ['split-brain', 'manual', 'n1->n2', /may not know who leads\.$/],
  ['chain-replication', 'tail', 's2->master', /remove a healthy server\.$/],
  ['partitioned-log', 'kafka', 'b1->controller', /without heartbeats\.$/],
])('in %s (%s), a fault on %s says what it can set off', async (pattern, variant, link, risk) => {
  const [mild] = await statusesOf(pattern, variant, `${FAULTS[0]} ${link}`)
  expect([mild?.level, mild?.says.en]).toEqual(['working', expect.stringMatching(risk)])
  for (const fault of FAULTS)
    for (const status of await statusesOf(pattern, variant, `${fault} ${link}`))
      expect(status?.says.en, fault).not.toContain('that way')
})
