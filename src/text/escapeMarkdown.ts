/**
 * Returns Markdown that shows this text as it is, on one line, whether in a heading, a paragraph, a list or a table. It
 * also keeps addresses from becoming links, and GitHub from seeing emoji codes or formulas.
 */
export function escapeMarkdown(text: string): string {
  return text
    .replace(/\p{Bidi_Control}/gu, '')
    .replace(/[\p{Cc}\p{Zl}\p{Zp} ]+/gu, ' ')
    .trim()
    .replace(/[\\`*_[\]<>|&~#$@]|:(?=\S)|(?<=www)\.|^[-+=]|(?<=^\d+)[.)](?= |$)/gi, '\\$&')
}
