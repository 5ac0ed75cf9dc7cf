// User-facing strings about the offline copy.
import type { LocalizedText } from '../../../text/localizedText.ts'

export const offlineTexts = {
  saved: {
    en: 'Saved in this browser and available offline.',
    fr: 'Enregistré dans ce navigateur et disponible hors ligne.',
  },
  incomplete: { en: 'Saving for offline use…', fr: 'Enregistrement pour une utilisation hors ligne…' },
  unavailable: {
    en: 'Offline use is not available at this address or in this browser.',
    fr: 'Le mode hors ligne n’est pas disponible à cette adresse ou dans ce navigateur.',
  },
  updateReady: {
    en: 'A new version of Faultline is available. Updating will not affect your work.',
    fr: 'Une nouvelle version de Faultline est disponible. Votre travail sera conservé.',
  },
  update: { en: 'Update now', fr: 'Mettre à jour' },
  updating: {
    en: 'Updating… The page will reload shortly.',
    fr: 'Mise à jour en cours… La page va bientôt se recharger.',
  },
} as const satisfies Readonly<Record<string, LocalizedText>>
