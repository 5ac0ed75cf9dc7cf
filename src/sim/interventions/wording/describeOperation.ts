import type { AskArgument } from '../../intervention.ts'
import type { Json } from '../../json.ts'
import type { Operation } from '../../trace.ts'
import { describeRequest } from './describeRequest.ts'
import { formOf, type Wording } from './wording.ts'

/** Describes an operation of the trace in the same words as the `ask` intervention that would start it. */
export function describeOperation({ type, ...fields }: Operation, wording: Wording): string {
  const { key, value, ...others } = fields
  const isAssignment = formOf(type, wording.operations)?.arguments === 'assignment'
  const entries: (readonly [string, Json])[] =
    isAssignment && key !== undefined && value !== undefined
      ? [[String(key), value], ...Object.entries(others)]
      : Object.entries(fields)
  const args = entries.map(([name, json]): AskArgument => [name, toDisplayedValue(json, isAssignment)])
  return describeRequest(type, args, wording)
}

/**
 * A workload may store an identifier such as 108 as a string. It is shown as a number, so that it has no quotes. In an
 * assignment the value is the user's data, where "7" and 7 differ.
 */
function toDisplayedValue(json: Json, isAssignment: boolean): AskArgument[1] {
  if (typeof json === 'object') return JSON.stringify(json)
  return !isAssignment && typeof json === 'string' && /^[1-9]\d{0,14}$/.test(json) ? Number(json) : json
}
