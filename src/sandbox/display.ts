// Computes what the stage and the inspector show for a learner's node, from its memory.
import type { Contract, Display, JsonObject } from '../exercises/contract.ts'
import { isJsonObject } from '../exercises/valueType.ts'
import { isBuiltInName, isStateName } from './names.ts'
import { tampered } from './problemTexts.ts'
import { decodeValue, refuse, requireType, toJson } from './values.ts'

/** How many fields the stage shows for a program that has no `show`. */
const DEFAULT_SHOWN_FIELDS = 2

export function readMemory(text: string): JsonObject {
  let parsed: JsonObject
  try {
    parsed = JSON.parse(text)
  } catch {
    refuse('tampered', tampered)
  }
  const memory = decodeValue(parsed)
  return isJsonObject(memory) ? memory : refuse('tampered', tampered)
}

/** Returns the state and the fields that the contract declares. Throws a `ProgramError` if one has the wrong type. */
export function declaredDisplay(
  memory: JsonObject,
  { states, fields = {} }: Contract,
  defaultState: string,
  nodeIds: readonly string[],
): Display {
  const present = Object.entries(fields).filter(([name, { optional }]) => !optional || memory[name] !== undefined)
  return {
    state: states ? String(requireType('node.state', { oneOf: states }, memory.state, nodeIds)) : defaultState,
    fields: Object.fromEntries(
      present.map(([name, { type }]) => [name, requireType(`node.${name}`, type, memory[name], nodeIds)]),
    ),
  }
}

/** For an open contract. A `node.state` that is not a short name is an ordinary field. */
export function openDisplay(memory: JsonObject, show: readonly string[] | undefined, declared: Display): Display {
  const state = isStateName(memory.state) ? memory.state : undefined
  const isField = (name: string) => !isBuiltInName(name) && !(state && name === 'state')
  const names = show ?? Object.keys(memory).filter(isField).slice(0, DEFAULT_SHOWN_FIELDS)
  const shown = Object.fromEntries(names.map((name) => [name, toJson(memory[name] ?? null)]))
  return { state: state ?? declared.state, fields: { ...declared.fields, shown } }
}

/**
 * Returns the rest of the memory and the program's own records, for the inspector. The keys begin with "node.", so that
 * they cannot be mistaken for the fields that a picture reads. A deleted field is shown as null, because a trace cannot
 * remove one.
 */
export function otherFields(
  memory: JsonObject,
  ownRecords: JsonObject,
  { states, fields = {} }: Contract,
  previous: JsonObject,
): JsonObject {
  const deleted = Object.keys(previous).filter((key) => key.startsWith('node.'))
  const others = Object.entries(memory).filter(
    ([name]) => !Object.hasOwn(fields, name) && !(states && name === 'state'),
  )
  return Object.fromEntries([
    ...deleted.map((key) => [key, null]),
    ...others.map(([name, value]) => [`node.${name}`, toJson(value)]),
    ...Object.entries(ownRecords).map(([key, value]) => [`node.disk.${key}`, toJson(decodeValue(value) ?? null)]),
  ])
}
