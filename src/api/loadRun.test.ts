// These programs never finish, and the sandbox counts almost none of their steps, so any limit gives the same outcome.
import { expect, test } from 'vitest'
import { createWhyReport } from '../impact/whyReport.ts'
import { loadRun, withinTimeLimit } from './loadRun.ts'
import { readInput, simulate } from './simulate.ts'

const ENDLESS_SEARCH = 'const zeros = new Array(1e6).fill(0); while (zeros.indexOf(1) < 0);'

test.each([
  ['a handler', `export default { start() { ${ENDLESS_SEARCH} } }`],
  ['its top-level code', `${ENDLESS_SEARCH} export default {}`],
])(
  'stops a program that is stuck in %s, also at the second attempt on a busy computer',
  { tags: 'long' },
  async (_, program) => {
    const { run } = await readInput({ pattern: 'rate-limiter', exercise: 'token-bucket', until: '1s' })
    let readings = 0
    const halfSpeed = { now: () => readings++ / 2 }
    await expect(loadRun({ ...run, program }, 100, halfSpeed)).rejects.toThrow('The computer may be busy')
  },
)

test('stops a program that is stuck only in a variation that `why` simulates', { tags: 'long' }, async () => {
  // It answers no request. Its only way out of the search is a crash before its timer fires.
  const program = `export default {
    start(node) { if (!node.restarted) node.after(500, 'search') },
    on: { search() { ${ENDLESS_SEARCH} } },
  }`
  const interventions = ['crash limiter at 100ms', 'restart limiter at 200ms']
  const input = { pattern: 'rate-limiter', exercise: 'token-bucket', program, interventions }
  const { run } = await readInput(input)
  const { report } = await simulate(input)
  expect(report.claims.map(({ verdict }) => verdict)).toContain('violated')
  const explaining = withinTimeLimit(run, (pattern) => createWhyReport(run, pattern), 1000, { now: () => 0 })
  await expect(explaining).rejects.toThrow('The run took too long')
})
