import type { Card } from '../../../pattern-api/definePattern.ts'

export const card: Card = {
  id: 'physical-clocks',
  family: 'coordination',
  title: { en: 'Physical clocks (NTP)', fr: 'Horloges physiques (NTP)' },
  summary: {
    en: 'Every clock drifts. Asking a time server limits the error and tells you how large it may be, but never removes it.',
    fr: 'Toute horloge dérive. Interroger un serveur de temps limite l’erreur et permet de la borner, sans jamais la supprimer.',
  },
  synonyms: [
    'clock synchronization',
    'clock synchronisation',
    'time synchronization',
    'Network Time Protocol',
    'NTP',
    'ntpd',
    'chrony',
    'Cristian',
    'clock drift',
    'time server',
    'synchronisation des horloges',
    'dérive d’horloge',
    'serveur de temps',
  ],
  symptoms: [
    {
      says: { en: 'The clock jumps backwards', fr: 'L’horloge revient en arrière' },
      situation: 'backward-step',
    },
    {
      says: { en: 'Servers disagree about the time', fr: 'Les serveurs n’ont pas la même heure' },
      situation: 'free-running',
    },
    {
      says: { en: 'A synchronized clock is still wrong', fr: 'Une horloge synchronisée reste décalée' },
      situation: 'one-way-delay',
    },
  ],
}
