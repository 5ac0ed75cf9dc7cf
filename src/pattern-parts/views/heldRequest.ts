// A picture that shows one request at a time stays on one that an `ask` line has sent, such as the user's, until a moment
// after it has ended. The workload's requests go on meanwhile.
import { type Caption, type Captions, liftCaption } from '../../pattern-api/caption.ts'
import { US_PER_S } from '../../sim/time.ts'
import type { TraceEvent, TraceTypes } from '../../sim/trace.ts'

export type HeldRequest = { readonly id: number; readonly untilUs: number } | null

const LINGER_US = 2 * US_PER_S

export function nextHeld(held: HeldRequest, event: TraceEvent<TraceTypes>): HeldRequest {
  // Only the workload's requests have no cause.
  if (event.type === 'operation.invoked' && event.cause !== undefined)
    return { id: event.id, untilUs: Number.MAX_SAFE_INTEGER }
  if (event.type === 'operation.completed' && event.id === held?.id)
    return { id: held.id, untilUs: event.t + LINGER_US }
  return held && event.t < held.untilUs ? held : null
}

/**
 * Amid traffic, tells the held request even if its captions have been shown before, and leaves out those of the others.
 * `requestOf` returns the id of the request that a message is about.
 */
export function aboutHeldRequest<T extends TraceTypes>(
  captions: Captions<unknown, T>,
  { requestRate }: { readonly requestRate: number },
  requestOf: (message: T['message']) => number | undefined = () => undefined,
): Captions<unknown, T> {
  if (requestRate === 0) return captions
  const wrapped: Captions<{ readonly held: HeldRequest; readonly inner: unknown }, T> = {
    start: { held: null, inner: captions.start },
    next(before, event, emit, id) {
      const held = nextHeld(before.held, event)
      function pass(caption: Caption): void {
        const request = 'message' in event ? requestOf(event.message) : 'client' in event ? event.id : undefined
        const lifted = liftCaption<typeof before>(caption, ({ inner }) => inner)
        if (held && request === held.id)
          emit({ ...lifted, ...(caption.once && { once: `${caption.once} ${held.id}` }) })
        else if (!held || request === undefined || caption.explains) emit(lifted)
      }
      const inner = captions.next(before.inner, event, pass, id)
      return held === before.held && inner === before.inner ? before : { held, inner }
    },
  }
  return wrapped
}
