import type { Term } from '../../../pattern-api/term.ts'

const seenIn = (situation: string) => ({ pattern: 'mutual-exclusion', situation })

export const terms: readonly Term[] = [
  {
    id: 'critical-section',
    name: { en: 'critical section', fr: 'section critique' },
    definition: {
      en: 'The part of a program that uses a shared resource, and that only one process may run at a time.',
      fr: 'Partie d’un programme qui utilise une ressource partagée, et qu’un seul processus à la fois peut exécuter.',
    },
    example: seenIn('two-requests'),
  },
  {
    id: 'starvation',
    name: { en: 'starvation', fr: 'famine' },
    definition: {
      en: 'The state of a process that waits for a resource and never gets it.',
      fr: 'Situation d’un processus qui attend une ressource sans jamais l’obtenir.',
    },
    example: seenIn('idle-peer-crashes'),
  },
  {
    id: 'token-ring',
    name: { en: 'token ring', fr: 'anneau à jeton' },
    definition: {
      en: 'A mutual exclusion algorithm in which a single token goes round the processes, and only its holder may enter.',
      fr: 'Algorithme d’exclusion mutuelle dans lequel un jeton unique circule entre les processus, et seul son détenteur peut entrer.',
    },
    example: seenIn('overtaken'),
  },
  {
    id: 'synchronization-delay',
    name: { en: 'synchronization delay', fr: 'délai de synchronisation' },
    definition: {
      en: 'The time from one process leaving the critical section until the next waiting process enters it.',
      fr: 'Temps qui s’écoule entre la sortie de section critique d’un processus et l’entrée du demandeur suivant.',
    },
    example: seenIn('central-server'),
  },
]
