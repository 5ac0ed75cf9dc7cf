// The captions of a failover, with and without the loss of a record.
import { expect, test } from 'vitest'
import { captionsOf, situationSpec } from '../../../pattern-parts/testing/simulate.ts'
import pattern from '../pattern.ts'

test('acks-one', () => {
  expect(captionsOf(pattern, situationSpec(pattern, 'acks-one'))).toMatchInlineSnapshot(`
    [
      "Producer 1 sends a record to Broker 1, the leader of partition 0.",
      "With acks=1 the leader acknowledges the record without waiting for its followers.",
      "The link between Broker 1 and Broker 3 is cut and drops every message.",
      "Broker 1 crashes and loses everything that is not on disk.",
      "The link between Broker 1 and Broker 3 is back to normal after 1 s, but Broker 1 is still down.",
      "Broker 1 has sent no heartbeat for 2.5 s, so the controller considers it dead.",
      "Broker 2 now leads partition 0, but it never received the record at offset 1. Acknowledged data is lost.",
    ]
  `)
})

test('leader-dies', () => {
  expect(captionsOf(pattern, situationSpec(pattern, 'leader-dies'))).toMatchInlineSnapshot(`
    [
      "Producer 1 sends a record to Broker 2, the leader of partition 1.",
      "Every in-sync replica has the record, so Broker 2 acknowledges it (acks=all).",
      "Broker 1 crashes and loses everything that is not on disk.",
      "Broker 1 has sent no heartbeat for 2 s, so the controller considers it dead.",
      "Broker 2 now leads partition 0. It has every acknowledged record, so nothing is lost.",
      "Group A falls behind, and its records wait in the log.",
      "Group A has caught up: its lag is back to normal.",
      "Broker 1 restarts after 7 s.",
    ]
  `)
})
