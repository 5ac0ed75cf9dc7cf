import type { LevelCheck } from '../levelCheck.ts'

export const levelCheck: LevelCheck = {
  lossClaims: ['acked-not-lost'],
  /** The records that consumers send to the database. */
  countProgress: ({ events }) =>
    events.reduce((count, event) => {
      const isWrite = event.type === 'message.delivered' && event.message.type === 'WRITE'
      return count + (isWrite ? (event.message.records as readonly unknown[]).length : 0)
    }, 0),
}
