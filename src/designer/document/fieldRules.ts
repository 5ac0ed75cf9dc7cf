// Reads from the schema what a field accepts, so that a form cannot disagree with the format.
import * as z from 'zod'
import { routeShare } from './schema.ts'

export interface NumberRule {
  readonly type: 'number'
  readonly min: number
  readonly max: number
  readonly isInteger: boolean
}

type FieldRule =
  NumberRule | { readonly type: 'switch' } | { readonly type: 'choice'; readonly options: readonly string[] }

export function ruleOf(field: unknown): FieldRule {
  if (field instanceof z.ZodDefault || field instanceof z.ZodOptional) return ruleOf(field.unwrap())
  if (field instanceof z.ZodBoolean) return { type: 'switch' }
  if (field instanceof z.ZodEnum) return { type: 'choice', options: field.options.map(String) }
  if (field instanceof z.ZodNumber) return numberRule(field)
  throw new Error('This field is not a number, a switch or a choice.')
}

function numberRule({ minValue, maxValue, format }: z.ZodNumber): NumberRule {
  return {
    type: 'number',
    min: minValue ?? 0,
    max: maxValue ?? Number.MAX_SAFE_INTEGER,
    isInteger: format === 'safeint',
  }
}

export const SHARE_RULE = numberRule(routeShare)

/** The part of the schema that describes one object, such as a retry policy. */
export interface ObjectSchema {
  readonly shape: Readonly<Record<string, unknown>>
}

/** Picks the schema of one kind of component or objective. */
export function schemaOfKind(union: { readonly options: readonly z.ZodObject[] }, kind: string): ObjectSchema {
  return union.options.find(({ shape }) => shape.kind.value === kind) as ObjectSchema
}
