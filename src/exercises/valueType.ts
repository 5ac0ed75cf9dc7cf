// Prints the types of a contract, and checks values against them.
import type { Json } from '../sim/json.ts'
import type { JsonObject, ValueType } from './contract.ts'

/** Returns the type in TypeScript's notation, plus the names `integer`, `NodeId` and `JSON`. */
export function printType(type: ValueType): string {
  if (typeof type === 'string') return type === 'node' ? 'NodeId' : type === 'json' ? 'JSON' : type
  if ('oneOf' in type) return type.oneOf.map((value) => (typeof value === 'string' ? `'${value}'` : value)).join(' | ')
  if ('orNull' in type) return `${printType(type.orNull)} | null`
  if ('listOf' in type) return `Array<${printType(type.listOf)}>`
  if ('mapOf' in type) return `Record<string, ${printType(type.mapOf)}>`
  const fields = Object.entries(type.object).map(([name, fieldType]) => `${name}: ${printType(fieldType)}`)
  return `{ ${fields.join(', ')} }`
}

export function isJsonObject(value: unknown): value is JsonObject {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
}

/** The innermost part of a value that has the wrong type. */
export interface Mismatch {
  /** Such as `vote.term` or `dead[0]`. */
  readonly path: string
  readonly type: ValueType
  readonly value: Json | undefined
}

/** Returns undefined if the value has the type. `path` names the value, and `nodes` lists the ids of the run's nodes. */
export function findMismatch(
  path: string,
  type: ValueType,
  value: Json | undefined,
  nodes: readonly string[],
): Mismatch | undefined {
  const mismatch = { path, type, value }
  const firstOf = (parts: readonly (readonly [string, ValueType, Json | undefined])[]) =>
    parts.map((part) => findMismatch(...part, nodes)).find((found) => found !== undefined)
  if (typeof type === 'string') return hasSimpleType(type, value, nodes) ? undefined : mismatch
  if ('oneOf' in type) return type.oneOf.includes(value as string) ? undefined : mismatch
  if ('orNull' in type) {
    const inner = value === null ? undefined : findMismatch(path, type.orNull, value, nodes)
    return inner?.path === path ? mismatch : inner
  }
  if ('listOf' in type)
    return Array.isArray(value)
      ? firstOf(value.map((item, index) => [`${path}[${index}]`, type.listOf, item]))
      : mismatch
  if (!isJsonObject(value)) return mismatch
  if ('mapOf' in type) return firstOf(Object.entries(value).map(([key, item]) => [`${path}.${key}`, type.mapOf, item]))
  if (!type.isExtensible && Object.keys(value).some((key) => !Object.hasOwn(type.object, key))) return mismatch
  return firstOf(Object.entries(type.object).map(([key, fieldType]) => [`${path}.${key}`, fieldType, value[key]]))
}

function hasSimpleType(type: ValueType & string, value: Json | undefined, nodes: readonly string[]): boolean {
  switch (type) {
    case 'number':
      return Number.isFinite(value)
    case 'integer':
      return Number.isSafeInteger(value)
    case 'node':
      return nodes.includes(value as string)
    case 'json':
      return value !== undefined
    default:
      return typeof value === type
  }
}
