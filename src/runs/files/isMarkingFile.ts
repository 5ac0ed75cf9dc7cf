// Tells a saved marking from other files. It is separate from the parser, which only the marking tools load.
import { decodeWithFallback } from './decodeText.ts'

/** Looks only at the start, so that a file that was cut short is still recognised, and reported as damaged. */
export function isMarkingFile(content: Uint8Array | string): boolean {
  const start = typeof content === 'string' ? content.slice(0, 100) : decodeWithFallback(content.subarray(0, 100)).text
  return /^\W*"faultlineMarking"\s*:/.test(start)
}
