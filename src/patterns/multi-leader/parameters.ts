import type { SettingsOf } from '../../pattern-api/parameter.ts'
import { choice, commonParameters, number, safeguard } from '../../pattern-parts/parameters.ts'

const STRATEGIES = {
  lww: { en: 'Last write wins', fr: 'La dernière écriture l’emporte' },
  fww: { en: 'First write wins', fr: 'La première écriture l’emporte' },
  manual: { en: 'Manual resolution', fr: 'Résolution manuelle' },
  versionVector: { en: 'Keep siblings', fr: 'Garder toutes les versions' },
}

export const parameters = [
  choice('conflict', STRATEGIES, 'lww', {
    title: { en: 'Conflict resolution', fr: 'Résolution de conflits' },
    help: {
      en: 'What happens when two sites write the same key concurrently. “Last write wins” and “first write wins” compare timestamps, and discard one of the writes. The other two options detect the conflict with version vectors, and keep both writes.',
      fr: 'Détermine ce qui se passe quand deux sites écrivent la même clé de façon concurrente. Les deux premières options comparent les horodatages, et écartent l’une des écritures. Les deux autres détectent le conflit grâce aux vecteurs de versions, et gardent les deux écritures.',
    },
  }),
  safeguard('ownRows', {
    title: { en: 'CRDT counter for likes', fr: 'Compteur CRDT pour les « j’aime »' },
    help: {
      en: 'Each site counts its own likes, and readers see the sum. If off, the likes are a single number and the last write wins, so concurrent likes are lost.',
      fr: 'Chaque site compte ses propres « j’aime », et les lecteurs voient la somme. Sinon, le compteur est un simple nombre et la dernière écriture l’emporte : des « j’aime » concurrents sont perdus.',
    },
  }),
  number('cities', null, [2, 4], 2, {
    title: { en: 'Number of sites', fr: 'Nombre de sites' },
    help: { en: 'Each site has one leader and one client.', fr: 'Chaque site a un leader et un client.' },
  }),
  number('compareInterval', 'ms', [0, 10_000, 100], 1000, {
    title: { en: 'Anti-entropy interval', fr: 'Période de l’anti-entropie' },
    help: {
      en: 'How often each leader sends all its data to the others, to make up for lost messages. Set it to 0 to turn anti-entropy off.',
      fr: 'Pour compenser les messages perdus, chaque leader envoie régulièrement toutes ses données aux autres. Ce réglage fixe le temps entre deux envois. La valeur 0 désactive l’anti-entropie.',
    },
  }),
  ...commonParameters({ requestRate: 2, requestRateMax: 20, latency: 20, jitter: 2 }),
]

export type MultiLeaderSettings = SettingsOf<typeof parameters>
