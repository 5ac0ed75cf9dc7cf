// Measures the CPU time of the library's `simulate` and of `check` for every pattern, relative to a hand-written Raft.
// `--against FOLDER` adds the `simulate` of another checkout. See docs/measurements.md.
import type { Settings } from '../../src/sim/run.ts'
import { importFrom } from './importFrom.ts'
import { inTurn } from './inTurn.ts'
import type { BenchResult, Options } from './run.ts'
import * as current from './simulate/publicPaths.ts'

type Contenders = typeof current
type Library = Pick<Contenders, 'patterns' | 'simulate'>

const WARM_UP_ROUNDS = 5
const ROUNDS = 5
/** In each round, a pattern's default run is repeated with seeds 1, 2, 3… until it has this many trace events. */
const EVENTS_PER_ROUND = 20_000
/** The default run of Paxos has no requests, so it would measure only the start of a run. */
const PARAMETERS: Readonly<Record<string, Settings>> = { paxos: { requestRate: 2 } }
const RAFT_UNTIL_US = 60_000_000
const RAFT_REQUEST_RATE = 10
const CHECK_RUNS_PER_CLAIM = 5

export async function measure({ pattern: only, against }: Options): Promise<BenchResult> {
  const other = against ? await importFrom<Library>(against, 'src/api/index.ts') : undefined
  const ids = only ?? current.patterns.map(({ id }) => id)
  const samples = ids.map((id) => ({ id, current: [] as number[], other: [] as number[] }))
  const raftSamples: number[] = []
  // The contenders take turns, so that a slow minute on a shared machine affects all of them alike.
  // With another checkout, one more round lets each go first equally often.
  for (let round = -WARM_UP_ROUNDS; round < ROUNDS + (other ? 1 : 0); round++) {
    for (const sample of samples) {
      const raftUs = await usPerEvent(() => current.simulateMinimalRaft(RAFT_UNTIL_US, RAFT_REQUEST_RATE))
      if (round >= 0) raftSamples.push(raftUs)
      for (const side of inTurn(['current', 'other'] as const, round)) {
        const library = { current, other }[side]
        if (library?.patterns.some(({ id }) => id === sample.id))
          sample[side].push(await usPerEvent(() => simulateRound(library, sample.id)))
      }
    }
  }
  const raftUs = median(raftSamples)
  const rows = []
  for (const sample of samples) {
    const us = median(sample.current.slice(WARM_UP_ROUNDS))
    const otherUs = median(sample.other.slice(WARM_UP_ROUNDS))
    const { runsPerSecond, checkUs } = await measureCheck(current, sample.id)
    const figures = {
      'simulate, µs per event': us,
      'simulate / Raft': us / raftUs,
      'check, runs per second': runsPerSecond,
      'check / Raft': checkUs / raftUs,
      ...(other && { 'other, µs per event': otherUs, 'other / simulate': otherUs / us }),
    }
    rows.push({ pattern: sample.id, us, figures })
  }
  return {
    name: `simulate and check, relative to a hand-written Raft at ${raftUs.toFixed(2)} µs per trace event`,
    table: withMedians(rows.toSorted((a, b) => a.us - b.us)),
  }
}

/** Reads each whole report, and returns the total number of trace events. */
async function simulateRound({ simulate }: Library, pattern: string): Promise<number> {
  let events = 0
  for (let seed = 1; events < EVENTS_PER_ROUND; seed++) {
    const { report } = await simulate({ pattern, seed, parameters: PARAMETERS[pattern] ?? {} })
    events += JSON.parse(JSON.stringify(report)).events
  }
  return events
}

async function measureCheck({ check, loadPattern }: Contenders, id: string) {
  const pattern = await loadPattern(id)
  if (!pattern) throw new Error(`There is no pattern ${id}.`)
  const { runs, events } = check(pattern, CHECK_RUNS_PER_CLAIM)
  // The first call was the warm-up, because faults take other paths than the default run.
  const checkUs = await usPerEvent(() => check(pattern, CHECK_RUNS_PER_CLAIM).events)
  return { runsPerSecond: (1_000_000 * runs) / (checkUs * events), checkUs }
}

/** `work` returns its number of trace events. The time includes V8's background compiler and garbage collector. */
async function usPerEvent(work: () => number | Promise<number>): Promise<number> {
  const before = process.cpuUsage()
  const events = await work()
  const { user, system } = process.cpuUsage(before)
  return (user + system) / events
}

interface Row {
  readonly pattern: string
  readonly figures: Readonly<Record<string, number>>
}

/** Appends each column's median, and rounds the figures. */
function withMedians(rows: readonly Row[]): object[] {
  const columns = Object.keys(rows[0]?.figures ?? {})
  const format = (pattern: string, figureOf: (column: string) => number) => ({
    pattern,
    ...Object.fromEntries(columns.map((column) => [column, Number(figureOf(column).toFixed(1))])),
  })
  const figureIn = ({ figures }: Row, column: string) => figures[column] as number
  return [
    ...rows.map((row) => format(row.pattern, (column) => figureIn(row, column))),
    format('median', (column) => median(rows.map((row) => figureIn(row, column)))),
  ]
}

/** Ignores NaN, which stands for a pattern that the other checkout lacks. */
function median(values: readonly number[]): number {
  const sorted = values.filter((value) => !Number.isNaN(value)).sort((a, b) => a - b)
  return sorted[Math.floor(sorted.length / 2)] ?? Number.NaN
}
