// Short runs that take the transitions no situation takes.
import type { TestCoverage } from '../../../pattern-api/testCoverage.ts'
import { PARTIAL_WRITE } from './situations.ts'

const BLOCKING = { requestRate: 0, jitter: 0, antiEntropy: 0, readRepair: 'blocking' }

export const coverage: TestCoverage = {
  runs: [
    {
      reaches: { replica: ['any state: on repair', 'requests.open: on repaired'] },
      parameters: { jitter: 0 },
      interventions: [
        'do r2 repair at 500ms',
        'do r3 repair at 2.5s',
        'do r4 repair at 9.5s',
        'drop 50% on * from 10.36s',
      ],
      untilMs: 13_000,
    },
    // A read finds a write on one replica only, and its repairs are lost.
    {
      reaches: { replicaInstance: ['repairing: on halfTimeout', 'repairing: on timeout -> failed'] },
      parameters: BLOCKING,
      interventions: [...PARTIAL_WRITE, 'ask client2 get key=x at 700ms', 'drop 100% on r4->* from 750ms'],
      untilMs: 1500,
    },
    // The third replica has the write too, and replies during the repair.
    {
      reaches: { replicaInstance: ['repairing: on reply [resultOnQuorum] -> answered'] },
      parameters: BLOCKING,
      interventions: [
        ...PARTIAL_WRITE.filter((line) => !line.includes('r4->r5')),
        'ask client2 get key=x at 700ms',
        'delay +10ms on r5->r4 from 700ms',
      ],
      untilMs: 1000,
    },
  ],
}
