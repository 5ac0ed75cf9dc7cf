import type { LevelCheck } from '../levelCheck.ts'

export const levelCheck: LevelCheck = {
  exceptions: [
    {
      why: 'A leader that cannot renew its lease sells only until it expires.',
      applies: (_, { says }) => says.en.includes('must stop selling'),
    },
  ],
}
