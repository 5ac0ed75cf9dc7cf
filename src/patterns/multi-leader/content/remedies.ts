// The changes of settings that can prevent a violation, best first.
import type { Measure, Remedy } from '../../../pattern-api/remedy.ts'
import type { MultiLeaderSettings } from '../parameters.ts'

const LOST_UPDATES: Measure = {
  metric: 'savedAndForgotten',
  name: { en: 'the number of lost updates', fr: 'le nombre de mises à jour perdues' },
}

export const remedies: readonly Remedy<MultiLeaderSettings>[] = [
  {
    id: 'siblings',
    title: {
      en: 'Order writes with version vectors, and keep any siblings',
      fr: 'Ordonner les écritures par vecteurs de versions, et garder celles qui sont concurrentes',
    },
    improves: [LOST_UPDATES],
    cost: {
      en: 'A read can return several values, which the application must merge.',
      fr: 'Une lecture peut renvoyer plusieurs valeurs, que l’application doit fusionner.',
    },
    parameters: { conflict: 'versionVector' },
  },
  {
    id: 'manual',
    title: {
      en: 'Order writes with version vectors, and resolve conflicts manually',
      fr: 'Ordonner les écritures par vecteurs de versions, et résoudre les conflits à la main',
    },
    improves: [LOST_UPDATES],
    cost: {
      en: 'Writes to a key in conflict are rejected until someone chooses a value.',
      fr: 'Une clé en conflit refuse toute écriture tant que personne n’a choisi une valeur.',
    },
    parameters: { conflict: 'manual' },
  },
  {
    id: 'counter',
    title: { en: 'Count likes with a CRDT', fr: 'Compter les « j’aime » avec un CRDT' },
    improves: [LOST_UPDATES],
    cost: { en: 'The counter needs one entry for each site.', fr: 'Le compteur demande une entrée par site.' },
    parameters: { ownRows: true },
  },
  {
    id: 'antiEntropy',
    title: { en: 'Run anti-entropy', fr: 'Activer l’anti-entropie' },
    cost: {
      en: 'The leaders keep exchanging their data, even when nothing has changed.',
      fr: 'Les leaders échangent sans cesse leurs données, même quand rien n’a changé.',
    },
    parameters: { compareInterval: 1000 },
  },
]
