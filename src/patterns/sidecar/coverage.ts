// Runs for the transitions that no situation takes, and why no run can take the rest.
import type { TestCoverage } from '../testCoverage.ts'

export const coverage: TestCoverage = {
  runs: [
    {
      reaches: { shop: ['idle: always [everyWorkerTaken] -> saturated', 'saturated: always [nothingToDo] -> idle'] },
      variant: 'logShipper',
      parameters: { workers: 1 },
      untilMs: 500,
    },
    {
      reaches: {
        app: ['*: patience'],
        service: ['idle: always [everyWorkerTaken] -> saturated', 'saturated: always [nothingToDo] -> idle'],
      },
      variant: 'proxy',
      parameters: { workers: 1 },
      interventions: ['drop 50% on sidecar->* from 500ms'],
      untilMs: 5500,
    },
    {
      reaches: { app: ['starting: always [isOver] -> ended'], proxy: ['starting: always [isOver] -> ended'] },
      variant: 'proxy',
      interventions: ['do app finish at 500ms'],
      untilMs: 1000,
    },
    {
      reaches: {
        shop: ['working: always [everyWorkerTaken] -> saturated', 'saturated: always [workerFree] -> working'],
      },
      variant: 'logShipper',
      interventions: ['pause volume from 500ms to 1s'],
      untilMs: 1500,
    },
    {
      reaches: { client: ['*: forbidden'] },
      variant: 'proxy',
      parameters: { requestRate: 0 },
      interventions: ['ask client bypass at 100ms'],
      untilMs: 500,
    },
    {
      reaches: { gate: ['*: patience'] },
      variant: 'proxy',
      interventions: ['delay +3s on sidecar2->* from 3s to 3.5s'],
      untilMs: 4000,
    },
    {
      reaches: { volume: ['full: always [roomLeft] -> free'] },
      variant: 'logShipper',
      parameters: { diskSize: 50, shipInterval: 3000 },
      untilMs: 3500,
    },
  ],
  unreached: [
    {
      transitions: { app: ['*: forbidden'], proxy: ['*: forbidden'], gate: ['*: forbidden'] },
      why: {
        en: 'Only a call that bypasses the app’s proxy is forbidden, and that answer goes straight to the client.',
        fr: 'Seul un appel qui contourne le proxy de l’application est interdit, et cette réponse va directement au client.',
      },
    },
    {
      transitions: { app: ['*: passed'] },
      why: {
        en: 'Only the proxies take time to pass a call on.',
        fr: 'Seuls les proxys mettent du temps à transmettre un appel.',
      },
    },
    {
      transitions: { proxy: ['*: ready'], gate: ['*: ready'] },
      why: {
        en: 'Only the app waits to hear that a proxy has started.',
        fr: 'Seule l’application attend l’annonce du démarrage d’un proxy.',
      },
    },
    {
      transitions: { gate: ['*: again'] },
      why: { en: 'The service’s proxy never retries.', fr: 'Le proxy du service ne réessaie jamais.' },
    },
    {
      transitions: {
        gate: [
          'starting: always [callsAreLeft] -> ending',
          'starting: always [isOver] -> ended',
          'ready: always [hasNotStarted] -> starting',
          'ready: always [callsAreLeft] -> ending',
          'ready: always [isOver] -> ended',
          'ending: always [hasNotStarted] -> starting',
          'ending: always [hasStarted] -> ready',
          'ending: always [isOver] -> ended',
          'ended: always [hasNotStarted] -> starting',
          'ended: always [hasStarted] -> ready',
          'ended: always [callsAreLeft] -> ending',
        ],
      },
      why: {
        en: 'The service’s proxy is ready from the start and is never told to stop.',
        fr: 'Le proxy du service est prêt dès le départ et ne reçoit jamais l’ordre de s’arrêter.',
      },
    },
    {
      transitions: {
        proxy: [
          'starting: always [callsAreLeft] -> ending',
          'ready: always [callsAreLeft] -> ending',
          'ending: always [hasNotStarted] -> starting',
          'ending: always [hasStarted] -> ready',
          'ending: always [isOver] -> ended',
          'ended: always [callsAreLeft] -> ending',
        ],
      },
      why: {
        en: 'The proxy stops at once, without finishing its calls.',
        fr: 'Le proxy s’arrête aussitôt, sans terminer ses appels.',
      },
    },
    {
      transitions: { app: ['starting: always [callsAreLeft] -> ending'] },
      why: {
        en: 'An app that has not started has no calls to finish.',
        fr: 'Une application qui n’a pas démarré n’a aucun appel à terminer.',
      },
    },
    {
      transitions: {
        app: [
          'ready: always [hasNotStarted] -> starting',
          'ending: always [hasNotStarted] -> starting',
          'ending: always [hasStarted] -> ready',
          'ended: always [hasNotStarted] -> starting',
          'ended: always [hasStarted] -> ready',
          'ended: always [callsAreLeft] -> ending',
        ],
        proxy: [
          'ready: always [hasNotStarted] -> starting',
          'ended: always [hasNotStarted] -> starting',
          'ended: always [hasStarted] -> ready',
        ],
      },
      why: {
        en: 'A container never returns to an earlier phase; a restart runs a new machine.',
        fr: 'Un conteneur ne revient jamais à une phase antérieure ; un redémarrage lance une nouvelle machine.',
      },
    },
  ],
}
