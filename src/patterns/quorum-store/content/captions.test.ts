// The captions of two situations.
import { expect, test } from 'vitest'
import { createObserver } from '../../../impact/observer.ts'
import { captionsOf, simulateSpec, situationSpec } from '../../../pattern-parts/testing/simulate.ts'
import pattern from '../pattern.ts'

test('sloppy-is-stale', () => {
  expect(captionsOf(pattern, situationSpec(pattern, 'sloppy-is-stale'))).toMatchInlineSnapshot(`
    [
      "Replica 3 forwards the write to other replicas of x, and waits for a write quorum of 2.",
      "The write quorum is reached, so Replica 3 tells Client 2 that the write has succeeded.",
      "A network partition separates Client 2, Replica 4 and Replica 5 from the other nodes.",
      "Replica 5 is not responding, so Replica 2 stands in for it and saves the write as a hint.",
      "Replica 4 asks other replicas for x, and waits for a read quorum of 2.",
      "Client 2 reads x = 1, although x = 2 was already acknowledged. No node in the read quorum has that write.",
      "The network heals.",
      "Hinted handoff: Replica 5 is reachable again, and Replica 2 has delivered the writes that it missed.",
    ]
  `)
})

test('unknown', () => {
  expect(captionsOf(pattern, situationSpec(pattern, 'unknown'))).toMatchInlineSnapshot(`
    [
      "Replica 5 crashes and loses everything that is not on disk.",
      "Replica 3 forwards the write to other replicas of x, and waits for a write quorum of 3.",
      "Client 1 received no acknowledgement of x = 5, so it cannot know whether the write took effect.",
      "Replica 3 asks other replicas for x, and waits for a read quorum of 2.",
    ]
  `)
})

test('a node that a full disk stops is not said to crash', () => {
  const captions = captionsOf(pattern, { interventions: ['disk full r1 from 0s'], untilMs: 5000 })
  expect(captions).toContain('Replica 1 cannot write to its full disk, so it stops.')
})

test.each([
  ['r1--r2', 'either'],
  ['r1->r2', 'Replica 2'],
  ['r2->r1', 'Replica 1'],
])('after a cut of %s, the status agrees with the caption on who misses writes', (link, who) => {
  const spec = { interventions: [`cut ${link} from 1s`], untilMs: 8000 }
  const { run } = simulateSpec(pattern, spec)
  const { history } = createObserver(run, pattern)(run, run.until)
  expect(history.statusAt(1_010_000)?.says.en.replace(/\s/g, ' ')).toContain(`but ${who} may miss writes`)
  const caption = captionsOf(pattern, spec).find((text) => text.includes('misses the write'))
  expect(caption).toMatch(who === 'either' ? /^Replica\s[12] / : who)
})
