// What a long run costs in memory and processor time, and how much is too much.

/** What a simulation may retain, its checkpoints included. */
const MEGABYTES_MAX = 100
/** Where each event costs in proportion to all before it, the sixth stretch of a run is 11 times as slow as the first. */
const SLOWDOWN_MAX = 3
/** A stretch that took less (s) is too short to compare. */
const SECONDS_MIN = 1

export interface Costs {
  /** The most that was retained. */
  readonly megabytes: number
  /** Processor time. */
  readonly seconds: number
  /** What a trace event cost in the slowest stretch between two measurements, as a multiple of the first. */
  readonly slowdown: number
}

interface Meter {
  readonly costs: Costs
  /** Ends a stretch; `events`: how many trace events there are by now. */
  measure(events: number): void
}

export function createMeter(): Meter {
  const base = heapMegabytes()
  const costs = { megabytes: 0, seconds: 0, slowdown: 1 }
  let last = { usage: process.cpuUsage(), events: 0 }
  let firstPerEvent: number | undefined
  return {
    costs,
    measure(events) {
      const { user, system } = process.cpuUsage(last.usage)
      const seconds = (user + system) / 1e6
      const perEvent = seconds / (events - last.events)
      firstPerEvent ??= perEvent
      costs.seconds += seconds
      if (seconds >= SECONDS_MIN) costs.slowdown = Math.max(costs.slowdown, perEvent / firstPerEvent)
      costs.megabytes = Math.max(costs.megabytes, heapMegabytes() - base)
      last = { usage: process.cpuUsage(), events }
    },
  }
}

export function excesses({ megabytes, slowdown }: Costs): string[] {
  return [
    ...(megabytes > MEGABYTES_MAX ? [`retains ${Math.round(megabytes)} MB, more than ${MEGABYTES_MAX}`] : []),
    ...(slowdown > SLOWDOWN_MAX ? [`has become ${slowdown.toFixed(1)} times as slow as at first`] : []),
  ]
}

function heapMegabytes(): number {
  globalThis.gc?.()
  return process.memoryUsage().heapUsed / 1e6
}
