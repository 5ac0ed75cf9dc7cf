import type { Card } from '../../../pattern-api/definePattern.ts'

export const card: Card = {
  id: 'chord',
  family: 'data',
  title: { en: 'Chord (distributed hash table)', fr: 'Chord (table de hachage distribuée)' },
  summary: {
    en: 'Finds the node that owns a key in a few hops, without a central directory. Each node knows only a few others, and the ring repairs itself as nodes come and go.',
    fr: 'Trouve en quelques sauts le nœud responsable d’une clé, sans annuaire central. Chaque nœud n’en connaît que quelques autres, et l’anneau se répare au fil des arrivées et des départs.',
  },
  synonyms: [
    'DHT',
    'distributed hash table',
    'finger table',
    'structured overlay',
    'key-based routing',
    'churn',
    'Kademlia',
    'Pastry',
    'table de hachage distribuée',
    'table de hachage répartie',
    'réseau structuré',
  ],
  symptoms: [
    {
      says: {
        en: 'Finding a key means asking the nodes one by one',
        fr: 'Pour trouver une clé, il faut interroger les nœuds un par un',
      },
      situation: 'linear-lookup',
    },
    {
      says: {
        en: 'A new node has joined, but lookups never find it',
        fr: 'Un nœud vient d’arriver, mais les recherches ne le trouvent jamais',
      },
      situation: 'join-without-stabilization',
    },
    {
      says: {
        en: 'The network has healed, but the ring is still split',
        fr: 'Le réseau est rétabli, mais l’anneau reste coupé en deux',
      },
      situation: 'two-rings',
    },
  ],
}
