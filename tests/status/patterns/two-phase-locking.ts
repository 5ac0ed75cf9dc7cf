import type { LevelCheck } from '../levelCheck.ts'

export const levelCheck: LevelCheck = {
  lossClaims: ['serializable'],
  // New transfers can wait for long behind those that are queued.
  countProgress: ({ events }) =>
    events.filter((event) => event.type === 'operation.completed' && event.outcome === 'ok').length,
  exceptions: [
    {
      why: 'A client that is still free blocks at its first transfer that needs a site or a lock that it cannot get.',
      applies: (_, { says }) => /need that site|keeps its lock|deadlocked/.test(says.en),
    },
  ],
}
