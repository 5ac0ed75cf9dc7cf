interface MessageEvent {
  readonly message: { readonly type: string }
}

/** The events whose message has one of these types, narrowed so that its fields can be read. */
export function messagesOfType<Event extends MessageEvent, Type extends Event['message']['type']>(
  events: readonly Event[],
  ...types: readonly Type[]
) {
  const wanted: readonly string[] = types
  return events.filter((event): event is Event & { readonly message: { readonly type: Type } } =>
    wanted.includes(event.message.type),
  )
}
