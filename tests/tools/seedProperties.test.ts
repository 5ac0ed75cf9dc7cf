import * as fc from 'fast-check'
import { expect, test } from 'vitest'

const COMMAND =
  /Reproduce with: node build\/withEnv\.mjs PROPERTY_SEED=-?\d+ npx vitest run tests\/tools\/seedProperties\.test\.ts\n/

test('a generator draws the same cases every time', async () => {
  expect(await fc.sample(fc.nat())).toEqual(await fc.sample(fc.nat()))
})

test('a property that fails prints the command that reproduces the failure', async () => {
  await expect(fc.assert(fc.property(fc.nat(), (n) => n < 10))).rejects.toThrow(COMMAND)
  await expect(fc.assert(fc.property(fc.nat(), async (n) => n < 10))).rejects.toThrow('Counterexample: [10]')
})
