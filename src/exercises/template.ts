import type { Language, LocalizedText } from '../text/localizedText.ts'

/** A tag for template literals. It writes an exercise's starting code once, with its comments in both languages. */
export function localizeTemplate(code: TemplateStringsArray, ...comments: readonly LocalizedText[]): LocalizedText {
  const inLanguage = (lang: Language) => code.map((part, index) => part + (comments[index]?.[lang] ?? '')).join('')
  return { en: inLanguage('en'), fr: inLanguage('fr') }
}

/** True if the code is this template, unedited, in either language. */
export function isTemplate(code: string | null, template: LocalizedText): boolean {
  return code === template.en || code === template.fr
}
