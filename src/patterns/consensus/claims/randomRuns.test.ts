// Checks the safety claims on short random runs, with any combination of network, process, clock and disk faults.
// For longer runs: `npm run -s sim -- check consensus --runs 1000`.
import { expect, test } from 'vitest'
import { sampleSize } from '../../../../tests/tools/level.ts'
import { subjectOf } from '../../../runs/judging/subject.ts'
import { randomRun } from '../../../sim/check/randomRun.ts'
import { runTrial } from '../../../sim/check/runTrial.ts'
import pattern from '../pattern.ts'

const RUNS = sampleSize(60, 200)
const PARTS = 4

const subject = subjectOf(pattern, 3_000_000)
const safety = pattern.claims.filter(({ kind }) => kind === 'safety')

test.each(Array.from({ length: PARTS }, (_, part) => part))(
  'linearizability and the properties of figure 3 hold: part %i',
  { tags: 'long' },
  (part) => {
    const claims = safety.map(({ id }) => id)
    for (let seed = part; seed < RUNS; seed += PARTS) {
      const run = randomRun(subject, 'raft', safety, seed)
      // A short run may end before any written key is read, or before a second election.
      const findings = run && runTrial(subject, { run, claims }).findings.filter(({ why }) => why !== 'notExercised')
      expect(findings, `seed ${seed}`).toEqual([])
    }
  },
)
