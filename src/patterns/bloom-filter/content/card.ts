import type { Card } from '../../../pattern-api/definePattern.ts'

export const card: Card = {
  id: 'bloom-filter',
  family: 'data',
  title: { en: 'Bloom filter', fr: 'Filtre de Bloom' },
  summary: {
    en: 'Tells you that a key is definitely absent, using only a few bits per key. This spares a slow store most searches for missing keys.',
    fr: 'Indique qu’une clé est absente à coup sûr, avec seulement quelques bits par clé. Un stockage lent évite ainsi la plupart des recherches inutiles.',
  },
  synonyms: [
    'bloom',
    'counting bloom filter',
    'probabilistic',
    'membership',
    'hash',
    'bitmap',
    'cache penetration',
    'RocksDB',
    'LevelDB',
    'Cassandra',
    'Guava',
    'RedisBloom',
    'spam list',
    'false positive',
    'false negative',
    'filtre à compteurs',
    'probabiliste',
    'appartenance',
    'faux positif',
    'faux négatif',
    'liste de spam',
  ],
  symptoms: [
    {
      says: {
        en: 'The database wastes time searching for keys that don’t exist',
        fr: 'La base perd du temps à chercher des clés qui n’existent pas',
      },
      situation: 'strangers-at-the-door',
    },
    {
      says: {
        en: 'A key that exists is reported as missing',
        fr: 'Une clé qui existe est déclarée absente',
      },
      situation: 'removed-by-its-bits',
    },
    {
      says: { en: 'Legitimate email is blocked as spam', fr: 'Un e-mail légitime est bloqué comme spam' },
      situation: 'honest-but-refused',
    },
  ],
}
