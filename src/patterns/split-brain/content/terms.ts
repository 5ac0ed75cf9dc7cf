import type { Term } from '../../../pattern-api/term.ts'

export const terms: readonly Term[] = [
  {
    id: 'fencing-token',
    name: { en: 'fencing token', fr: 'fencing token (jeton de garde)' },
    forms: ['fencing', 'jeton de garde'],
    definition: {
      en: 'A number that increases with each new leader and accompanies its writes, so that the storage can reject writes from earlier leaders.',
      fr: 'Numéro qui augmente à chaque nouveau leader et accompagne ses écritures, pour que le stockage puisse rejeter celles des leaders précédents.',
    },
    example: { pattern: 'split-brain', situation: 'overslept' },
  },
  {
    id: 'stale-leader',
    name: { en: 'stale leader', fr: 'leader obsolète' },
    forms: ['zombie leader', 'leader zombie'],
    definition: {
      en: 'A server that has been replaced as leader but does not know it yet, and so keeps acting as leader.',
      fr: 'Serveur qui a été remplacé comme leader mais l’ignore encore, et qui continue donc d’agir en leader.',
    },
    example: { pattern: 'split-brain', situation: 'nobody-compares' },
  },
  {
    id: 'distributed-lock',
    name: { en: 'distributed lock', fr: 'verrou distribué' },
    definition: {
      en: 'A lock that processes on different machines acquire over the network, so that only one of them uses a resource at a time.',
      fr: 'Verrou que des processus situés sur des machines différentes obtiennent par le réseau, pour qu’un seul à la fois utilise une ressource.',
    },
    example: { pattern: 'split-brain', situation: 'overslept' },
  },
  {
    id: 'mutual-exclusion',
    name: { en: 'mutual exclusion', fr: 'exclusion mutuelle' },
    definition: {
      en: 'The guarantee that at most one process uses a resource at any given time.',
      fr: 'Garantie qu’à tout instant, au plus un processus utilise une ressource.',
    },
    example: { pattern: 'split-brain', situation: 'nobody-compares' },
  },
]
