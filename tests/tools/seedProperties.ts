// Runs before each unit test file. It gives every property test the same seed, so that a commit always gets the same
// result, and makes a failure print the command that reproduces it. Set PROPERTY_SEED to try other cases.
import { relative } from 'node:path'
import * as fc from 'fast-check'
import { expect } from 'vitest'

const seed = Number(process.env.PROPERTY_SEED ?? 1)
if (!Number.isSafeInteger(seed))
  throw new Error(`PROPERTY_SEED must be an integer, not “${process.env.PROPERTY_SEED}”.`)

/** Adds the command to fast-check's own report. */
const reportWithCommand: fc.Plugin<unknown> = (...context) => ({
  async onAllRunsComplete(result) {
    try {
      await fc
        .defaultReporter()(...context)
        .onAllRunsComplete?.(result)
    } catch (error) {
      const { message, cause } = error as Error
      const file = relative('.', expect.getState().testPath ?? '').replaceAll('\\', '/')
      const command = `node build/withEnv.mjs PROPERTY_SEED=${seed} npx vitest run ${file}`
      throw new Error(`Reproduce with: ${command}\n${message}`, { cause })
    }
  },
})

// Test files share their modules, so an earlier one may have done this.
if (fc.readConfigureGlobal().seed === undefined) {
  fc.configureGlobal({ seed })
  fc.installGlobalPlugin(reportWithCommand)
}
