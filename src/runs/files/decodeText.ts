import type { LocalizedText } from '../../text/localizedText.ts'
import { notUtf8 } from './fileErrorTexts.ts'

const ENCODINGS_BY_MARK: Readonly<Record<string, string>> = { '255,254': 'utf-16le', '254,255': 'utf-16be' }

/** Decodes UTF-8, or the UTF-16 that a byte order mark announces. No other encoding is guessed. */
export function decodeText(bytes: Uint8Array): { readonly text: string } | { readonly why: LocalizedText } {
  try {
    const text = new TextDecoder(ENCODINGS_BY_MARK[bytes.subarray(0, 2).join()], { fatal: true }).decode(bytes)
    // UTF-16 without its mark can be valid UTF-8.
    return text.includes('\0') ? { why: notUtf8 } : { text }
  } catch {
    return { why: notUtf8 }
  }
}

/** For a class's table and students' files only: a French Excel, or an old editor, saves in Windows-1252. */
export function decodeClassText(bytes: Uint8Array): { readonly text: string; readonly isGuessed: boolean } {
  const decoded = decodeText(bytes)
  if ('text' in decoded) return { text: decoded.text, isGuessed: false }
  return { text: new TextDecoder('windows-1252').decode(bytes), isGuessed: true }
}
