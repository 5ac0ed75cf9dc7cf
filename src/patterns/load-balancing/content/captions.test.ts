// @module-tag long
import { expect, test } from 'vitest'
import { captionsOf, situationSpec } from '../../../pattern-parts/testing/simulate.ts'
import pattern from '../pattern.ts'

test('one-crashes', () => {
  expect(captionsOf(pattern, situationSpec(pattern, 'one-crashes'))).toMatchInlineSnapshot(`
    [
      "The load balancer sends this request to Server 1, and the next one to the next server in turn.",
      "Server 2 crashes and loses everything that is not on disk.",
      "Server 2 is down but the load balancer is still using it, so this request is lost.",
      "After 3 failed health checks in a row, the load balancer sends no more requests to Server 2.",
      "Server 2 restarts after 7 s.",
      "After 2 successful health checks in a row, the load balancer puts Server 2 back in rotation.",
    ]
  `)
})

test('one-is-slow-and-gets-less', () => {
  expect(captionsOf(pattern, situationSpec(pattern, 'one-is-slow-and-gets-less'))).toMatchInlineSnapshot(`
    [
      "The load balancer sends this request to Server 1, because no server has fewer active requests.",
      "Server 3 now runs 4 times slower.",
      "Server 3 takes 239 ms to respond to its health check. That is slow but within the timeout, so it stays in rotation.",
    ]
  `)
})

test('three-ways-to-be-ill', () => {
  expect(captionsOf(pattern, situationSpec(pattern, 'three-ways-to-be-ill'))).toMatchInlineSnapshot(`
    [
      "The load balancer sends this request to Server 1, and the next one to the next server in turn.",
      "Server 3 now runs 4 times slower.",
      "Server 3 takes 156 ms to respond to its health check. That is slow but within the timeout, so it stays in rotation.",
      "After 3 failed health checks in a row, the load balancer sends no more requests to Server 2.",
      "After 3 failed health checks in a row, the load balancer sends no more requests to Server 1.",
      "Server 3 is back to normal after 6.5 s.",
      "After 2 successful health checks in a row, the load balancer puts Server 2 back in rotation.",
      "After 2 successful health checks in a row, the load balancer puts Server 1 back in rotation.",
    ]
  `)
})

test('nobody-serves', () => {
  expect(captionsOf(pattern, situationSpec(pattern, 'nobody-serves'))).toMatchInlineSnapshot(`
    [
      "The load balancer sends this request to Server 1, and the next one to the next server in turn.",
      "The database now runs 20 times slower.",
      "All 4 servers have failed their health checks, so the load balancer rejects every request.",
      "The database is back to normal after 7 s.",
      "After 2 successful health checks in a row, the load balancer puts Server 1, Server 2, Server 3 and Server 4 back in rotation.",
    ]
  `)
})

test('the-balancer-falls', () => {
  expect(captionsOf(pattern, situationSpec(pattern, 'the-balancer-falls'))).toMatchInlineSnapshot(`
    [
      "The load balancer sends this request to Server 1, and the next one to the next server in turn.",
      "The load balancer crashes and loses everything that is not on disk.",
      "The primary’s advertisements have stopped, so the standby load balancer takes over the virtual IP address and its traffic.",
      "The load balancer restarts after 8 s.",
    ]
  `)
})
