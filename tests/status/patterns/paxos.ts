import { clientCalls } from '../../crosscheck/naiveCheck.ts'
import type { LevelCheck } from '../levelCheck.ts'

export const levelCheck: LevelCheck = {
  lossClaims: ['agreement'],
  // By default there is no traffic, only scripted proposals.
  countProgress: ({ settings, events }) =>
    settings.requestRate === 0 ? clientCalls(events).filter(({ outcome }) => outcome === 'ok').length : 0,
  exceptions: [
    { why: 'Without traffic, no new value is proposed.', applies: ({ settings }) => settings.requestRate === 0 },
  ],
}
