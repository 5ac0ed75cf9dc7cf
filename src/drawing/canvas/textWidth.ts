// Estimates how wide a text is. Layouts are pure functions, the same in every browser and in tests, so they cannot
// measure text in the DOM.
import { partitionPoint } from '../../sim/replay/partitionPoint.ts'

/** The widths of Inter's letters in em, on the generous side. The first match applies. */
const LETTER_WIDTHS: readonly (readonly [RegExp, number])[] = [
  // Combining accents, joiners and skin tones.
  [/\p{Emoji_Modifier}|[\u0300-\u036f]|\u200d|\u2060/u, 0],
  // Half of a flag, and the selector that turns a symbol into an emoji.
  [/\p{Regional_Indicator}|\ufe0f/u, 0.63],
  [/\p{Emoji_Presentation}/u, 1.25],
  // Chinese, Japanese and Korean.
  [/[\u2e80-\ud7ff]/, 1],
  [/[\u202f]/, 0.18],
  [/[ijlI.,:;’'\s]/, 0.29],
  [/[frt()/-]/, 0.38],
  [/[←→∞]/, 0.95],
  [/[mwœMWŒ%@…✓✗]/, 0.9],
  [/[A-Z0-9+=×]/, 0.68],
]

/** The parts of a joined emoji after its first, which add nothing to its width. */
const JOINED_PART = /\u200d\p{Extended_Pictographic}\ufe0f?/gu

/** In em. A picture writes much the same texts in every frame, and the same letters in all its texts. */
const knownWidths = new Map<string, number>()
const MAX_KNOWN_WIDTHS = 2000

function emsOf(text: string): number {
  const known = knownWidths.get(text)
  if (known !== undefined) return known
  const letters = [...text.replace(JOINED_PART, '')]
  const ems =
    letters[0] === text
      ? (LETTER_WIDTHS.find(([pattern]) => pattern.test(text))?.[1] ?? 0.6)
      : letters.reduce((sum, letter) => sum + emsOf(letter), 0)
  if (knownWidths.size >= MAX_KNOWN_WIDTHS) knownWidths.clear()
  knownWidths.set(text, ems)
  return ems
}

/** Returns the width in px of a text whose font size is `size` px. */
export function estimateTextWidth(text: string, size: number, bold = false): number {
  return (bold ? 1.05 : 1) * (emsOf(text) * size)
}

/** Shortens a text, with an ellipsis, until it fits. At worst, only the ellipsis is left. */
export function shortenToFit(text: string, fits: (text: string) => boolean): string {
  if (fits(text)) return text
  const letters = [...text]
  const cutAfter = (count: number) => `${letters.slice(0, count).join('').trimEnd()}…`
  return cutAfter(partitionPoint(letters.length - 1, (count) => !fits(cutAfter(count + 1))))
}
