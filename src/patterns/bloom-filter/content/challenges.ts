import type { Challenge } from '../../../pattern-api/challenge.ts'
import { NETWORK, once, typedConditions, violates } from '../../../pattern-parts/goals.ts'
import type { BloomSettings } from '../parameters.ts'
import type { BloomTrace } from '../protocol/trace.ts'

const { happens } = typedConditions<BloomTrace>()

export const challenges: readonly Challenge<BloomSettings>[] = [
  {
    id: 'false-positive',
    title: { en: 'Cause a false positive', fr: 'Provoquez un faux positif' },
    task: {
      en: 'At 9 s, the client looks up the key “dora”. Add other keys, so that the filter answers “maybe present” for “dora”.',
      fr: 'À 9 s, le client recherche la clé « dora ». Ajoutez d’autres clés pour que le filtre réponde « peut-être présente ».',
    },
    hint: {
      en: 'A lookup checks a few bits. Does the filter know which key set them?',
      fr: 'Une recherche consulte quelques bits. Le filtre sait-il quelle clé les a mis à 1 ?',
    },
    secondHint: {
      en: 'Play the run to the end to see which bits “dora” needs. Then add keys until those bits are set: choose “Add a key” in the client’s menu, and try a name such as “ada”.',
      fr: 'Laissez la simulation aller jusqu’au bout pour voir de quels bits « dora » a besoin. Ajoutez ensuite des clés jusqu’à ce que ces bits vaillent 1 : choisissez « Ajouter une clé » dans le menu du client, et essayez un prénom comme « ada ».',
    },
    setup: {
      variant: 'cacheShield',
      parameters: { keys: 0, requestRate: 0, bits: 16, hashes: 2 },
      untilMs: 10_000,
      interventions: ['ask client get key=dora at 9s'],
    },
    limits: { most: 6, kinds: ['ask'] },
    goal: once(
      happens('message.sent', ({ to, message }) => to === 'store' && message.type === 'get' && message.key === 'dora'),
      {
        en: 'the filter answers “maybe present” for “dora”',
        fr: 'le filtre répond « peut-être présente » pour « dora »',
      },
    ),
    avoid: {
      when: happens('operation.invoked', ({ operation }) => operation.type === 'add' && operation.key === 'dora'),
      says: { en: '“dora” is added', fr: 'la clé « dora » est ajoutée' },
    },
  },
  {
    id: 'shared-bit',
    title: { en: 'Cause a false negative', fr: 'Provoquez un faux négatif' },
    task: {
      en: 'In this run, removing a key clears its bits. Make the filter report “kim” as absent at 5 s, while “kim” is still in the store.',
      fr: 'Ici, supprimer une clé remet ses bits à 0. Faites en sorte que le filtre déclare « kim » absente à 5 s, alors que cette clé est toujours dans le stockage.',
    },
    hint: {
      en: 'Does each bit belong to a single key?',
      fr: 'Chaque bit appartient-il à une seule clé ?',
    },
    secondHint: {
      en: 'A bit in two colours is shared by two keys. Find the key that shares a bit with “kim”, and remove it.',
      fr: 'Un bit bicolore est partagé par deux clés. Trouvez celle qui partage un bit avec « kim », puis supprimez-la.',
    },
    setup: {
      variant: 'cacheShield',
      parameters: { keys: 0, requestRate: 0, safeRemoval: false },
      untilMs: 6000,
      interventions: [
        'ask client add key=ada at 500ms',
        'ask client add key=emma at 1s',
        'ask client add key=kim at 1500ms',
        'ask client add key=will at 2s',
        'ask client get key=kim at 5s',
      ],
    },
    limits: { most: 1, kinds: ['ask'] },
    goal: violates('no-false-negative'),
  },
  {
    id: 'counted-down-twice',
    title: { en: 'Break a counting Bloom filter', fr: 'Mettez en défaut un filtre à compteurs' },
    task: {
      en: 'The key “emma” is removed at 3 s. The filter decrements its counters without checking that the key exists. Using one network fault, make the filter report “kim” as absent at 5 s.',
      fr: 'La clé « emma » est supprimée à 3 s. Le filtre décrémente ses compteurs sans vérifier que la clé existe. Avec une seule panne réseau, faites-lui déclarer « kim » absente à 5 s.',
    },
    hint: {
      en: 'Look at the counters that “kim” needs. Is a removal idempotent?',
      fr: 'Regardez les compteurs dont dépend « kim ». Une suppression est-elle idempotente ?',
    },
    secondHint: {
      en: 'The keys “emma” and “kim” share a counter. What happens to that counter if the filter receives the removal twice?',
      fr: 'Les clés « emma » et « kim » partagent un compteur. Que devient-il si le filtre reçoit deux fois la demande de suppression ?',
    },
    setup: {
      variant: 'counting',
      parameters: { keys: 0, requestRate: 0, safeRemoval: false },
      untilMs: 6000,
      interventions: [
        'ask client add key=emma at 1s',
        'ask client add key=kim at 2s',
        'ask client remove key=emma at 3s',
        'ask client get key=kim at 5s',
      ],
    },
    limits: { most: 1, kinds: ['duplicate', ...NETWORK] },
    goal: violates('no-false-negative'),
  },
]
