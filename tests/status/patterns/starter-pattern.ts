import type { LevelCheck } from '../levelCheck.ts'

/** The random runs are the same, whatever the pattern is called. */
export const levelCheck: LevelCheck = { streamName: 'store' }
