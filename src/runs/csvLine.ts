// A row of a table: values quoted as RFC 4180 says, for a spreadsheet in the reader's language. One in French takes a
// comma for the decimal sign, and so has semicolons between fields.

/** Without it spreadsheets take a file for one in the alphabet of their country. */
export const BYTE_ORDER_MARK = '\uFEFF'

type Field = string | number | null

const SEPARATOR = { en: ',', fr: ';' }

export function csvLine(fields: readonly Field[], lang: 'en' | 'fr'): string {
  return `${fields.map((value) => field(value, lang)).join(SEPARATOR[lang])}\r\n`
}

function field(value: Field, lang: 'en' | 'fr'): string {
  if (value === null) return ''
  if (typeof value === 'number') return lang === 'fr' ? String(value).replace('.', ',') : String(value)
  // A spreadsheet would compute a text that begins like a formula: https://owasp.org/www-community/attacks/CSV_Injection
  const text = /^[=+\-@\t\r]/.test(value) ? `'${value}` : value
  return /["\r\n]/.test(text) || text.includes(SEPARATOR[lang]) ? `"${text.replaceAll('"', '""')}"` : text
}
