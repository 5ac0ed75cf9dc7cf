// Stores the workload for which the draft of the blank page was written, and its parameters.
import type { Run } from '../../sim/run.ts'
import { createStoredValue } from '../persistence/storedValue.ts'
import { versionedFormat } from '../persistence/versionedFormat.ts'

/** What is read must still be checked against the pattern. */
export const lastWorkload = createStoredValue<Pick<Run, 'variant' | 'parameters'> | null>(
  'faultline.lastWorkload',
  versionedFormat({
    version: 1,
    parse: ({ variant, parameters }) =>
      typeof variant === 'string' ? { variant, parameters: { ...Object(parameters) } } : null,
  }),
)
