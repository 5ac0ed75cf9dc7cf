// Tells whether a program exports an `invariant`, without running it. The page asks this of any link that it opens, so
// this is a linear scan: a parser can take seconds on a strange source. warnings.ts reports an invariant that it misses.

import { tokensOf } from './tokens.ts'

export function declaresInvariant(source: string): boolean {
  if (!source.includes('invariant')) return false
  const tokens = tokensOf(source)
  const start = findExportedObject(tokens)
  if (start < 0) return false
  let depth = 1
  for (let index = start + 1; index < tokens.length && depth > 0; index++) {
    const token = tokens[index] as string
    const isKey = depth === 1 && ['{', ',', 'async'].includes(tokens[index - 1] as string)
    if (isKey && /^['"]?invariant['"]?$/.test(token)) return true
    if ('{(['.includes(token)) depth += 1
    if ('})]'.includes(token)) depth -= 1
  }
  return false
}

/** Returns the index of its opening brace, or -1. The export may name a variable that holds the object. */
function findExportedObject(tokens: readonly string[]): number {
  const indexAfter = (keywords: readonly string[], word: string | undefined) =>
    tokens.findIndex((token, index) => token === word && keywords.includes(tokens[index - 1] as string))
  const exported = indexAfter(['export'], 'default')
  if (exported < 0) return -1
  const name = tokens[exported + 1]
  const declared = name === '{' ? -1 : indexAfter(['const', 'let', 'var'], name)
  return tokens.indexOf('{', declared < 0 ? exported : tokens.indexOf('=', declared))
}
