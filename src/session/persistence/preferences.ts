// User preferences that persist between visits: language, theme and the height of the timeline.
import { create } from 'zustand'
import type { Language } from '../../text/localizedText.ts'
import { createStoredValue } from './storedValue.ts'
import { type Fields, versionedFormat } from './versionedFormat.ts'

export type Theme = 'auto' | 'light' | 'dark'

/** The height in pixels of the timeline panel (the dock) in each of its modes, or null for the automatic height. */
export interface DockHeights {
  readonly lanes: number | null
  readonly charts: number | null
}

interface SavedPreferences {
  readonly lang: Language
  readonly theme: Theme
  readonly dockHeights: DockHeights
}

export interface Preferences extends SavedPreferences {
  setLang(lang: Language): void
  setTheme(theme: Theme): void
  setDockHeight(dock: keyof DockHeights, height: number | null): void
}

/** Ignores invalid stored values. The language defaults to the first of the browser's languages that we support. */
export function parsePreferences(fields: Fields, languages: readonly string[]): SavedPreferences {
  const { lang, theme, dockHeights } = fields
  const languageCodes = languages.map((language) => language.slice(0, 2).toLowerCase())
  return {
    lang: asLang(lang) ?? languageCodes.map(asLang).find((code) => code !== undefined) ?? 'en',
    theme: theme === 'light' || theme === 'dark' ? theme : 'auto',
    dockHeights: { lanes: heightOf(dockHeights, 'lanes'), charts: heightOf(dockHeights, 'charts') },
  }
}

function heightOf(heights: unknown, dock: keyof DockHeights): number | null {
  const height = Object(heights)[dock]
  return typeof height === 'number' && height > 0 ? height : null
}

function asLang(lang: unknown): Language | undefined {
  return lang === 'en' || lang === 'fr' ? lang : undefined
}

const languages = typeof navigator === 'undefined' ? [] : navigator.languages

const storedPreferences = createStoredValue(
  'faultline.preferences',
  versionedFormat({ version: 1, parse: (fields) => parsePreferences(fields, languages) }),
)

/** An open tab keeps its own preferences, so two tabs can show two languages. A new tab gets the latest of each. */
export const usePreferences = create<Preferences>()((set) => {
  function update(change: (current: SavedPreferences) => Partial<SavedPreferences>): void {
    storedPreferences.update((stored) => ({ ...stored, ...change(stored) }))
    set(change)
  }
  return {
    ...storedPreferences.read(),
    setLang: (lang) => update(() => ({ lang })),
    setTheme: (theme) => update(() => ({ theme })),
    setDockHeight: (dock, height) => update(({ dockHeights }) => ({ dockHeights: { ...dockHeights, [dock]: height } })),
  }
})
