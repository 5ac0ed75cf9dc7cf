import type { Term } from '../../../pattern-api/term.ts'

export const terms: readonly Term[] = [
  {
    id: 'bloom-filter',
    name: { en: 'Bloom filter', fr: 'filtre de Bloom' },
    definition: {
      en: 'A compact array of bits that can tell that a key is definitely absent from a set, or that it may be present.',
      fr: 'Tableau de bits compact qui indique soit qu’une clé est absente d’un ensemble à coup sûr, soit qu’elle y est peut-être.',
    },
    example: { pattern: 'bloom-filter', situation: 'never-seen-yet-let-in' },
  },
  {
    id: 'probabilistic-data-structure',
    name: { en: 'probabilistic data structure', fr: 'structure de données probabiliste' },
    definition: {
      en: 'A data structure that saves memory by giving answers that have a small, known chance of being wrong.',
      fr: 'Structure de données qui économise de la mémoire en acceptant une probabilité d’erreur faible et connue.',
    },
    example: { pattern: 'bloom-filter', situation: 'strangers-at-the-door' },
  },
  {
    id: 'membership-test',
    name: { en: 'membership test', fr: 'test d’appartenance' },
    definition: {
      en: 'A query that asks whether a given element belongs to a set.',
      fr: 'Requête qui demande si un élément donné appartient à un ensemble.',
    },
    example: { pattern: 'bloom-filter', situation: 'never-seen-yet-let-in' },
  },
  {
    id: 'bit-array',
    name: { en: 'bit array', fr: 'tableau de bits' },
    definition: {
      en: 'A fixed-length sequence of bits, each of which can be read or set by its position.',
      fr: 'Suite de bits de longueur fixe, dont chacun se lit ou se modifie d’après sa position.',
    },
    example: { pattern: 'bloom-filter', situation: 'never-seen-yet-let-in' },
  },
  {
    id: 'hash-function',
    name: { en: 'hash function', fr: 'fonction de hachage' },
    forms: ['fonctions de hachage'],
    definition: {
      en: 'A function that turns a key into a number that looks random but is always the same for that key.',
      fr: 'Fonction qui transforme une clé en un nombre d’apparence aléatoire, mais toujours identique pour cette clé.',
    },
    example: { pattern: 'bloom-filter', situation: 'never-seen-yet-let-in' },
  },
  {
    id: 'false-negative',
    name: { en: 'false negative', fr: 'faux négatif' },
    definition: {
      en: 'A test result that wrongly says no, such as a stored key reported as absent.',
      fr: 'Résultat d’un test qui répond non à tort, par exemple une clé stockée déclarée absente.',
    },
    example: { pattern: 'bloom-filter', situation: 'removed-by-its-bits' },
  },
  {
    id: 'false-positive-rate',
    name: { en: 'false-positive rate', fr: 'taux de faux positifs' },
    definition: {
      en: 'In a Bloom filter, the share of lookups of absent keys that are answered with “maybe present”.',
      fr: 'Dans un filtre de Bloom, part des recherches de clés absentes qui obtiennent la réponse « peut-être présente ».',
    },
    example: { pattern: 'bloom-filter', situation: 'twice-as-many' },
  },
  {
    id: 'bits-per-key',
    name: { en: 'bits per key', fr: 'bits par clé' },
    definition: {
      en: 'The size of a Bloom filter divided by the number of keys in it, which largely determines its false-positive rate.',
      fr: 'Taille d’un filtre de Bloom divisée par le nombre de clés qu’il contient, un rapport qui détermine en grande partie le taux de faux positifs.',
    },
    example: { pattern: 'bloom-filter', situation: 'strangers-at-the-door' },
  },
  {
    id: 'counting-bloom-filter',
    name: { en: 'counting Bloom filter', fr: 'filtre de Bloom à compteurs (counting Bloom filter)' },
    definition: {
      en: 'A Bloom filter with a small counter in place of each bit, so that keys can be removed.',
      fr: 'Filtre de Bloom dont chaque bit est remplacé par un petit compteur, ce qui permet de supprimer des clés.',
    },
    example: { pattern: 'bloom-filter', situation: 'counted-out' },
  },
  {
    id: 'double-hashing',
    name: { en: 'double hashing', fr: 'double hachage' },
    definition: {
      en: 'Deriving all of a key’s positions from just two hash values: a starting point and a step.',
      fr: 'Calcul de toutes les positions d’une clé à partir de deux valeurs de hachage seulement : un point de départ et un pas.',
    },
    example: { pattern: 'bloom-filter', situation: 'strangers-at-the-door' },
  },
]
