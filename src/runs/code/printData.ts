// Prints a program's data as its author would write it, from the sandbox's encoding.
import type { JsonObject } from '../../exercises/contract.ts'
import { isJsonObject } from '../../exercises/valueType.ts'
import type { GuestCall } from '../../sandbox/guestRuntime.ts'
import { printValue } from '../../sandbox/values.ts'
import type { Json } from '../../sim/json.ts'
import type { FieldRow } from './handledEvent.ts'
import type { NodeData } from './recordHandlers.ts'

/** A change is hard to spot in a longer value, which is therefore split into its parts. */
const VALUE_LENGTH_MAX = 40
const PARTS_MAX = 20

const isName = (key: string) => /^[\p{L}_$][\p{L}\w$]*$/u.test(key)
const printKey = (key: string) => (isName(key) || /^\d+$/.test(key) ? key : printValue(key))
const printAccess = (key: string) => (isName(key) ? `.${key}` : `[${printKey(key)}]`)

export function printData(value: Json | undefined): string {
  if (Array.isArray(value)) return `[${value.map(printData).join(', ')}]`
  if (!isJsonObject(value)) return printValue(value)
  if (value.$undefined) return 'undefined'
  if (typeof value.$number === 'string') return value.$number
  if (value.$set) return `Set(${printData(value.$set)})`
  if (value.$map) return `Map(${printData(value.$map)})`
  const entries = Object.entries(value).map(([key, part]) => `${printKey(key)}: ${printData(part)}`)
  return entries.length === 0 ? '{}' : `{ ${entries.join(', ')} }`
}

/** The contents of a saved record are left to the table of fields, unless one of the `later` calls replaces them. */
export function printCall(call: GuestCall, later: readonly GuestCall[]): string {
  const [method, ...args] = call
  if (method !== 'save') return `${method}(${args.map(printData).join(', ')})`
  const replacedKeys = later.flatMap(recordsOf).map(({ key }) => key)
  const records = recordsOf(call).map(({ key, value }) => {
    const code = printData(value)
    return { key, code: /^[[{]|^(Map|Set)\(/.test(code) && !replacedKeys.includes(key) ? '…' : code }
  })
  const [first] = records
  if (first && records.length === 1) return `save(${printData(first.key)}, ${first.code})`
  return `save({ ${records.map(({ key, code }) => `${printKey(String(key))}: ${code}`).join(', ')} })`
}

/** The sandbox reports the records of a `save` as alternating keys and values. */
function recordsOf([method, ...args]: GuestCall) {
  return method === 'save'
    ? args.flatMap((key, index) => (index % 2 === 0 ? [{ key, value: args[index + 1] }] : []))
    : []
}

export function compareFields(before: NodeData, after: NodeData): FieldRow[] {
  const read = (text: string | null) => partsOf(JSON.parse(text ?? '{}')) ?? {}
  const rows = [
    ...compareParts('', read(before.memory), read(after.memory)),
    ...compareParts('disk', read(before.disk), read(after.disk)),
  ]
  return [...rows.filter(isChanged), ...rows.filter((row) => !isChanged(row))]
}

const isChanged = ({ before, after }: FieldRow) => before !== after

function compareParts(path: string, before: JsonObject, after: JsonObject): FieldRow[] {
  return Object.keys({ ...before, ...after }).flatMap((access) =>
    compareValues((path + access).replace(/^\./, ''), before[access], after[access]),
  )
}

function compareValues(name: string, before: Json | undefined, after: Json | undefined): FieldRow[] {
  const print = (value: Json | undefined) => (value === undefined ? null : printData(value))
  const row = { name, before: print(before), after: print(after) }
  const isLong = [row.before, row.after].some((text) => text !== null && text.length > VALUE_LENGTH_MAX)
  const [partsBefore, partsAfter] =
    isLong && isChanged(row) && !isShifted(before, after) ? [before, after].map(partsOf) : []
  const parts = partsBefore && partsAfter ? compareParts(name, partsBefore, partsAfter) : []
  const shown = parts.length > PARTS_MAX ? parts.filter(isChanged) : parts
  return shown.some(isChanged) && shown.length <= PARTS_MAX ? shown : [row]
}

/** True if items entered or left a list before its end. Compared by index, all the later ones would seem to have changed. */
function isShifted(before: Json | undefined, after: Json | undefined): boolean {
  if (!Array.isArray(before) || !Array.isArray(after)) return false
  return before.length !== after.length && printData(before.at(-1)) === printData(after.at(-1))
}

/** Returns the parts of an array, an object or a Map, keyed by the code that reads them. */
function partsOf(value: Json | undefined): JsonObject | undefined {
  if (typeof value !== 'object' || value === null || '$set' in value || '$number' in value) return undefined
  return Object.fromEntries(
    '$map' in value && Array.isArray(value.$map)
      ? value.$map.filter(Array.isArray).map(([key, part]) => [`.get(${printData(key)})`, part])
      : Object.entries(value).map(([key, part]) => [printAccess(key), part]),
  )
}
