import { DEVICES, replicas } from '../../../src/patterns/data-sync/claims/replicas.ts'
import type { LevelCheck } from '../levelCheck.ts'

const SPREAD_US = 8_000_000

export const levelCheck: LevelCheck = {
  lossClaims: ['conflict-reported', 'no-lost-delete'],
  findBrokenPromises({ start, end }) {
    const { entries } = [...end.trace].reduce(replicas.next, replicas.start)
    const stuck = Object.entries(entries).filter(
      ([, { isDivergent, lastWrite }]) => isDivergent && lastWrite.t > start.t && lastWrite.t < end.t - SPREAD_US,
    )
    return [
      ...DEVICES.filter((device) => end.nodes[device]?.state === 'offline').map((device) => `${device} is offline`),
      ...stuck.map(([key]) => `the copies differ on ${key}`),
    ]
  },
}
