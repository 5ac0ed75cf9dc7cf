// Values for a pattern's `describeResult` and `acknowledgesWrite`.
import type { RequestResult } from '../pattern-api/requestButton.ts'
import type { EndedRequest } from '../pattern-api/status.ts'
import { formatShortValue } from '../sim/formatValue.ts'
import type { Json } from '../sim/json.ts'
import type { LocalizedText } from '../text/localizedText.ts'
import { NNBSP } from '../text/punctuation.ts'

/** For a pattern whose requests only hand work in. */
export const accepted = (): RequestResult => 'accepted'

/** "owner: n56". */
export function nameResult(en: string, fr: string, value: string | number | LocalizedText): LocalizedText {
  const text = typeof value === 'object' ? value : { en: value, fr: value }
  return { en: `${en}: ${text.en}`, fr: `${fr}${NNBSP}: ${text.fr}` }
}

/** A list stands for concurrent values. */
export function describeValue(value: Json): LocalizedText {
  const values = [value ?? []].flat().map(formatShortValue)
  if (values.length === 0) return { en: 'no value', fr: 'aucune valeur' }
  return values.length > 1
    ? nameResult('values', 'valeurs', values.join(', '))
    : nameResult('value', 'valeur', values.join())
}

/** For a store whose operation `get` returns a key's value. */
export function describeRead({ operation, completed }: EndedRequest): LocalizedText | undefined {
  return operation.type === 'get' ? describeValue(completed.value) : undefined
}

/** For a store whose other operations all write. */
export function isWrite({ operation }: EndedRequest): boolean {
  return operation.type !== 'get' && operation.type !== 'list'
}
