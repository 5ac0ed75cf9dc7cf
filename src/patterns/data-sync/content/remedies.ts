// The changes of settings that can prevent a violation, best first.
import type { Remedy } from '../../../pattern-api/remedy.ts'
import type { SyncSettings } from '../parameters.ts'

export const remedies: readonly Remedy<SyncSettings>[] = [
  {
    id: 'freshCopy',
    title: { en: 'Send a fresh copy after a long absence', fr: 'Recharger toute la liste après une longue absence' },
    cost: {
      en: 'A device that may have missed a purged tombstone downloads the whole list again.',
      fr: 'Un appareil qui a pu manquer un tombstone purgé télécharge de nouveau toute la liste.',
    },
    parameters: { freshCopy: true },
  },
  {
    id: 'versionVectors',
    title: { en: 'Compare versions by their vectors', fr: 'Comparer les versions par leurs vecteurs' },
    cost: {
      en: 'Each version carries one counter per device, and users must resolve the conflicts.',
      fr: 'Chaque version porte un compteur par appareil, et les utilisateurs doivent résoudre les conflits.',
    },
    parameters: { versionVectors: true },
  },
  {
    id: 'gracePeriod',
    title: { en: 'Keep tombstones for 60 days', fr: 'Conserver les tombstones pendant 60 jours' },
    cost: {
      en: 'Tombstones take up space for longer, and an absence can still outlast them.',
      fr: 'Les tombstones occupent de la place plus longtemps, et une absence peut toujours dépasser ce délai.',
    },
    parameters: { graceTime: 60 },
  },
  {
    id: 'fullSync',
    title: { en: 'Send the whole list at each sync', fr: 'Envoyer toute la liste à chaque synchronisation' },
    cost: {
      en: 'Each sync grows with the list, even when nothing has changed.',
      fr: 'Chaque synchronisation grossit avec la liste, même quand rien n’a changé.',
    },
    variant: 'bidirectional',
  },
]
