// The ways to divide the requests of any pattern. One side of a partition may be served, or reads but not writes.
import type { Pattern } from '../../pattern-api/definePattern.ts'
import type { RequestGroups } from '../../pattern-api/impact.ts'
import { formOf } from '../../sim/interventions/wording/wording.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { mention } from '../../text/mentions.ts'
import { NNBSP } from '../../text/punctuation.ts'

export const REQUEST: LocalizedText = { en: 'request', fr: 'requête' }

const NOUNS: Readonly<Record<string, LocalizedText>> = {
  read: { en: 'read', fr: 'lecture' },
  write: { en: 'write', fr: 'écriture' },
}
const KINDS: Readonly<Record<string, string>> = { get: 'read', put: 'write', delete: 'write' }

export function byKind({ operations }: Pattern): RequestGroups {
  function nameOf(kind: string): LocalizedText {
    const { en, fr } = formOf(kind, operations)?.title ?? { en: kind, fr: kind }
    return NOUNS[kind] ?? { en: `“${en}” request`, fr: `requête «${NNBSP}${fr}${NNBSP}»` }
  }
  return {
    keyOf: ({ operation }) => KINDS[operation.type] ?? operation.type,
    name: (kinds) => ({
      en: kinds.map((kind) => nameOf(kind).en).join(' or '),
      fr: kinds.map((kind) => nameOf(kind).fr).join(' ni '),
    }),
  }
}

export const BY_CLIENT: RequestGroups = {
  keyOf: ({ client }) => client,
  name: (clients) => ({
    en: `request from ${clients.map(mention).join(' or ')}`,
    fr: `requête de ${clients.map(mention).join(' ou de ')}`,
  }),
}
