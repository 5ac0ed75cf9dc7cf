// These programs never finish, and the sandbox counts almost none of their steps, so any limit gives the same outcome.
import { expect, test } from 'vitest'
import { loadRun } from './loadRun.ts'
import { readInput } from './simulate.ts'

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
