import type { LevelCheck } from '../levelCheck.ts'

export const levelCheck: LevelCheck = {
  lossClaims: ['no-message-refused'],
  countProgress: ({ events }) =>
    events.filter((event) => event.type === 'node.context' && Number(event.changes.read) > 0).length,
  findBrokenPromises: ({ events }) =>
    events.flatMap((event) =>
      event.type === 'node.context' && Number(event.changes.refused) > 0 ? `${event.node} rejects a message` : [],
    ),
}
