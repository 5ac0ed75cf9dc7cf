import type { RequestResult } from '../../../pattern-api/requestButton.ts'
import type { EndedRequest } from '../../../pattern-api/status.ts'
import { nameResult } from '../../../pattern-parts/requestResults.ts'
import type { CqrsTrace } from '../protocol/trace.ts'

export function describeResult({ completed: { value } }: EndedRequest<CqrsTrace>): RequestResult | undefined {
  return value && 'pieces' in value ? nameResult('items', 'articles', Number(value.pieces)) : undefined
}
