import type { LevelCheck } from '../levelCheck.ts'

export const levelCheck: LevelCheck = {
  lossClaims: ['same-answers'],
  exceptions: [
    {
      why: 'The cached page expires before the next visitor asks for it.',
      applies: ({ settings }, { says }) => settings.maxAge === 1 && says.en.includes('until it expires'),
    },
  ],
}
