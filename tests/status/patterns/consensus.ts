import type { LevelCheck } from '../levelCheck.ts'

export const levelCheck: LevelCheck = { lossClaims: ['leader-completeness'] }
