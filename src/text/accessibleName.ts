/**
 * Returns the name of a control that shows fewer or other words than its description. A user of voice control says the
 * words that they see, so the name must include them (WCAG 2.5.3).
 */
export function accessibleName(description: string, shown?: string): string {
  return !shown || wordsOf(description).includes(wordsOf(shown)) ? description : `${description}, ${shown}`
}

function wordsOf(text: string): string {
  return ` ${text.toLowerCase()} `.replace(/[^\p{L}\p{N}]+/gu, ' ')
}
