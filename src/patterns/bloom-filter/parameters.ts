import type { SettingsOf, SettingsWarning } from '../../pattern-api/parameter.ts'
import { callTimeout, commonParameters, number, safeguard, serverParameters } from '../../pattern-parts/parameters.ts'

export const parameters = [
  safeguard('safeRemoval', {
    title: { en: 'Safe removal', fr: 'Suppression sûre' },
    help: {
      en: 'A plain filter never clears a bit, and a counting filter first checks that the key exists. If off, a removal can clear bits that other keys share, which causes false negatives.',
      fr: 'Un filtre simple n’efface jamais un bit, et un filtre à compteurs vérifie d’abord que la clé existe. Sinon, une suppression peut effacer des bits partagés avec d’autres clés, d’où des faux négatifs.',
    },
  }),
  number('bits', null, [8, 2048], 32, {
    title: { en: 'Filter size (bits)', fr: 'Taille du filtre (bits)' },
    help: {
      en: 'The length of the bit array. Ten bits per key give a false-positive rate of about 1%.',
      fr: 'Longueur du tableau de bits. Avec dix bits par clé, le taux de faux positifs est d’environ 1 %.',
    },
  }),
  number('hashes', null, [1, 10], 3, {
    title: { en: 'Hash functions', fr: 'Fonctions de hachage' },
    help: {
      en: 'Each hash function selects one bit for each key. The best number of functions is about 0.7 times the number of bits per key.',
      fr: 'Chaque fonction de hachage désigne un bit pour chaque clé. Le nombre idéal de fonctions vaut environ 0,7 fois le nombre de bits par clé.',
    },
  }),
  number('keys', null, [0, 200], 4, {
    title: { en: 'Initial keys', fr: 'Nombre initial de clés' },
    help: {
      en: 'The number of keys stored at the start. They are named k1, k2 and so on.',
      fr: 'Nombre de clés stockées au départ. Elles s’appellent k1, k2, etc.',
    },
  }),
  callTimeout(2000),
  ...commonParameters({ requestRate: 4, latency: 10, jitter: 2 }),
  ...serverParameters({ serviceTimeMs: 100, workers: 4, queue: 100 }),
]

export type BloomSettings = SettingsOf<typeof parameters>

export function warnings({
  callTimeout,
  latency,
  serviceTime,
}: BloomSettings): readonly SettingsWarning<BloomSettings>[] {
  const requestMs = 4 * latency + serviceTime
  if (callTimeout > requestMs) return []
  const text = {
    en: `A request that reaches the store takes about ${requestMs} ms, so the client usually times out first. Choose a longer timeout.`,
    fr: `Une requête qui va jusqu’au stockage dure environ ${requestMs} ms : le timeout du client expire le plus souvent avant. Choisissez un timeout plus long.`,
  }
  return [{ parameters: ['callTimeout', 'latency', 'serviceTime'], text }]
}
