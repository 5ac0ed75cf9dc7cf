// How a service handles a request with an idempotency key (draft-ietf-httpapi-idempotency-key-header-09, §2.6 and
// §2.7). Another fingerprint gets 422, even while the key is in progress (§2.4).
// Simplified: keys never expire (Stripe keeps them for at least 24 hours), and they all belong to one client.

import type { Body } from '../../../pattern-parts/roles/messages.ts'
import type { Reply, Request } from './trace.ts'

/** What is stored under a key: the request's fingerprint, and its result, which is null while it is in progress. */
export type KeyRecord = {
  readonly print: string
  readonly answer: number | string | null
}

/** Two requests are the same if they have the same fingerprint (§2.4). */
export const fingerprintOf = (request: Request) =>
  `${request.type} ${request.type === 'add' ? request.amount : request.email}`

const BAD_REQUEST = { type: 'error', status: 400, permanent: true } as const

/** Returns an error if a deposit has an invalid amount or lacks a required key; otherwise null. */
export function validate(request: Request, isKeyRequired: boolean): Body<Reply> | null {
  if (request.type !== 'add') return null
  const { amount, key } = request
  if (typeof amount !== 'number' || amount <= 0) return { ...BAD_REQUEST, about: 'amount' }
  return isKeyRequired && key === undefined ? BAD_REQUEST : null
}

/** The responses to a request whose key is known. keyMachine.ts chooses among them. */
export const RESPONSES = {
  respondMismatch: () => ({ type: 'error', status: 422, permanent: true }),
  respondConflict: () => ({ type: 'conflict', status: 409 }),
  replay: (answer) => ({ type: 'response', status: 200, value: answer as number | string, replayed: true }),
} satisfies Record<string, (answer: KeyRecord['answer']) => Body<Reply>>
