// Builds the messages that a program sends, and reads those that it receives. The fields that a program adds to the
// contract's travel under one key, `own`, so that the pattern's nodes, pictures and monitors never mistake them for theirs.
import type { JsonObject, OutgoingMessage } from '../exercises/contract.ts'
import { isJsonObject } from '../exercises/valueType.ts'
import { findNearestWord } from '../sim/interventions/syntax/nearestWord.ts'
import type { Json } from '../sim/json.ts'
import type { NodeInput } from '../sim/model.ts'
import type { Message } from '../sim/trace.ts'
import { fieldsNotObject, unknownField } from './contractTexts.ts'
import { decodeValue, pickEncoded, refuse, requireType } from './values.ts'

/**
 * `encoded` is the program's object of fields, in the guest's encoding. The declared fields are put in the contract's
 * order, so that the trace does not depend on their order in the program.
 */
export function buildMessage(
  type: string,
  spec: OutgoingMessage,
  encoded: Json | undefined,
  nodeIds: readonly string[],
  input: NodeInput,
): Message {
  const names = Object.keys(spec.fields)
  const fields = decodeValue(encoded) ?? {}
  if (!isJsonObject(fields)) refuse('message', fieldsNotObject(type, names))
  const expected = spec.expects?.(fields, input)
  if (expected && 'why' in expected) refuse('message', expected.why)
  // `from` is ignored, so that a program can forward the event that it has received.
  const ownNames = Object.keys(fields).filter((name) => name !== 'from' && !names.includes(name))
  const misspelt = findMisspeltField(spec, fields, ownNames)
  if (misspelt !== undefined) refuse('message', unknownField(type, misspelt, names))
  const declared = Object.entries(spec.fields)
    .filter(([name, { optional }]) => !optional || fields[name] !== undefined)
    .map(([name, field]) => [
      name,
      requireType(`${type}.${name}`, expected?.types[name] ?? field.type, fields[name], nodeIds),
    ])
  const message = { type, ...Object.fromEntries(declared), ...spec.constantFields }
  return ownNames.length === 0 ? message : { ...message, own: pickEncoded(encoded, ownNames) }
}

/** Returns the undeclared field that seems to stand for a declared one that is absent. */
function findMisspeltField(spec: OutgoingMessage, fields: JsonObject, ownNames: readonly string[]): string | undefined {
  const absent = Object.entries(spec.fields).filter(([name]) => fields[name] === undefined)
  const absentNames = absent.map(([name]) => name)
  const similar = ownNames.find((name) => findNearestWord(name, absentNames) !== undefined)
  return similar ?? (absent.some(([, { optional }]) => !optional) ? ownNames[0] : undefined)
}

/** Returns the fields that the sender's program added, as JSON text in the guest's encoding. */
export function readOwnFields({ own }: JsonObject): string | undefined {
  return own === undefined ? undefined : JSON.stringify(own)
}
