/** Breaks a text into lines at its ordinary spaces. A text that needs more than `maxLines` ends with an ellipsis. */
export function wrapText(text: string, fits: (line: string) => boolean, maxLines = Infinity): string[] {
  const lines: string[] = []
  for (const word of text.match(/[^ \n]+/g) ?? []) {
    const longer = `${lines.at(-1)} ${word}`
    if (lines.length > 0 && fits(longer)) lines[lines.length - 1] = longer
    else if (lines.length < maxLines) lines.push(word)
    else return lines.with(-1, `${lines.at(-1)}…`)
  }
  return lines
}
