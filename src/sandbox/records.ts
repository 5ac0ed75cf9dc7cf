// Sorts what a program saves into the contract's records and the program's own. Own records are kept apart from the
// disk that the trace describes, so that no picture or monitor can mistake them for the pattern's. With an open
// contract the pattern reads no record, so they all go to that disk.
// Simplified: a save of own records alone takes no time and never fails, and they are lost with the disk but never corrupted.
import type { DiskRecord, JsonObject, ValueType } from '../exercises/contract.ts'
import { isJsonObject } from '../exercises/valueType.ts'
import type { Json } from '../sim/json.ts'
import { invalidRecordKey, unknownRecord } from './contractTexts.ts'
import { isBuiltInName } from './names.ts'
import { decodeValue, pickEncoded, printValue, refuse, requireEncoded, requireType } from './values.ts'

/** What one key of a `node.save` call writes. */
export interface SavedRecord {
  readonly key: string
  /** The value for the simulated disk. With an open contract, it is in the guest's encoding. */
  readonly declared?: Json
  /** In the guest's encoding: a whole own record, or the fields that the program has added to a declared one. */
  readonly own?: Json
}

interface SaveContext {
  readonly records: Readonly<Record<string, DiskRecord>>
  readonly isOpen: boolean | undefined
  readonly ownRecords: JsonObject
  readonly nodeIds: readonly string[]
}

/** Throws a `ProgramError` if the key is invalid, or if a declared record has the wrong type. */
export function sortRecord(
  key: Json | undefined,
  encoded: Json | undefined,
  { records, isOpen, ownRecords, nodeIds }: SaveContext,
): SavedRecord {
  if (typeof key !== 'string' || key === '' || isBuiltInName(key)) refuse('record', invalidRecordKey(printValue(key)))
  const value = decodeValue(encoded)
  const ownRecord = () => ({ key, own: value === undefined ? null : requireEncoded(encoded as Json) })
  if (isOpen) return { key, declared: ownRecord().own }
  const patterns = Object.keys(records)
  const spec = records[patterns.find((pattern) => matchesKey(pattern, key)) ?? '']
  if (!spec) {
    if (patterns.some((pattern) => isMisspelling(pattern, key)))
      refuse('record', unknownRecord(printValue(key), patterns))
    return ownRecord()
  }
  const wasOwn = Object.hasOwn(ownRecords, key)
  // Released runs wrote integers to the disk under such keys, and must keep their traces.
  if (spec.isReserved?.(key) === false && (wasOwn || !Number.isSafeInteger(value))) return ownRecord()
  const added = addedFields(spec.type, value)
  if (added.length === 0 && !wasOwn) return { key, declared: requireType(key, spec.type, value, nodeIds) }
  const rest = withoutFields(value, added)
  return { key, declared: requireType(key, spec.type, rest, nodeIds), own: pickEncoded(encoded, added) }
}

function matchesKey(pattern: string, key: string): boolean {
  return pattern.endsWith('*') ? key.startsWith(pattern.slice(0, -1)) : key === pattern
}

/** Only case and punctuation count, as in `voted_for` or `saga-1`: `tokens` may well be a record of its own beside `token`. */
function isMisspelling(pattern: string, key: string): boolean {
  const normalize = (name: string) => name.toLowerCase().replace(/[^a-z\d]/g, '')
  if (!pattern.endsWith('*')) return normalize(key) === normalize(pattern)
  return /^([a-z]*)\d+$/.exec(normalize(key))?.[1] === normalize(pattern)
}

/** An object that lacks a declared field is left whole, so that the error shows what the program wrote. */
function addedFields(type: ValueType, value: Json | undefined): string[] {
  if (typeof type === 'string' || !('object' in type) || !isJsonObject(value)) return []
  const names = Object.keys(type.object)
  const isComplete = names.every((name) => Object.hasOwn(value, name))
  return isComplete ? Object.keys(value).filter((name) => !names.includes(name)) : []
}

function withoutFields(value: Json | undefined, names: readonly string[]): Json | undefined {
  if (!isJsonObject(value)) return value
  return Object.fromEntries(Object.entries(value).filter(([name]) => !names.includes(name)))
}

/** Returns the records as the program reads them in `node.disk`. */
export function mergeRecords(disk: JsonObject, ownRecords: JsonObject): JsonObject {
  const merged = Object.entries(ownRecords).map(([key, own]) => {
    const declared = disk[key]
    // A corrupted object reads as null.
    if (declared === null) return [key, null]
    return [key, isJsonObject(declared) && isJsonObject(own) ? { ...declared, ...own } : own]
  })
  return { ...disk, ...Object.fromEntries(merged) }
}
