// Ready-made runs for the lesson, and the counterexample of the claim.

import type { SituationSpec } from '../../../pattern-api/definePattern.ts'
import { YOUR_TURN } from '../../../pattern-parts/yourTurn.ts'
import type { BloomSettings } from '../parameters.ts'

/** An empty 32-bit filter with no background traffic. */
export const MANUAL = { keys: 0, requestRate: 0, jitter: 0 }

/** The same on a slow network, so that each key can be followed. The filter is ready after about 600 ms. */
export const EASY_TO_FOLLOW = { ...MANUAL, latency: 200, serviceTime: 200 }

/** Each of these keys sets one of the three bits of "dora". */
const ADD_THREE_KEYS = [
  'ask client add key=ada at 200ms',
  'ask client add key=emma at 800ms',
  'ask client add key=will at 1400ms',
]

/** "kim" and "emma" share bit 11. */
const REMOVE_EMMA = [
  'ask client add key=emma at 200ms',
  'ask client add key=kim at 800ms',
  'ask client remove key=emma at 1500ms',
  'ask client get key=kim at 2200ms',
]

export const situations: readonly SituationSpec<BloomSettings>[] = [
  {
    id: 'three-keys-two-lookups',
    title: { en: 'Three keys, two lookups', fr: 'Trois clés, deux recherches' },
    summary: {
      en: 'Three keys are added, and each sets three bits. The client then looks up two keys that were never added. The filter stops only one of them.',
      fr: 'Trois clés sont ajoutées, et chacune met trois bits à 1. Le client cherche ensuite deux clés jamais ajoutées. Le filtre n’en arrête qu’une.',
    },
    tryThis: {
      en: 'Switch to the “Blocklist” variant, where the store checks nothing. What happens to “dora” now?',
      fr: 'Passez à la variante « Liste de blocage », où le stockage ne vérifie rien. Qu’arrive-t-il alors à « dora » ?',
    },
    showMe: {
      variant: 'spamList',
      fromMs: 2450,
      answeredAtMs: 4050,
      answer: {
        en: '“dora” is wrongly blocked. Other keys have set its three bits, and the store no longer corrects this false positive.',
        fr: '« dora » est bloquée à tort. D’autres clés ont mis ses trois bits à 1, et le stockage ne corrige plus ce faux positif.',
      },
    },
    variant: 'cacheShield',
    parameters: EASY_TO_FOLLOW,
    untilMs: 6000,
    interventions: [
      'ask client add key=ada at 700ms',
      'ask client add key=emma at 1200ms',
      'ask client add key=will at 1700ms',
      'ask client get key=ned at 2500ms',
      'ask client get key=dora at 3s',
    ],
    atMs: 699,
    point: {
      mainEventMs: 2700,
      madeAtMs: 4050,
      says: {
        en: 'One bit at 0 proves that a key is absent. Three bits at 1 prove nothing, because other keys may have set them.',
        fr: 'Un seul bit à 0 prouve qu’une clé est absente. Trois bits à 1 ne prouvent rien, car ils peuvent venir d’autres clés.',
      },
    },
  },
  {
    ...YOUR_TURN,
    summary: {
      en: 'The client looks up keys, and the filter only queries the store for those that may be there.',
      fr: 'Le client cherche des clés, et le filtre n’interroge le stockage que pour celles qui peuvent s’y trouver.',
    },
    tryThis: {
      en: 'Crash the store. Which lookups still get an answer?',
      fr: 'Faites planter le stockage. Quelles recherches obtiennent encore une réponse ?',
    },
    yourTurn: { speed: 0.4 },
    parameters: { requestRate: 2, arrivals: 'regular', latency: 200, callTimeout: 1300 },
    untilMs: 24_000,
    interventions: [],
  },
  {
    id: 'never-seen-yet-let-in',
    title: { en: 'A false positive', fr: 'Un faux positif' },
    summary: {
      en: 'The key “dora” was never added. Three other keys have each set one of its bits, so the filter answers “maybe present”.',
      fr: 'La clé « dora » n’a jamais été ajoutée. Trois autres clés ont chacune mis à 1 un de ses bits : le filtre répond donc « peut-être présente ».',
    },
    variant: 'cacheShield',
    parameters: MANUAL,
    untilMs: 6000,
    interventions: [...ADD_THREE_KEYS, 'ask client get key=ned at 2500ms', 'ask client get key=dora at 4s'],
    atMs: 100,
  },
  {
    id: 'strangers-at-the-door',
    title: { en: 'A well-sized filter', fr: 'Un filtre bien dimensionné' },
    summary: {
      en: 'Half of the lookups are for absent keys. With ten bits per key, only about 1% of those lookups reach the store.',
      fr: 'La moitié des recherches porte sur des clés absentes. Avec dix bits par clé, environ 1 % seulement de ces recherches atteint le stockage.',
    },
    variant: 'cacheShield',
    parameters: { keys: 100, bits: 1000, hashes: 7, requestRate: 40 },
    untilMs: 20_000,
    interventions: [],
  },
  {
    id: 'twice-as-many',
    title: { en: 'An overfull filter', fr: 'Un filtre trop rempli' },
    summary: {
      en: 'A filter designed for 100 keys holds 200. Its false-positive rate rises from about 1% to about 14%.',
      fr: 'Un filtre prévu pour 100 clés en contient 200. Son taux de faux positifs passe d’environ 1 % à environ 14 %.',
    },
    variant: 'cacheShield',
    parameters: { keys: 200, bits: 1000, hashes: 7, requestRate: 40 },
    untilMs: 20_000,
    interventions: [],
  },
  {
    id: 'removed-by-its-bits',
    demonstrates: ['safeRemoval'],
    title: { en: 'A false negative after a removal', fr: 'Un faux négatif après une suppression' },
    summary: {
      en: 'Removing “emma” clears its three bits. The key “kim” shares one of them, so the filter now reports “kim” as absent.',
      fr: 'Supprimer « emma » remet ses trois bits à 0. La clé « kim » partage l’un d’eux : le filtre la déclare donc absente.',
    },
    variant: 'cacheShield',
    parameters: { ...MANUAL, safeRemoval: false },
    untilMs: 4000,
    interventions: REMOVE_EMMA,
  },
  {
    id: 'counted-out',
    title: { en: 'Removing a key with counters', fr: 'Suppression avec des compteurs' },
    summary: {
      en: 'The keys “emma” and “kim” share a counter. Removing “emma” lowers it from 2 to 1, so “kim” is still found.',
      fr: 'Les clés « emma » et « kim » partagent un compteur. Supprimer « emma » le fait passer de 2 à 1 : on trouve donc toujours « kim ».',
    },
    variant: 'counting',
    parameters: MANUAL,
    untilMs: 4000,
    interventions: REMOVE_EMMA,
  },
  {
    id: 'never-there-yet-removed',
    demonstrates: ['safeRemoval'],
    title: { en: 'Removing a key that was never added', fr: 'Suppression d’une clé jamais ajoutée' },
    summary: {
      en: 'The client removes “dora”, which was never added. The filter decrements counters that belong to other keys, and then reports “will” as absent.',
      fr: 'Le client supprime « dora », qui n’a jamais été ajoutée. Le filtre décrémente des compteurs qui appartiennent à d’autres clés, puis déclare « will » absente.',
    },
    variant: 'counting',
    parameters: { ...MANUAL, safeRemoval: false },
    untilMs: 5000,
    interventions: [...ADD_THREE_KEYS, 'ask client remove key=dora at 2200ms', 'ask client get key=will at 3s'],
  },
  {
    id: 'honest-but-refused',
    title: { en: 'A legitimate sender is blocked', fr: 'Un expéditeur légitime est bloqué' },
    summary: {
      en: 'The filter is used as a spam blocklist. The sender “dora” is a false positive, and is blocked because nothing checks the filter’s answer.',
      fr: 'Le filtre sert de liste de blocage contre le spam. L’expéditeur « dora » est un faux positif : il est bloqué, car rien ne vérifie la réponse du filtre.',
    },
    variant: 'spamList',
    parameters: MANUAL,
    untilMs: 5000,
    interventions: [...ADD_THREE_KEYS, 'ask client get key=dora at 3s'],
  },
]
