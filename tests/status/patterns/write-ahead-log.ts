import type { LevelCheck } from '../levelCheck.ts'

export const levelCheck: LevelCheck = {
  lossClaims: ['acked-survives-crash'],
  exceptions: [
    {
      why: 'With a full disk, writes are acknowledged only until the next periodic fsync.',
      applies: (_, { says }) => says.en.includes('next fsync will fail'),
    },
  ],
}
