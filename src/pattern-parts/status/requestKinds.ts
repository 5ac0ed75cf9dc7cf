// The kinds of request that a status counts apart. See `kindOf` in pattern-api/status.ts.
import type { LocalizedText } from '../../text/localizedText.ts'

export const READS: LocalizedText = { en: 'reads', fr: 'lectures' }
export const WRITES: LocalizedText = { en: 'writes', fr: 'écritures' }

/** For a store whose only read is `get`. */
export const readOrWrite = ({ operation }: { readonly operation: { readonly type: string } }): LocalizedText =>
  operation.type === 'get' ? READS : WRITES
