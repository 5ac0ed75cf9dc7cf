import type { Card } from '../../../pattern-api/definePattern.ts'

export const card: Card = {
  id: 'heartbeat',
  family: 'coordination',
  title: { en: 'Heartbeat', fr: 'Heartbeat (battement de cœur)' },
  summary: {
    en: 'Each server regularly reports that it is alive, and is declared dead if it stays silent for too long. A slow server can be mistaken for a dead one.',
    fr: 'Chaque serveur signale régulièrement qu’il est vivant. S’il se tait trop longtemps, il est déclaré mort, même s’il est seulement lent.',
  },
  synonyms: [
    'failure detector',
    'failure detection',
    'keepalive',
    'liveness',
    'watchdog',
    'phi accrual',
    'phi',
    'SWIM',
    'gossip',
    'monitoring',
    'surveillance',
    'timeout',
    'ping',
    'membership',
    'Akka',
    'Consul',
    'Serf',
    'memberlist',
    'false positive',
    'GC pause',
    'détecteur de pannes',
    'détection de pannes',
    'signe de vie',
    'pulsation',
    'faux positif',
    'chien de garde',
  ],
  symptoms: [
    {
      says: {
        en: 'A healthy node is declared dead',
        fr: 'Un nœud sain est déclaré mort',
      },
      situation: 'slow-line',
    },
    {
      says: {
        en: 'One node reports that all the others are down',
        fr: 'Un nœud signale que tous les autres sont en panne',
      },
      situation: 'accuser-that-slept',
    },
    {
      says: {
        en: 'A hung service is still reported as healthy',
        fr: 'Un service bloqué est toujours considéré comme sain',
      },
      situation: 'beats-but-does-nothing',
    },
  ],
}
