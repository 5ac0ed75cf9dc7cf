// The progress line of `run` and `why`, which simulate a run and then an unknown number of variations of it.
import type { Pattern } from '../pattern-api/definePattern.ts'
import { US_PER_S } from '../sim/time.ts'
import type { Io } from './io.ts'

type Advance = Parameters<NonNullable<Pattern['onAdvance']>>

const CHANNEL = 'faultline.progress'

export interface SimulationProgress {
  /** Returns the same pattern, whose simulations report their progress. */
  watch(pattern: Pattern): Pattern
  /** Shows the line until `work` has ended, and then erases it. Nothing else may be printed meanwhile. */
  showDuring<T>(work: () => Promise<T>): Promise<T>
}

export function createSimulationProgress({ progress, language }: Io): SimulationProgress {
  if (!progress) return { watch: (pattern) => pattern, showDuring: (work) => work() }
  let isShown = false
  let count = 1
  let latestSeconds = -1

  function show(nowUs: number, untilUs: number): void {
    const seconds = Math.floor(nowUs / US_PER_S)
    if (!isShown || seconds === latestSeconds) return
    if (seconds < latestSeconds) count += 1
    latestSeconds = seconds
    const label = { en: `Simulation ${count}:`, fr: `Simulation ${count}\u202f:` }[language]
    progress?.(`${label} ${seconds} / ${Math.ceil(untilUs / US_PER_S)} s`)
  }

  return {
    watch: (pattern) => ({ ...pattern, onAdvance: show }),
    async showDuring(work) {
      const channel = new BroadcastChannel(CHANNEL)
      channel.onmessage = ({ data }) => show(...(data as Advance))
      isShown = true
      try {
        return await work()
      } finally {
        isShown = false
        channel.close()
        progress('')
      }
    },
  }
}

/** The equivalent of `watch` on the thread of a learner's program, which ends with its job. */
export function watchFromThread(pattern: Pattern): Pattern {
  const channel = new BroadcastChannel(CHANNEL)
  return { ...pattern, onAdvance: (...advance) => channel.postMessage(advance) }
}
