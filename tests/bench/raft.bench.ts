// What a simulated second of five Raft nodes costs in processor time, against the same by hand, with all that may be left out
// left out. With `npm run bench raft -- --raftscope FOLDER` against RaftScope's model as well. The ratios are what counts: all are measured by
// turns in one run.
import { join } from 'node:path'
import { importBuilt } from '../tools/built.ts'
import { raftScope } from './raft/raftScope.ts'
import type { Measured, Options } from './run.ts'

const UNTIL_US = 600_000_000
const ROUNDS = 5
const WARM_UPS = 20

type Player = readonly [name: string, play: () => number | null]

export async function measure({ raftscope }: Options): Promise<Measured> {
  const { raftByHand, simulate } = await importBuilt<typeof import('./raft/players.ts')>(
    join(import.meta.dirname, 'raft/players.ts'),
  )
  const table = [0, 10].flatMap((rate) => {
    // The engine keeps compiling the kernel anew until its setup has run often, too. Short runs do not help the one by hand.
    for (let run = 0; run < WARM_UPS; run++) simulate(UNTIL_US / 100, rate)
    const players: Player[] = [
      ['by hand', () => raftByHand(UNTIL_US, rate)],
      ['Faultline', () => simulate(UNTIL_US, rate)],
    ]
    if (raftscope && rate === 0) players.push(['RaftScope', () => raftScope(raftscope)(UNTIL_US)])
    return compared(players).map((row) => ({ 'requests a second': rate, ...row }))
  })
  return { name: `Raft: 5 nodes, ${UNTIL_US / 1_000_000} simulated seconds, median of ${ROUNDS} rounds`, table }
}

function compared(players: readonly Player[]) {
  const rounds = players.map((): number[] => [])
  // What is measured is warm.
  const events = players.map(([, play]) => play())
  for (let round = 0; round < ROUNDS; round++) {
    for (const [index, [, play]] of players.entries()) {
      globalThis.gc?.()
      const before = process.cpuUsage()
      play()
      const { user, system } = process.cpuUsage(before)
      rounds[index]?.push((user + system) / 1000)
    }
  }
  const times = rounds.map((all) => all.toSorted((a, b) => a - b)[Math.floor(ROUNDS / 2)])
  return players.map(([name], index) => ({
    '': name,
    'trace events': events[index],
    'ms of processor time': Math.round(times[index] as number),
    'times by hand': Math.round((100 * (times[index] as number)) / (times[0] as number)) / 100,
  }))
}
