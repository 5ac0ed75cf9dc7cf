import type { Card } from '../../../pattern-api/definePattern.ts'

export const card: Card = {
  id: 'mutual-exclusion',
  family: 'coordination',
  title: { en: 'Mutual exclusion', fr: 'Exclusion mutuelle' },
  summary: {
    en: 'Lets one peer at a time use a resource, by collecting permissions, asking a server or passing a token.',
    fr: 'Ne laisse qu’un pair à la fois utiliser une ressource, grâce à des permissions, à un serveur ou à un jeton.',
  },
  synonyms: [
    'mutex',
    'distributed mutual exclusion',
    'critical section',
    'Ricart-Agrawala',
    'Lamport mutual exclusion',
    'token ring',
    'Maekawa',
    'Naimi-Tréhel',
    'Carvalho-Roucairol',
    'exclusion mutuelle répartie',
    'section critique',
    'anneau à jeton',
  ],
  symptoms: [
    {
      says: { en: 'Two processes use a resource at once', fr: 'Deux processus utilisent une ressource en même temps' },
      situation: 'no-tie-break',
    },
    {
      says: { en: 'One crashed peer blocks all the others', fr: 'Un seul pair en panne bloque tous les autres' },
      situation: 'idle-peer-crashes',
    },
    {
      says: {
        en: 'A lock is granted twice after a restart',
        fr: 'Un verrou est accordé deux fois après un redémarrage',
      },
      situation: 'server-restarts',
    },
  ],
}
