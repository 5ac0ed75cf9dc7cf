// Removes from a text what saving its file again may change: spacing, the spelling of a date, leading zeros, and the
// characters that Windows-1252 lacks.

export type Normalize = (text: string) => string

/** A date in figures, with its year first or last, and perhaps a time. */
const DATE =
  /^(?:(\d{4})[-/.])?(\d\d?)[-/.](\d\d?)(?:[-/.](\d{4}|\d\d))?(?:,?[ T](\d\d?):(\d\d)(?::(\d\d))?(?: ?([AP])M)?(?: [A-Z]{3,4}[\d:+-]*)?)?$/
/** Excel's CSV has a question mark in place of each of these. */
const NOT_WINDOWS_1252 = /[^\0-ÿ€‚ƒ„…†‡ˆ‰Š‹ŒŽ‘’“”•–—˜™š›œžŸ]/g
/** A space matters only between two words or numbers. */
const OPTIONAL_SPACE = /(?<![\p{L}\p{N}]) | (?![\p{L}\p{N}])/gu

/** Takes all the texts of each file. What one of them may have lost, such as the seconds of its times, is ignored in both. */
export function createNormalize(files: readonly (readonly string[])[]): Normalize {
  const tidied = files.map((texts) => texts.map(tidy))
  const isNarrow = tidied.some((texts) => texts.every((text) => text.search(NOT_WINDOWS_1252) < 0))
  const hasSeconds = tidied.every((texts) => texts.some((text) => Number(DATE.exec(text)?.[7]) > 0))
  return (written) => {
    const text = tidy(written)
    if (/^\d+$/.test(text)) return text.replace(/^0+(?=\d)/, '')
    // Nothing but question marks would be left of a text in another script, and it could then be any other.
    const isNarrowed = isNarrow && /[a-z\d]/i.test(text)
    const compact = (isNarrowed ? text.replace(NOT_WINDOWS_1252, '?') : text).replace(OPTIONAL_SPACE, '')
    return normalizeDate(text, hasSeconds) ?? compact
  }
}

function tidy(text: string): string {
  return text.normalize().replace(/\s+/g, ' ').trim()
}

/** The day and the month may be in either order. Returns null for any other text, such as “1-2-10”. */
function normalizeDate(text: string, hasSeconds: boolean): string | null {
  const [, yearFirst, first, second, yearLast, hour, minute = 0, seconds = 0, half] = DATE.exec(text) ?? []
  const year = yearFirst ?? yearLast
  if (!year || (yearFirst && yearLast) || (year.length < 4 && !hour)) return null
  const hours = half ? (Number(hour) % 12) + (half === 'P' ? 12 : 0) : (hour ?? 0)
  const dayAndMonth = [first, second].map(Number).sort((a, b) => a - b)
  return [year.slice(-2), ...dayAndMonth, hours, minute, hasSeconds ? seconds : 0].map(Number).join(' ')
}
