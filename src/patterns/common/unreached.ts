// Transitions of the common server (server.ts) that no run can take where its number of workers is fixed.
import type { Transitions, Unreached } from '../testCoverage.ts'

function ofEach(roles: readonly string[], names: readonly string[]): Transitions {
  return Object.fromEntries(roles.map((role) => [role, names]))
}

export function withOneWorker(...roles: readonly string[]): Unreached {
  return {
    transitions: ofEach(roles, [
      'idle: always [workerFree] -> working',
      'working: always [nothingToDo] -> idle',
      'working: always [everyWorkerTaken] -> saturated',
      'saturated: always [workerFree] -> working',
    ]),
    why: {
      en: 'This server has a single worker: it is either idle or fully busy.',
      fr: 'Ce serveur n’a qu’un exécutant\u00a0: il est soit au repos, soit saturé.',
    },
  }
}

export function withSeveralWorkers(...roles: readonly string[]): Unreached {
  return {
    transitions: ofEach(roles, [
      'idle: always [everyWorkerTaken] -> saturated',
      'saturated: always [nothingToDo] -> idle',
    ]),
    why: {
      en: 'This server has several workers, which are taken and freed one at a time.',
      fr: 'Ce serveur a plusieurs exécutants, qui sont pris et libérés un par un.',
    },
  }
}
