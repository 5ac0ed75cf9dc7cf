import type { LevelCheck } from '../levelCheck.ts'

export const levelCheck: LevelCheck = {
  lossClaims: ['not-lost'],
  countProgress: ({ events }) =>
    events.filter(
      (event) => event.type === 'node.context' && event.node !== 'producer' && Number(event.changes.done) > 0,
    ).length,
  exceptions: [
    {
      why: 'Without workers, the queue accepts messages only until it is full.',
      applies: (_, { says }) => says.en.includes('nothing is processed'),
    },
  ],
}
