// Short runs that take the transitions no situation takes.
import type { TargetedRun, TestCoverage } from '../../../pattern-api/testCoverage.ts'
import type { Settings } from '../../../sim/run.ts'

const SCRIPTED = { requestRate: 0, jitter: 0 }
const DATABASE_FAILS = 'fail 100% at db from 0s'

/** Readers compete for a lease, while every message is duplicated and can be overtaken. */
function withDuplicates(seed: number, parameters: Settings, ...faults: readonly string[]): TargetedRun {
  return {
    variant: 'leases',
    seed,
    parameters: { writeShare: 0, leaseTime: 100, ...parameters },
    interventions: ['duplicate 100% on * from 0s', 'reorder on * from 0s', ...faults],
    untilMs: 800,
  }
}

export const coverage: TestCoverage = {
  runs: [
    {
      reaches: { appInstance: ['asking: on miss [eventFed] -> bypassing'] },
      variant: 'eventFed',
      parameters: SCRIPTED,
      interventions: ['ask client get key=unknown at 100ms'],
      untilMs: 500,
    },
    {
      reaches: { appInstance: ['bypassing: on failed -> failed'] },
      parameters: SCRIPTED,
      interventions: ['crash cache at 0s', DATABASE_FAILS, 'ask client get key=price at 0s'],
      untilMs: 1000,
    },
    {
      reaches: { appInstance: ['waiting: on hit -> served', 'waiting: on wait'] },
      ...withDuplicates(3, { requestRate: 50, latency: 20, jitter: 80, serviceTime: 50, leaseTime: 1000 }),
    },
    {
      reaches: { appInstance: ['asking: on failed -> failed', 'waiting: on miss -> loading'] },
      ...withDuplicates(5, { requestRate: 20, latency: 20, jitter: 40, serviceTime: 5 }, DATABASE_FAILS),
    },
    {
      reaches: { appInstance: ['asking: on again'] },
      ...withDuplicates(
        5,
        { requestRate: 20, writeShare: 20, latency: 10, jitter: 80, serviceTime: 50 },
        DATABASE_FAILS,
      ),
    },
    {
      reaches: { appInstance: ['waiting: on failed -> failed'] },
      ...withDuplicates(2, { requestRate: 50, latency: 10, jitter: 40, serviceTime: 5 }, DATABASE_FAILS),
    },
    {
      reaches: { appInstance: ['asking: on wait [hasOldCopy] -> served', 'waiting: on wait [hasOldCopy] -> served'] },
      ...withDuplicates(12, {
        requestRate: 40,
        writeShare: 20,
        latency: 30,
        jitter: 60,
        serviceTime: 10,
        leaseTime: 1000,
        oldCopies: true,
      }),
      untilMs: 1500,
    },
  ],
}
