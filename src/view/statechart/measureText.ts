// Estimates text widths without the DOM, so that a statechart has the same layout in every browser and in tests. The
// table holds the advance widths of Inter Semibold (the wider of the two weights used) in hundredths of an em, rounded
// up.

const FONT_SIZE = 14
export const LINE_HEIGHT = 18

const WIDTH_GROUPS: readonly (readonly [hundredths: number, characters: string])[] = [
  [27, ' ijlîï\u202f'],
  [32, "!,.:;I’·'`|"],
  [37, '()[]t/\\1fr'],
  [47, '-_{}"^'],
  [57, '*?Laàâksxzç'],
  [62, '257EFJbcdehnopquvyéèêëôùûüÉÈÊ«»'],
  [67, '034689#$&+<=>BPRSTZg~'],
  [72, 'DKXY'],
  [77, 'ACGHNOQUVÀ'],
  [87, 'w→'],
  [95, 'Mm…'],
]

const CHAR_WIDTHS = new Map(
  WIDTH_GROUPS.flatMap(([hundredths, characters]) => [...characters].map((character) => [character, hundredths])),
)
const FALLBACK_WIDTH = 102

/** Returns an upper bound on the width of a line, in px. */
export function textWidth(text: string): number {
  let hundredths = 0
  for (const character of text) hundredths += CHAR_WIDTHS.get(character) ?? FALLBACK_WIDTH
  return Math.ceil((hundredths * FONT_SIZE) / 100)
}

/** Truncates text to `maxWidth` px, adding an ellipsis if anything was removed. */
export function truncateText(text: string, maxWidth: number): string {
  if (textWidth(text) <= maxWidth) return text
  let end = text.length - 1
  while (end > 1 && textWidth(`${text.slice(0, end)}…`) > maxWidth) end -= 1
  return `${text.slice(0, end)}…`
}
