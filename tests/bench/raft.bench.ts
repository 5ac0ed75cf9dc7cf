// Compares the CPU time needed to simulate five Raft nodes with that of a minimal hand-written simulator.
// `npm run bench raft -- --raftscope FOLDER` adds RaftScope's model, and `--against FOLDER` another checkout. The
// contenders take turns in one process; compare the ratios rather than the absolute times.
import { importFrom } from './importFrom.ts'
import { simulate, simulateMinimalRaft } from './raft/contenders.ts'
import { loadRaftScope } from './raft/raftScope.ts'
import type { BenchResult, Options } from './run.ts'

type Contenders = typeof import('./raft/contenders.ts')

const UNTIL_US = 600_000_000
const ROUNDS = 5
const WARM_UPS = 20

/** `execute` runs the simulation and returns its number of trace events, or null if it keeps no trace. */
type Contender = readonly [name: string, execute: () => number | null]

export async function measure({ raftscope, against }: Options): Promise<BenchResult> {
  const other = against ? await importFrom<Contenders>(against, 'tests/bench/raft/contenders.ts') : undefined
  const table = [0, 10].flatMap((rate) => {
    // Warm up with short runs, because V8 keeps recompiling the kernel until its setup code has also run many times.
    // The minimal simulator gains nothing from short runs.
    for (let run = 0; run < WARM_UPS; run++) {
      simulate(UNTIL_US / 100, rate)
      other?.simulate(UNTIL_US / 100, rate)
    }
    const contenders: Contender[] = [
      ['minimal simulator', () => simulateMinimalRaft(UNTIL_US, rate)],
      ['Faultline', () => simulate(UNTIL_US, rate)],
    ]
    if (other) contenders.push([`Faultline in ${against}`, () => other.simulate(UNTIL_US, rate)])
    if (raftscope && rate === 0) contenders.push(['RaftScope', () => loadRaftScope(raftscope)(UNTIL_US)])
    return compare(contenders).map((row) => ({ 'requests per second': rate, ...row }))
  })
  return { name: `Raft: 5 nodes, ${UNTIL_US / 1_000_000} simulated seconds, median of ${ROUNDS} rounds`, table }
}

function compare(contenders: readonly Contender[]) {
  const rounds = contenders.map((): number[] => [])
  // This first run doubles as a warm-up.
  const events = contenders.map(([, execute]) => execute())
  for (let round = 0; round < ROUNDS; round++) {
    for (const [index, [, execute]] of contenders.entries()) {
      globalThis.gc?.()
      const before = process.cpuUsage()
      execute()
      const { user, system } = process.cpuUsage(before)
      rounds[index]?.push((user + system) / 1000)
    }
  }
  const times = rounds.map((samples) => samples.toSorted((a, b) => a - b)[Math.floor(ROUNDS / 2)])
  return contenders.map(([name], index) => ({
    '': name,
    'trace events': events[index],
    'CPU time (ms)': Math.round(times[index] as number),
    'ratio to minimal': Math.round((100 * (times[index] as number)) / (times[0] as number)) / 100,
  }))
}
