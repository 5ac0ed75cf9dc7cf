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
  [/[\u202f]/, 0.13],
  [/[ijlI.,:;’'\s]/, 0.29],
  [/[frt()/-]/, 0.38],
  [/[mwœMWŒ%@→…]/, 0.9],
  [/[A-Z0-9+=×]/, 0.68],
]

/** The parts of a joined emoji after its first, which add nothing to its width. */
const JOINED_PART = /\u200d\p{Extended_Pictographic}\ufe0f?/gu

const knownWidths = new Map<string, number>()

function measureLetter(letter: string): number {
  const width = LETTER_WIDTHS.find(([letters]) => letters.test(letter))?.[1] ?? 0.6
  knownWidths.set(letter, width)
  return width
}

/** Returns the width in px of a text whose font size is `size` px. */
export function estimateTextWidth(text: string, size: number, bold = false): number {
  let ems = 0
  for (const letter of text.replace(JOINED_PART, '')) ems += knownWidths.get(letter) ?? measureLetter(letter)
  return (bold ? 1.05 : 1) * (ems * size)
}

/** Shortens a text, with an ellipsis, until it fits. At worst, only the ellipsis is left. */
export function shortenToFit(text: string, fits: (text: string) => boolean): string {
  if (fits(text)) return text
  const letters = [...text]
  const cutAfter = (count: number) => `${letters.slice(0, count).join('').trimEnd()}…`
  return cutAfter(partitionPoint(letters.length - 1, (count) => !fits(cutAfter(count + 1))))
}
