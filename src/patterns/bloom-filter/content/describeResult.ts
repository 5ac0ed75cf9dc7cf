import type { RequestResult } from '../../../pattern-api/requestButton.ts'
import type { EndedRequest } from '../../../pattern-api/status.ts'

export function describeResult({ operation, completed: { value } }: EndedRequest): RequestResult | undefined {
  if (operation.type !== 'get') return undefined
  return value ? { en: 'found', fr: 'clé trouvée' } : { en: 'not found', fr: 'clé absente' }
}
