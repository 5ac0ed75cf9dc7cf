// The messages of the shared client and server: their types, and the titles and tones of the generic ones.
import type { MessageStyle } from '../../pattern-api/role.ts'
import type { TraceTypes } from '../../sim/trace.ts'

/** `call` is the id of the client's operation. `attempt` counts from 1, and is absent if the client never retries. */
export type CallHeader = { readonly call: number; readonly attempt?: number }

/** A request or a reply, with its own fields. Several types give one message each. */
export type Call<Type extends string, Fields = unknown> = Type extends string
  ? { readonly type: Type } & CallHeader & Fields
  : never

/** The requests and replies among a pattern's messages. */
export type CallOf<T extends TraceTypes> = string extends T['message']['type']
  ? T['message'] & CallHeader
  : Extract<T['message'], CallHeader>

/** A request or a reply, before the shared role adds its header. */
export type Body<M> = { readonly [Field in keyof M as Exclude<Field, keyof CallHeader>]: M[Field] }

export const REQUEST_STYLES = {
  request: {
    name: { en: 'a request', fr: 'une requête' },
    title: { en: 'A request.', fr: 'Une requête.' },
    tone: 'request',
  },
} satisfies Record<string, MessageStyle>

export const RESPONSE_STYLES = {
  response: {
    name: { en: 'a response', fr: 'une réponse' },
    title: { en: 'A successful response.', fr: 'Une réponse de succès.' },
    tone: 'answer',
  },
  error: {
    name: { en: 'an error', fr: 'une erreur' },
    title: { en: 'An error response.', fr: 'Une réponse d’erreur.' },
    tone: 'error',
  },
} satisfies Record<string, MessageStyle>
