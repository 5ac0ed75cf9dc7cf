// Stores the workload for which the draft of the blank page was written, and its parameters.
import type { Run } from '../../sim/run.ts'
import { createStoredValue } from '../persistence/storedValue.ts'

const FORMAT_VERSION = 1

/** What is read must still be checked against the pattern. */
export const lastWorkload = createStoredValue<Pick<Run, 'variant' | 'parameters'> | null>('faultline.lastWorkload', {
  parse(text) {
    try {
      const { version, variant, parameters } = JSON.parse(text ?? '')
      return version === FORMAT_VERSION ? { variant: String(variant), parameters: { ...parameters } } : null
    } catch {
      return null
    }
  },
  print: (workload) => workload && JSON.stringify({ version: FORMAT_VERSION, ...workload }),
})
