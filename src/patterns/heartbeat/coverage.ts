// The transitions that no run can take, and why.
import type { TestCoverage } from '../testCoverage.ts'

export const coverage: TestCoverage = {
  unreached: [
    {
      transitions: { node: ['stuck: always [itWorks] -> working'] },
      why: {
        en: 'A stuck node recovers only by a restart, which runs a new machine.',
        fr: 'Un nœud bloqué ne se rétablit que par un redémarrage, qui lance une nouvelle machine.',
      },
    },
  ],
}
