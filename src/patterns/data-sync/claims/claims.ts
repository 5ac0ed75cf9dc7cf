// The claims of data synchronization: deletions are final, conflicts are detected, and the replicas converge.

import { finishesInTime } from '../../../pattern-parts/claims/finishesInTime.ts'
import { maxLatencyMs } from '../../../pattern-parts/topologies.ts'
import { ALL_BUT_DISK_LOSS, type Claim } from '../../../sim/claim.ts'
import type { SyncSettings } from '../parameters.ts'
import { explainDivergentItem, explainResurrection, explainSilentOverwrite } from './accounts.ts'
import { conflictsAreDetected, noResurrection } from './monitors.ts'
import { replicas } from './replicas.ts'

export const claims: readonly Claim<SyncSettings>[] = [
  {
    id: 'no-lost-delete',
    kind: 'safety',
    title: { en: 'No resurrection of deleted data', fr: 'Non-réapparition des données supprimées' },
    sentence: {
      en: 'A deleted item never comes back to the device that deleted it. Once the server knows of the deletion, any device that syncs drops the item too.',
      fr: 'Un article supprimé disparaît de l’appareil qui l’a supprimé, puis de tout appareil qui se synchronise une fois le serveur informé.',
    },
    assumes: {
      en: 'Version vectors are used, and no disk is lost. If a tombstone is purged before a device receives it, that device takes a fresh copy.',
      fr: 'Les vecteurs de versions sont activés, et aucun disque n’est perdu. Si un tombstone est purgé avant qu’un appareil l’ait reçu, cet appareil recharge toute la liste.',
    },
    tolerates: ALL_BUT_DISK_LOSS,
    counterexample: 'back-on-day-11',
    explain: explainResurrection,
    candidates: ['gracePeriod'],
    promised: ({ versionVectors, freshCopy }) => versionVectors && freshCopy,
    monitor: noResurrection,
  },
  {
    id: 'conflict-reported',
    kind: 'safety',
    title: { en: 'Conflict detection', fr: 'Détection des conflits' },
    sentence: {
      en: 'A write is only ever replaced by a device that has seen it. Concurrent writes are both kept until a user resolves the conflict.',
      fr: 'Une écriture ne peut être remplacée que par un appareil qui l’a vue. Deux écritures concurrentes sont conservées jusqu’à ce qu’un utilisateur résolve le conflit.',
    },
    assumes: {
      en: 'Version vectors are used instead of timestamps, and no disk is lost.',
      fr: 'Les versions sont comparées par leurs vecteurs et non par leurs horodatages, et aucun disque n’est perdu.',
    },
    tolerates: ALL_BUT_DISK_LOSS,
    counterexample: 'swallowed',
    explain: explainSilentOverwrite,
    promised: ({ versionVectors }) => versionVectors,
    monitor: conflictsAreDetected,
  },
  {
    id: 'sides-equal',
    kind: 'liveness',
    title: { en: 'Replica convergence', fr: 'Convergence des réplicas' },
    sentence: {
      en: 'If every device can reach the server and an item is no longer edited, all replicas soon have the same value for it.',
      fr: 'Si tous les appareils peuvent joindre le serveur et qu’un article n’est plus modifié, cet article a bientôt la même valeur sur tous les réplicas.',
    },
    assumes: {
      en: 'Devices use full sync, or take a fresh copy after missing a purged tombstone. No disk is lost.',
      fr: 'Les appareils font une synchronisation complète, ou rechargent toute la liste s’ils ont manqué un tombstone purgé. Aucun disque n’est perdu.',
    },
    tolerates: ALL_BUT_DISK_LOSS,
    counterexample: 'only-on-the-phone',
    explain: explainDivergentItem,
    candidates: ['gracePeriod'],
    promised: ({ freshCopy }, variant) => variant === 'bidirectional' || freshCopy,
    monitor: (settings) =>
      finishesInTime({
        ...replicas,
        outstanding: ({ entries }) =>
          Object.values(entries)
            .filter(({ isDivergent }) => isDivergent)
            .map(({ lastWrite }) => lastWrite),
        // One sync uploads a write and a second spreads it. A third allows for a sync that had just started.
        withinMs: 3 * (settings.syncInterval + 4 * maxLatencyMs(settings)) + 100,
        ignoredFaults: { harmless: ['do', 'skew'] },
      }),
  },
]
