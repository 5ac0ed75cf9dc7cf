// Decodes a file saved as UTF-8 or UTF-16, with or without a byte order mark. Legacy encodings cannot be told apart
// reliably, so they are rejected instead of guessed.
import type { LocalizedText } from '../../text/localizedText.ts'
import { notText, notUtf8 } from './fileErrorTexts.ts'

export function decodeText(bytes: Uint8Array): { readonly text: string } | { readonly why: LocalizedText } {
  const encoding = detectEncoding(bytes)
  const text = decode(bytes, encoding)
  if (text !== null) return { text }
  return { why: encoding === 'utf-8' ? notUtf8(firstInvalidLine(bytes)) : notText }
}

/**
 * Like `decodeText`, but reads any other file as Windows-1252, the encoding in which Excel and old editors save. Use it
 * only where a wrong guess can do no more than misspell a name or a comment.
 */
export function decodeWithFallback(bytes: Uint8Array): { readonly text: string; readonly isGuessed: boolean } {
  const decoded = decodeText(bytes)
  if ('text' in decoded) return { text: decoded.text, isGuessed: false }
  // Without `stream`, some versions of Node decode Windows-1252 as Latin-1, which has no œ.
  return { text: new TextDecoder('windows-1252').decode(bytes, { stream: true }), isGuessed: true }
}

/**
 * Detects UTF-16 by its byte order mark, or by a zero among the first two bytes, since our files start with an ASCII
 * character.
 */
function detectEncoding([first = 1, second = 1]: Uint8Array): 'utf-8' | 'utf-16le' | 'utf-16be' {
  if ((first === 0xff && second === 0xfe) || (first !== 0 && second === 0)) return 'utf-16le'
  if ((first === 0xfe && second === 0xff) || (first === 0 && second !== 0)) return 'utf-16be'
  return 'utf-8'
}

function decode(bytes: Uint8Array, encoding: string): string | null {
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes)
  } catch {
    return null
  }
}

const LINE_FEED = 10

/** Returns the number of the first line that is not valid UTF-8, counting from 1. */
function firstInvalidLine(bytes: Uint8Array): number {
  let line = 1
  let from = 0
  for (let to = bytes.indexOf(LINE_FEED); to >= 0 && decode(bytes.subarray(from, to), 'utf-8') !== null; ) {
    from = to + 1
    to = bytes.indexOf(LINE_FEED, from)
    line += 1
  }
  return line
}
