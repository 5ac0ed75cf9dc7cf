import type { LevelCheck } from '../levelCheck.ts'
import { findLostMessages } from '../lostMessages.ts'

export const levelCheck: LevelCheck = {
  lossClaims: ['no-update-silently-lost'],
  // At one request a second, the user of the only site that is left may send nothing for ten seconds.
  playOnMs: 20_000,
  findBrokenPromises: findLostMessages,
}
