// The captions name the cause of each event, with the numbers of the run.
import { expect, test } from 'vitest'
import { captionsOf, situationSpec } from '../../../pattern-parts/testing/simulate.ts'
import pattern from '../pattern.ts'

test('first-election', () => {
  expect(captionsOf(pattern, situationSpec(pattern, 'first-election'))).toMatchInlineSnapshot(`
    [
      "n2 has not heard from a leader for 165 ms, so it becomes a candidate and requests votes.",
      "n2 wins 3 of 5 votes and becomes the leader.",
      "The leader, n2, crashes. The cluster has no leader until it elects a new one.",
      "n4 has not heard from a leader for 170 ms, so it becomes a candidate and requests votes.",
      "n4 wins 3 of 5 votes and becomes the leader.",
      "n2 restarts after 700 ms.",
      "A network partition separates n4 and n5 from n1, n2 and n3.",
      "n2 has not heard from a leader for 254 ms, so it becomes a candidate and requests votes.",
      "n2 wins 3 of 5 votes and becomes the leader.",
      "The network heals.",
      "n4 discovers a newer term, 3, and steps down.",
    ]
  `)
})

test('bully-returns', () => {
  expect(captionsOf(pattern, situationSpec(pattern, 'bully-returns'))).toMatchInlineSnapshot(`
    [
      "n1 has not heard from a leader for 157 ms, so it starts an election.",
      "n5 has the highest rank, so it announces that it is the leader.",
      "The leader, n5, crashes. The cluster has no leader until it elects a new one.",
      "n3 has not heard from a leader for 167 ms, so it starts an election.",
      "No higher-ranked node has responded, so n4 becomes the leader.",
      "n5 has the highest rank, so it announces that it is the leader.",
      "n4 learns that a higher-ranked node, n5, is the leader, so it steps down.",
    ]
  `)
})

test('in French', () => {
  expect(captionsOf(pattern, situationSpec(pattern, 'bully-alone'), 'fr')).toMatchInlineSnapshot(`
    [
      "n5 a le rang le plus élevé : il annonce qu’il est leader.",
    ]
  `)
})
