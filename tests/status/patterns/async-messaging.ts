import type { LevelCheck } from '../levelCheck.ts'

export const levelCheck: LevelCheck = {
  lossClaims: ['accepted-not-lost'],
  countProgress: ({ events }) => events.filter((event) => event.type === 'disk.synced' && event.node === 'db').length,
}
