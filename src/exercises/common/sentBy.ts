import type { MessageSent, TraceEvent, TraceTypes } from '../../sim/trace.ts'

/** The event in which a message of this type is sent. */
export type Sent<T extends TraceTypes, Type extends T['message']['type']> = MessageSent<T> & {
  readonly message: { readonly type: Type }
}

/** Returns `sending` and `sentBy` for a pattern's own messages. */
export function sendingTests<T extends TraceTypes>() {
  /** Returns a test for the events in which any node sends a message of one of these types. */
  function sending<Type extends T['message']['type']>(...types: readonly Type[]) {
    const wanted: readonly string[] = types
    return (event: TraceEvent<T>): event is Sent<T, Type> =>
      event.type === 'message.sent' && wanted.includes(event.message.type)
  }

  /** Like `sending`, for one sender. */
  function sentBy<Type extends T['message']['type']>(node: string, ...types: readonly Type[]) {
    const isSent = sending(...types)
    return (event: TraceEvent<T>): event is Sent<T, Type> => isSent(event) && event.from === node
  }

  return { sending, sentBy }
}
