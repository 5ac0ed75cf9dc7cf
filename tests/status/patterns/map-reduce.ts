import type { LevelCheck } from '../levelCheck.ts'

export const levelCheck: LevelCheck = {
  lossClaims: ['sequential-equivalence'],
  playOnMs: 60_000,
  // Tasks can complete in a job that is doomed, so only the end of the job counts.
  countProgress: ({ events }) => events.filter((event) => event.type === 'node.state' && event.state === 'done').length,
  findBrokenPromises: ({ end }) =>
    ['done', 'idle'].includes(end.nodes.coordinator?.state ?? '') ? [] : ['the job does not finish'],
  exceptions: [
    {
      why: 'A worker whose heartbeats arrive keeps getting tasks, so a broken link can make them fail for ever.',
      applies: (_, { says }) => says.en.includes('a task that needs this link fails'),
    },
  ],
}
