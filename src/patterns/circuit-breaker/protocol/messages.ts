// The messages between client, breaker and service. `call` is the id of the client's operation.
import type { Call } from '../../../pattern-parts/roles/messages.ts'

/** Client → breaker, and breaker → service while the breaker is closed. */
type Request = Call<'request'>

/** Breaker → service: a trial call in the half-open state. */
type Probe = Call<'probe'>

/** Service → breaker → client. The breaker also sends an error when a call times out. */
type Result = Call<'response'> | ServiceError
export type ServiceError = Call<'error', { readonly why: 'error' | 'timeout' }>

/** Breaker → client: the call was not attempted, and the client uses its fallback. */
type Rejected = Call<'rejected', { readonly fallback: true }>

export type ToBreaker = Request | Result
export type Message = Request | Probe | Result | Rejected
