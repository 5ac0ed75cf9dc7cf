// n1 leads first. Once it stops renewing its lease, n2 takes over within one lease duration.

import type { SplitBrainSettings } from '../../patterns/split-brain/parameters.ts'
import type { SplitBrainTrace } from '../../patterns/split-brain/protocol/trace.ts'
import { crashAfter } from '../common/crashAfter.ts'
import type { Exercise } from '../exercise.ts'

const sales = (server: string, ...timesMs: readonly number[]) =>
  timesMs.map((atMs) => `ask client sell to=${server} at ${atMs}ms`)

/** n2 takes over at about 1.5 s, and the last two writes of n1 arrive after 2.2 s. */
const LATE_WRITES = [
  ...sales('n1', 200, 600, 850),
  'cut n1--lock from 500ms',
  'delay +1600ms on n1->storage from 550ms to 1s',
]

export const scenes: Exercise<SplitBrainSettings>['scenes'] = [
  {
    id: 'one-leader',
    title: { en: 'Serves the current leader', fr: 'Sert le leader en place' },
    untilMs: 2000,
    interventions: sales('n1', 300, 700, 1100, 1500),
  },
  {
    id: 'paused-leader',
    title: {
      en: 'Rejects a former leader that resumes after a pause',
      fr: 'Rejette un ancien leader qui reprend après une pause',
    },
    parameters: { nodes: 3, lease: 1500, serviceTime: 100, jitter: 0 },
    untilMs: 4500,
    interventions: [...sales('n1', 200, 700), 'pause n1 from 770ms to 3.5s', ...sales('n2', 2500, 2900, 3900)],
  },
  {
    id: 'late-write',
    title: {
      en: 'Rejects the former leader as soon as the new one has read',
      fr: 'Rejette l’ancien leader dès que le nouveau a lu le total',
    },
    untilMs: 4500,
    // n1 later takes over again, and its read reveals whether the rejected writes have changed the count.
    interventions: [...LATE_WRITES, 'crash n2 at 2.6s', 'heal at 2.6s'],
  },
  {
    id: 'late-read',
    title: { en: 'Rejects a read with a stale token', fr: 'Rejette une lecture dont le jeton est périmé' },
    parameters: { lease: 800 },
    untilMs: 3000,
    interventions: ['delay +2s on n1->storage from 0s to 200ms', 'cut n1--lock from 200ms', ...sales('n2', 1500, 2500)],
  },
  {
    id: 'reordered-writes',
    title: { en: 'Never lets the count go down', fr: 'Ne laisse jamais le total diminuer' },
    untilMs: 3000,
    interventions: [
      ...sales('n1', 300, 500, 650),
      'reorder on n1->storage from 250ms to 1s',
      'delay +600ms on n1->storage from 250ms to 450ms',
      'crash n1 at 1.2s',
      ...sales('n2', 2600),
    ],
  },
  {
    id: 'restart',
    title: { en: 'Remembers the token after a restart', fr: 'Retrouve le jeton après un redémarrage' },
    untilMs: 3000,
    interventions: [...LATE_WRITES, ...sales('n2', 2600)],
    aimedFaults: [
      crashAfter<SplitBrainTrace>(
        'storage',
        (event) => event.type === 'message.sent' && event.message.type === 'told' && event.to === 'n2',
        {
          en: 'The storage never answered the second leader’s read.',
          fr: 'Le stockage n’a jamais répondu à la lecture du deuxième leader.',
        },
      ),
    ],
  },
  {
    id: 'crash-after-reply',
    title: { en: 'Saves the count before acknowledging it', fr: 'Enregistre le total avant de l’acquitter' },
    untilMs: 3000,
    interventions: [...sales('n1', 300, 600), 'crash n1 at 1.1s', ...sales('n2', 2600)],
    aimedFaults: [
      crashAfter<SplitBrainTrace>(
        'storage',
        (event) => event.type === 'message.sent' && event.message.type === 'written' && event.message.sold === 2,
        {
          en: 'The storage never acknowledged the second write.',
          fr: 'Le stockage n’a jamais acquitté la deuxième écriture.',
        },
      ),
    ],
  },
  {
    id: 'lost-and-duplicated-writes',
    title: {
      en: 'Keeps the right count when writes are lost or duplicated',
      fr: 'Garde le bon total quand des écritures sont perdues ou dupliquées',
    },
    untilMs: 3000,
    interventions: [
      ...sales('n1', 200, 400, 600, 800),
      'cut n1->storage from 350ms to 750ms',
      'duplicate 100% on n1->storage from 750ms to 1s',
      'crash n1 at 1.1s',
      ...sales('n2', 2600),
    ],
  },
  {
    id: 'same-leader-again',
    title: {
      en: 'Rejects the old token of a server that leads again',
      fr: 'Rejette l’ancien jeton d’un serveur redevenu leader',
    },
    untilMs: 4000,
    // n1 loses its lease, and gets a new token while its second write is still on its way.
    interventions: [
      ...sales('n1', 200, 600, 3600),
      'crash n2 at 100ms',
      'cut n1--lock from 500ms to 1.6s',
      'reorder on n1->storage from 0s',
      'delay +2700ms on n1->storage from 550ms to 800ms',
    ],
  },
]
