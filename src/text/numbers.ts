// Number formats for drawings, captions and exported files.
import type { Language, LocalizedText } from './localizedText.ts'
import { NNBSP, withDecimalComma } from './punctuation.ts'

// Caches formats by language and precision, because creating an Intl.NumberFormat is too slow to do on every frame.
const formats = new Map<string, Intl.NumberFormat>()

/** Returns a cached format that groups digits. It shows exactly `decimals` decimals unless `maxDecimals` is given. */
export function numberFormatOf(lang: string, decimals: number, maxDecimals = decimals): Intl.NumberFormat {
  const key = `${lang} ${decimals} ${maxDecimals}`
  const format =
    formats.get(key) ??
    new Intl.NumberFormat(lang, { minimumFractionDigits: decimals, maximumFractionDigits: maxDecimals })
  formats.set(key, format)
  return format
}

/** Groups digits and shows up to three decimals: "12,345.679". */
export function formatNumber(value: number, lang: Language): string {
  return numberFormatOf(lang, 0, 3).format(value)
}

/** Shows every digit, without grouping: "12345.6789". */
export function formatExactNumber(value: number, lang: Language): string {
  return lang === 'fr' ? withDecimalComma(value) : String(value)
}

/** Shows up to one decimal, without grouping: "2", "2.5". */
export function formatTenths(value: number, lang: Language): string {
  return formatExactNumber(Math.round(value * 10) / 10, lang)
}

/**
 * "€1,200" and "−€12" in English; "1 200 €" and "−12 €" in French. A typed request can store any value in place of an
 * amount, so a value that is not a number is shown as it is.
 */
export function formatEuros(euros: unknown, lang: Language): string {
  if (typeof euros !== 'number') return String(euros)
  const sign = euros < 0 ? '−' : ''
  const magnitude = formatNumber(Math.abs(euros), lang)
  return lang === 'en' ? `${sign}€${magnitude}` : `${sign}${magnitude}${NNBSP}€`
}

/** `formatEuros`, for a text that is built in both languages at once. */
export function formatAmount(euros: unknown): LocalizedText {
  return { en: formatEuros(euros, 'en'), fr: formatEuros(euros, 'fr') }
}
