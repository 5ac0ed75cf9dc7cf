import { expect, test } from 'vitest'
import { captionsOf, situationSpec } from '../../../pattern-parts/testing/simulate.ts'
import pattern from '../pattern.ts'

test('needs-human', () => {
  expect(captionsOf(pattern, situationSpec(pattern, 'needs-human'))).toMatchInlineSnapshot(`
    [
      "Saga 1 starts. The orchestrator calls the services in turn, and each one commits its own step.",
      "For saga 1, the orchestrator tells the Stock service to reserve the items.",
      "For saga 1, the orchestrator tells the Payment service to charge the card.",
      "For saga 1, the orchestrator tells the Delivery service to book the delivery.",
      "The Stock service now returns an error for every request.",
      "The Delivery service rejects its step of saga 1, so any earlier steps must be compensated.",
      "To compensate saga 1, the orchestrator tells the Payment service to refund the payment.",
      "To compensate saga 1, the orchestrator tells the Stock service to release the items.",
      "The Stock service returns an error, which may be transient, for saga 1.",
      "Too many attempts have failed, so saga 1 is stuck until an operator steps in.",
      "The Stock service is back to normal after 2.1 s.",
      "To compensate saga 1, the orchestrator tells the Order service to cancel the order.",
      "Saga 1 has nothing left to compensate, so the client is told that its request failed.",
    ]
  `)
})

test('outbox', () => {
  expect(captionsOf(pattern, situationSpec(pattern, 'outbox'))).toMatchInlineSnapshot(`
    [
      "The Product service has committed its step of saga 1, and publishes an event to say so.",
      "The Price service has committed its step of saga 1, and publishes an event to say so.",
      "The Metadata service has committed its step of saga 1, and publishes an event to say so.",
      "The Product service crashes and loses everything that is not on disk.",
      "The Product service restarts after 510 ms.",
    ]
  `)
})

test('a crashed service is retried, and then compensated', () => {
  const captions = captionsOf(pattern, situationSpec(pattern, 'giving-up')).join('\n')

  expect(captions).toMatch(/is down, so saga 1 gets no reply.*repeats that command until the Delivery service is back/s)
})
