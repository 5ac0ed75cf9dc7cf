import type { TraceEvent, TraceTypes } from '../../sim/trace.ts'
import { crashAfter } from '../common/crashAfter.ts'
import type { Exercise } from '../exercise.ts'
import type { ServiceSettings } from './monitors.ts'

const deposit = (amount: number, key: string, atMs: number) => `ask client add amount=${amount} key=${key} at ${atMs}ms`

const crashService = (isTarget: (event: TraceEvent<TraceTypes>) => boolean) =>
  crashAfter('service', isTarget, {
    en: 'The service never saved the new balance.',
    fr: 'Le service n’a jamais enregistré le nouveau solde.',
  })

export const scenes: Exercise<ServiceSettings>['scenes'] = [
  {
    id: 'deposits',
    title: { en: 'Applies deposits, even when they overlap', fr: 'Applique les dépôts, même simultanés' },
    untilMs: 3000,
    interventions: [
      deposit(50, 'a', 100),
      'ask client set email=b@x.fr at 600ms',
      deposit(20, 'b', 1200),
      deposit(20, 'c', 1300),
      deposit(35, 'd', 1400),
    ],
  },
  {
    id: 'lost-response',
    title: { en: 'Returns the stored response to a retry', fr: 'Renvoie la réponse enregistrée lors d’un retry' },
    parameters: { serviceTime: 100 },
    untilMs: 3000,
    interventions: [
      deposit(30, 'a', 100),
      'cut service->client from 0s to 400ms',
      deposit(45, 'b', 450),
      deposit(30, 'a', 1800),
    ],
  },
  {
    id: 'concurrent-copies',
    title: {
      en: 'Recognizes a deposit that is still in progress',
      fr: 'Reconnaît un dépôt dont le traitement est en cours',
    },
    parameters: { serviceTime: 700, callTimeout: 300, backoffBase: 100 },
    untilMs: 4000,
    interventions: [
      deposit(80, 'a', 100),
      'duplicate 100% on client->service from 1.5s to 2s',
      deposit(15, 'b', 1600),
      deposit(15, 'b', 1750),
    ],
  },
  {
    id: 'restart',
    title: { en: 'Remembers its keys after a restart', fr: 'Retrouve ses clés après un redémarrage' },
    parameters: { serviceTime: 150 },
    untilMs: 3000,
    interventions: [
      deposit(60, 'a', 100),
      deposit(25, 'b', 400),
      'crash service at 900ms',
      'restart service at 1.1s',
      deposit(60, 'a', 1300),
      deposit(10, 'c', 1800),
    ],
  },
  {
    id: 'crash-before-commit',
    title: { en: 'Completes a deposit that a crash interrupted', fr: 'Mène à bien un dépôt interrompu par un crash' },
    parameters: { serviceTime: 200 },
    untilMs: 3000,
    interventions: [deposit(70, 'a', 100)],
    aimedFaults: [crashService((event) => event.type === 'disk.written' && event.key === 'balance')],
  },
  {
    id: 'crash-after-commit',
    title: { en: 'Saves the key and the balance atomically', fr: 'Enregistre la clé et le solde de façon atomique' },
    parameters: { serviceTime: 250 },
    untilMs: 3000,
    interventions: [deposit(40, 'a', 100), 'cut service->client from 0s to 700ms'],
    aimedFaults: [crashService((event) => event.type === 'disk.synced' && event.keys.includes('balance'))],
  },
  {
    id: 'staggered-deposits',
    title: { en: 'Keeps overlapping deposits apart', fr: 'Distingue les dépôts qui se chevauchent' },
    parameters: { serviceTime: 600, callTimeout: 1000 },
    untilMs: 2000,
    interventions: [deposit(10, 'a', 100), deposit(20, 'b', 400), deposit(10, 'a', 500), deposit(20, 'b', 800)],
  },
]
