// Reads the spellings that the schema refuses, but that can mean only one thing: a number or a boolean in quotation
// marks, and an empty name. Any other empty field is left to be refused, since `retry:` could mean on or off.
import * as z from 'zod'
import { designSchema } from './schema.ts'

const DECIMAL = /^-?\d+(?:\.\d+)?$/

export const tidyDocument = (document: unknown): unknown => tidy(document, designSchema)

function tidy(value: unknown, schema: unknown): unknown {
  if (schema instanceof z.ZodDefault || schema instanceof z.ZodPrefault || schema instanceof z.ZodOptional)
    return tidy(value, schema.unwrap())
  if (typeof value === 'string') return unquote(value, schema)
  if (typeof value !== 'object' || value === null) return value
  if (Array.isArray(value)) {
    if (schema instanceof z.ZodTuple) return value.map((item, index) => tidy(item, schema.def.items[index]))
    return schema instanceof z.ZodArray ? value.map((item) => tidy(item, schema.element)) : value
  }
  const fields = Object.entries(value)
  if (schema instanceof z.ZodRecord)
    return Object.fromEntries(fields.map(([key, item]) => [key, tidy(item, schema.valueType)]))
  const shape = shapeOf(value, schema)
  if (!shape) return value
  const kept = fields.filter(([key, item]) => key !== 'name' || (item !== null && item !== ''))
  return Object.fromEntries(kept.map(([key, item]) => [key, tidy(item, shape[key])]))
}

function unquote(text: string, schema: unknown): unknown {
  if (schema instanceof z.ZodNumber && DECIMAL.test(text)) return Number(text)
  if (schema instanceof z.ZodBoolean && (text === 'true' || text === 'false')) return text === 'true'
  return text
}

/** In a union, the first field of a step says what it does, and anything else has a `kind`. */
function shapeOf(value: object, schema: unknown): z.ZodObject['shape'] | undefined {
  if (schema instanceof z.ZodObject) return schema.shape
  if (!(schema instanceof z.ZodUnion)) return undefined
  return schema.options
    .map((option) => (option as z.ZodObject).shape)
    .find((shape) =>
      shape.kind ? shape.kind.value === Reflect.get(value, 'kind') : `${Object.keys(shape)[0]}` in value,
    )
}
