// Runs for the transitions that no situation takes, and why no run can take the rest.
import type { TestCoverage } from '../testCoverage.ts'

export const coverage: TestCoverage = {
  runs: [
    {
      reaches: {
        store: ['idle: always [everyWorkerTaken] -> saturated', 'saturated: always [nothingToDo] -> idle'],
        queries: ['idle: always [everyWorkerTaken] -> saturated', 'saturated: always [nothingToDo] -> idle'],
      },
      variant: 'cqrs',
      parameters: { workers: 1 },
      untilMs: 500,
    },
    {
      reaches: {
        store: ['working: always [everyWorkerTaken] -> saturated', 'saturated: always [workerFree] -> working'],
        service: ['working: always [everyWorkerTaken] -> saturated', 'saturated: always [workerFree] -> working'],
      },
      variant: 'eventSourcing',
      parameters: { workers: 2 },
      interventions: ['duplicate 100% on broker->customer from 0s'],
      untilMs: 500,
    },
    {
      reaches: { service: ['idle: always [everyWorkerTaken] -> saturated', 'saturated: always [nothingToDo] -> idle'] },
      variant: 'eventSourcing',
      parameters: { workers: 1 },
      untilMs: 500,
    },
    {
      reaches: { client: ['*: failed'], commands: ['*: failed'] },
      variant: 'eventSourcing',
      interventions: ['fail 100% at store from 500ms to 1s'],
      untilMs: 1000,
    },
    {
      reaches: { broker: ['*: replaced', '*: rebuild'] },
      variant: 'eventSourcing',
      interventions: ['do broker rebuild at 0s'],
      untilMs: 500,
    },
    {
      reaches: {
        queries: ['working: always [everyWorkerTaken] -> saturated', 'saturated: always [workerFree] -> working'],
      },
      variant: 'both',
      parameters: { requestRate: 20, workers: 4 },
      interventions: ['crash projector at 500ms', 'restart projector at 1s', 'duplicate 100% on queries--* from 1s'],
      untilMs: 1500,
    },
    {
      reaches: { client: ['*: patience'] },
      variant: 'eventSourcing',
      interventions: ['drop 50% on client->commands from 500ms'],
      untilMs: 7000,
    },
  ],
  unreached: [
    {
      transitions: { service: ['*: get'] },
      why: {
        en: 'These services only receive events; no client queries them.',
        fr: 'Ces services ne reçoivent que des événements ; aucun client ne les interroge.',
      },
    },
  ],
}
