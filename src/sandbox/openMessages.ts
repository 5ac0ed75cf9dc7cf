// The messages that the nodes of an open contract invent for each other. Only the program reads them, so their fields
// stay in the guest's encoding, and a Map or a Set arrives as it was sent.
import { isJsonObject } from '../exercises/valueType.ts'
import type { Json } from '../sim/json.ts'
import type { Message } from '../sim/trace.ts'
import { fieldsNotObject } from './contractTexts.ts'
import { findTypeProblem, isBuiltInName } from './names.ts'
import * as texts from './openTexts.ts'
import { printValue, refuse, requireEncoded } from './values.ts'

interface Sender {
  readonly handlers: readonly string[]
  readonly nodeIds: readonly string[]
}

/** The keys with which the guest encodes values that are not plain objects. */
const ENCODING_KEYS = ['$map', '$set', '$number']

/** Throws a `ProgramError` if the message could not be handled, or would lose a field on its way. */
export function buildOpenMessage(type: Json | undefined, encoded: Json | undefined, sender: Sender): Message {
  if (typeof type !== 'string') refuse('message', texts.invalidType(printValue(type)))
  const problem = findTypeProblem(type)
  if (problem) refuse('message', problem)
  if (!sender.handlers.includes(type)) refuse('message', texts.messageWithoutHandler(type))
  const given = requireEncoded(encoded ?? {})
  if (!isJsonObject(given) || ENCODING_KEYS.some((key) => key in given))
    refuse('message', fieldsNotObject(type, ['value']))
  const { from, $undefined: _, ...fields } = given
  // A node's id is let through, so that a program can forward an event that it has received.
  if (from !== undefined && !sender.nodeIds.includes(from as string)) refuse('message', texts.fromReplaced)
  const reserved = Object.keys(fields).find((name) => name === 'type' || isBuiltInName(name))
  if (reserved) refuse('message', texts.reservedField(reserved))
  return { type, ...fields }
}

/** Returns the fields as JSON text in the guest's encoding. */
export function readOpenFields({ type: _, ...fields }: Message): string {
  return JSON.stringify(fields)
}
