// Chooses between a singular and a plural. The first page and the worker both load this file, so it holds nothing else.
import type { Language } from './localizedText.ts'

/** Returns the form that agrees with `count`. In French, 0 and 1.5 take the singular; in English, only 1 does. */
export function pluralize(lang: Language, count: number, singular: string, plural: string): string {
  const size = Math.abs(count)
  return (lang === 'fr' ? size < 2 : size === 1) ? singular : plural
}
