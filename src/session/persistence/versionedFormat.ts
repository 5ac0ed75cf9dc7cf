// The format of a stored value that is not also a file: a JSON object with the value's fields and a `version`.
// Raise the version only if an older release would misread the value, because that release then stops saving it.
import type { StoredFormat } from './storedValue.ts'

/** Parsed JSON that has not been validated. */
export type Fields = Readonly<Record<string, unknown>>

interface Options<T> extends Pick<StoredFormat<T>, 'scope' | 'merge'> {
  readonly version: number
  /** `fields` is empty if nothing is stored, or if the text is damaged or comes from a newer version. */
  parse(fields: Fields): T
  /** Converts the plain text that was stored before the value had a version. */
  fromPlainText?(text: string): Fields
}

/** A null value removes the entry. */
export function versionedFormat<T extends object | null>(options: Options<T>): StoredFormat<T> {
  const { version, parse, fromPlainText, ...storage } = options
  const isNewer = (text: string | null) => Number(parseFields(text).version) > version

  function readFields(text: string | null): Fields {
    if (text === null || isNewer(text)) return {}
    return fromPlainText && !text.startsWith('{') ? fromPlainText(text) : parseFields(text)
  }

  return {
    ...storage,
    isNewer,
    parse: (text) => parse(readFields(text)),
    print: (value) => (value === null ? null : JSON.stringify({ version, ...value })),
  }
}

/** Returns no fields if the text is not JSON. */
export function parseFields(text: string | null): Fields {
  try {
    return Object(JSON.parse(text ?? ''))
  } catch {
    return {}
  }
}
