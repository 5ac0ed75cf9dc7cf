import type { Card } from '../../../pattern-api/definePattern.ts'

export const card: Card = {
  id: 'split-brain',
  family: 'data',
  title: { en: 'Split brain', fr: 'Split-brain (deux leaders)' },
  summary: {
    en: 'Two servers both believe that they are the leader, and both write. Fencing tokens let the storage reject writes from the stale leader.',
    fr: 'Deux serveurs se croient leader en même temps, et tous deux écrivent. Grâce aux fencing tokens, le stockage rejette les écritures du leader obsolète.',
  },
  synonyms: [
    'fencing',
    'fencing token',
    'generation clock',
    'epoch',
    'controller epoch',
    'zxid',
    'sequencer',
    'STONITH',
    'distributed lock',
    'Redlock',
    'Redis lock',
    'lease',
    'zombie',
    'two masters',
    'Elasticsearch',
    'ZooKeeper',
    'Chubby',
    'etcd',
    'Kafka',
    'jeton de garde',
    'verrou distribué',
    'bail',
    'génération',
    'deux maîtres',
    'scission cérébrale',
  ],
  symptoms: [
    {
      says: { en: 'Two nodes both think they are the leader', fr: 'Deux nœuds se déclarent leader en même temps' },
      situation: 'two-halves',
    },
    {
      says: { en: 'An old value overwrites a newer one', fr: 'Une ancienne valeur en écrase une plus récente' },
      situation: 'nobody-compares',
    },
    {
      says: {
        en: 'Two processes held the same lock at the same time',
        fr: 'Deux processus ont détenu le même verrou en même temps',
      },
      situation: 'overslept',
    },
  ],
}
