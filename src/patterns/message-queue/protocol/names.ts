// How a message's number appears in the queue's disk keys.
const KEY_PREFIX = 'message '

export const keyOf = (message: number) => KEY_PREFIX + message

export const messageInKey = (key: string) => Number(key.slice(KEY_PREFIX.length))
