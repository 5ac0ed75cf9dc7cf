import type { Language } from '../../../text/localizedText.ts'

/** `at` is in ms since 1970. The seconds tell apart namesakes that were saved within a minute. */
export function formatDate(at: number, language: Language, { hasSeconds = false } = {}): string {
  return new Date(at).toLocaleString(language, { dateStyle: 'medium', timeStyle: hasSeconds ? 'medium' : 'short' })
}
