// Ready-made runs for the lesson, and the counterexamples of the claims.

import type { SituationSpec } from '../../../pattern-api/definePattern.ts'
import { YOUR_TURN } from '../../../pattern-parts/yourTurn.ts'
import type { ShardingSettings } from '../parameters.ts'

/** A shard serves about 28 requests per second, and the hot key alone receives 48. */
export const HOT_KEY = { hotKey: 80, requestRate: 60, serviceTime: 30, callTimeout: 1000 }

/** Few keys and a slow network, so that each request and each migrating key can be followed. */
export const EASY_TO_FOLLOW = {
  keys: 50,
  latency: 100,
  jitter: 0,
  movePause: 0,
  requestRate: 5,
  arrivals: 'regular',
  callTimeout: 600,
} as const

export const situations: readonly SituationSpec<ShardingSettings>[] = [
  {
    id: 'keys-on-the-move',
    title: { en: 'Keys on the move', fr: 'Des clés qui changent de shard' },
    summary: {
      en: 'Four shards store 50 keys, drawn as dots. A fifth shard joins. It needs only a fifth of the keys, but most of them move.',
      fr: 'Quatre shards stockent 50 clés, dessinées par des points. Un cinquième arrive. Il n’a besoin que d’un cinquième des clés, mais la plupart sont déplacées.',
    },
    tryThis: {
      en: 'Switch to the “Consistent hashing” variant. How many keys move now?',
      fr: 'Passez à la variante « Hachage cohérent ». Combien de clés sont déplacées, cette fois ?',
    },
    showMe: {
      variant: 'consistentHash',
      fromMs: 1090,
      answeredAtMs: 4700,
      answer: {
        en: 'Only 14 of the 50 instead of 42, and they all go to the new shard.',
        fr: 'Seulement 14 sur 50 au lieu de 42, et elles vont toutes sur le nouveau shard.',
      },
    },
    variant: 'modulo',
    parameters: { ...EASY_TO_FOLLOW, virtualNodes: 10 },
    untilMs: 12_000,
    interventions: ['do shard5 join at 1s'],
    atMs: 899,
    point: {
      mainEventMs: 1101,
      madeAtMs: 4700,
      skippedMs: [1000, 2200, 4685],
      says: {
        en: 'With hash mod N, adding one shard moved 42 of the 50 keys, mostly between the old shards.',
        fr: 'Avec le modulo, l’ajout d’un shard a déplacé 42 clés sur 50, surtout entre les anciens shards.',
      },
    },
  },
  {
    ...YOUR_TURN,
    summary: {
      en: 'Four shards store 50 keys, and the router sends each request to the shard that owns its key.',
      fr: 'Quatre shards stockent 50 clés, et le routeur envoie chaque requête à celui qui détient sa clé.',
    },
    tryThis: {
      en: 'Crash a shard. Which requests still succeed?',
      fr: 'Faites planter un shard. Quelles requêtes aboutissent encore ?',
    },
    yourTurn: { speed: 0.5 },
    parameters: { arrivals: 'regular', jitter: 0, keys: 50, requestRate: 4, latency: 150, callTimeout: 800 },
    untilMs: 30_000,
    atMs: 240,
    interventions: [],
  },
  {
    id: 'one-more',
    title: { en: 'Adding a shard with hash mod N', fr: 'Ajout d’un shard avec le modulo' },
    summary: {
      en: 'A fifth shard joins, and about four keys in five must move. Every key stays readable during the migration.',
      fr: 'Un cinquième shard arrive, et environ quatre clés sur cinq doivent être déplacées. Toutes restent lisibles pendant la migration.',
    },
    variant: 'modulo',
    untilMs: 10_000,
    interventions: ['do shard5 join at 2s'],
    atMs: 1500,
  },
  {
    id: 'one-more-on-the-ring',
    title: { en: 'Adding a shard with consistent hashing', fr: 'Ajout d’un shard avec le hachage cohérent' },
    summary: {
      en: 'A fifth shard joins and takes over about one key in five. No key moves between the old shards.',
      fr: 'Un cinquième shard arrive et reprend environ une clé sur cinq. Aucune clé ne passe d’un ancien shard à un autre.',
    },
    variant: 'consistentHash',
    untilMs: 10_000,
    interventions: ['do shard5 join at 2s'],
  },
  {
    id: 'not-there-yet',
    demonstrates: ['redirects'],
    title: { en: 'Missing keys during rebalancing', fr: 'Clés introuvables pendant le rééquilibrage' },
    summary: {
      en: 'A fifth shard joins, and redirects are off. The router looks for keys on their new shard before they have arrived.',
      fr: 'Un cinquième shard arrive, et les redirections sont désactivées. Le routeur cherche les clés sur leur nouveau shard avant qu’elles y soient.',
    },
    variant: 'modulo',
    parameters: { redirects: false },
    untilMs: 10_000,
    interventions: ['do shard5 join at 2s'],
  },
  {
    id: 'one-is-down',
    title: { en: 'A shard crashes', fr: 'Crash d’un shard' },
    summary: {
      en: '@shard2 crashes, so its keys are unavailable. Requests for all other keys still succeed.',
      fr: '@shard2 plante : ses clés sont indisponibles. Les requêtes sur toutes les autres clés aboutissent.',
    },
    variant: 'consistentHash',
    untilMs: 10_000,
    interventions: ['crash shard2 at 2s', 'restart shard2 at 6s'],
  },
  {
    id: 'hot-key',
    title: { en: 'Hot key', fr: 'Clé chaude' },
    summary: {
      en: 'Eight requests in ten are for the same key, which overloads its shard. A fifth shard doesn’t help, because a key cannot be split.',
      fr: 'Huit requêtes sur dix portent sur la même clé, ce qui surcharge son shard. Un cinquième shard n’y change rien, car une clé ne se divise pas.',
    },
    variant: 'consistentHash',
    parameters: HOT_KEY,
    untilMs: 12_000,
    interventions: ['do shard5 join at 5s'],
  },
  {
    id: 'one-point-each',
    title: { en: 'A ring without virtual nodes', fr: 'Un anneau sans nœuds virtuels' },
    summary: {
      en: 'With one point per shard, the arcs of the ring are very uneven. The new shard takes nearly all the keys of its neighbour, and does nothing to relieve the fullest shard.',
      fr: 'Avec un seul point par shard, les arcs de l’anneau sont très inégaux. Le nouveau shard reprend presque toutes les clés de son voisin, sans soulager le shard le plus rempli.',
    },
    variant: 'consistentHash',
    parameters: { virtualNodes: 1 },
    untilMs: 10_000,
    interventions: ['do shard5 join at 2s'],
  },
  {
    id: 'not-the-last',
    title: { en: 'Removing a shard with jump hash', fr: 'Retrait d’un shard avec le jump hash' },
    summary: {
      en: '@shard2 leaves. Jump hash identifies shards by number, so the shards after it are renumbered, and many of their keys move too.',
      fr: '@shard2 quitte le cluster. Le jump hash désigne les shards par leur rang : les suivants sont donc renumérotés, et beaucoup de leurs clés sont déplacées aussi.',
    },
    variant: 'jumpHash',
    untilMs: 10_000,
    interventions: ['do shard2 leave at 2s'],
  },
  {
    id: 'ask-and-moved',
    title: { en: 'ASK and MOVED redirects', fr: 'Redirections ASK et MOVED' },
    summary: {
      en: 'During the migration, a shard answers ASK to redirect a single request. Afterwards it answers MOVED, and the router updates its table of slots.',
      fr: 'Pendant la migration, un shard répond ASK pour rediriger une seule requête. Ensuite, il répond MOVED, et le routeur met à jour sa table des slots.',
    },
    variant: 'slots',
    parameters: { movePause: 200, requestRate: 40 },
    untilMs: 15_000,
    interventions: ['do shard5 join at 2s', 'do shard2 leave at 6s'],
  },
]
