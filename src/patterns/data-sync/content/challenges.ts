import type { Challenge } from '../../../pattern-api/challenge.ts'
import { enters, NETWORK, once, violates } from '../../../pattern-parts/goals.ts'
import type { SyncSettings } from '../parameters.ts'

export const challenges: readonly Challenge<SyncSettings>[] = [
  {
    id: 'make-a-conflict',
    title: { en: 'Cause a conflict', fr: 'Provoquez un conflit' },
    task: {
      en: 'The laptop writes an item at 1 s, and the phone writes the same item at 4 s. Make the tablet show a conflict between the two values.',
      fr: 'L’ordinateur modifie un article à 1 s, et le téléphone modifie le même article à 4 s. Faites apparaître sur la tablette un conflit entre les deux valeurs.',
    },
    hint: {
      en: 'Concurrent writes need not be simultaneous. What makes them concurrent?',
      fr: 'Deux écritures concurrentes ne sont pas forcément simultanées. Qu’est-ce qui les rend concurrentes ?',
    },
    secondHint: {
      en: 'Concurrent writes need not be simultaneous. The phone must change the item before it receives the laptop’s write.',
      fr: 'Deux écritures concurrentes ne sont pas forcément simultanées. Le téléphone doit modifier l’article avant de recevoir l’écriture de l’ordinateur.',
    },
    setup: {
      variant: 'bidirectional',
      parameters: { requestRate: 0 },
      untilMs: 8000,
      interventions: ['ask laptop put oranges=2 at 1s', 'ask phone put oranges=6 at 4s'],
    },
    limits: { most: 1, kinds: NETWORK },
    goal: once(enters('conflict', 'tablet'), {
      en: 'the tablet shows a conflict',
      fr: 'la tablette affiche un conflit',
    }),
  },
  {
    id: 'undeletable',
    title: { en: 'Undo a deletion with a clock', fr: 'Annulez une suppression avec une horloge' },
    task: {
      en: 'The write with the latest timestamp wins. The phone adds oranges at 1 s, and the laptop deletes them at 4 s. Make the oranges come back.',
      fr: 'L’écriture dont l’horodatage est le plus récent l’emporte. Le téléphone ajoute des oranges à 1 s, et l’ordinateur les supprime à 4 s. Faites-les réapparaître.',
    },
    hint: {
      en: 'A deletion is a write like any other. Where does its timestamp come from?',
      fr: 'Une suppression est une écriture comme une autre. D’où vient son horodatage ?',
    },
    secondHint: {
      en: 'Each device stamps its writes with its own clock. The phone’s write needs a later timestamp than the deletion.',
      fr: 'Chaque appareil date ses écritures avec sa propre horloge. Il faut que l’écriture du téléphone paraisse plus récente que la suppression.',
    },
    setup: {
      variant: 'bidirectional',
      parameters: { versionVectors: false, requestRate: 0 },
      untilMs: 7000,
      interventions: ['ask phone put oranges=2 at 1s', 'ask laptop delete key=oranges at 4s'],
    },
    limits: { most: 1, kinds: ['skew', 'drift'] },
    goal: violates('no-lost-delete'),
  },
  {
    id: 'back-from-the-dead',
    title: { en: 'Resurrect a deleted item', fr: 'Ressuscitez un article supprimé' },
    task: {
      en: 'Version vectors are on, and tombstones are kept for five days (5 s here). The oranges are deleted at 3 s. Make them come back.',
      fr: 'Les vecteurs de versions sont activés, et les tombstones sont conservés cinq jours (ici, 5 s). Les oranges sont supprimées à 3 s. Faites-les réapparaître.',
    },
    hint: {
      en: 'Without a tombstone, how can a device tell a deleted item from a new one?',
      fr: 'Sans tombstone, comment un appareil peut-il distinguer un article supprimé d’un nouvel article ?',
    },
    secondHint: {
      en: 'A device must receive the oranges, miss their deletion, and return after the tombstone has been purged.',
      fr: 'Un appareil doit recevoir les oranges, manquer leur suppression, puis revenir après la purge du tombstone.',
    },
    setup: {
      variant: 'bidirectional',
      parameters: { freshCopy: false, graceTime: 5, requestRate: 0 },
      untilMs: 12_000,
      interventions: ['ask laptop put oranges=2 at 500ms', 'ask laptop delete key=oranges at 3s'],
    },
    limits: { most: 1, kinds: ['crash', 'pause'] },
    goal: violates('no-lost-delete'),
  },
]
