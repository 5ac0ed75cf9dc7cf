import type { LevelCheck } from '../levelCheck.ts'

/** A call crosses six links, and each lost message holds a worker for seconds, so successes are rare under loss. */
export const levelCheck: LevelCheck = { playOnMs: 40_000 }
