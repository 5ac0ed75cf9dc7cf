import { type CrossCheck, eventsOf, type FinishedRun, faultPeriods, isFaultFree } from '../naiveCheck.ts'

interface Period {
  readonly node: string
  readonly from: number
  readonly to: number
}

/** When each watched node was crashed or stuck, and when n1 listed it as dead. Times are in µs. */
function periods({ trace, run }: FinishedRun) {
  const failures: Period[] = []
  const accusations: Period[] = []
  for (const [index, event] of trace.entries()) {
    const isFailure = event.type === 'node.crashed' || (event.type === 'node.state' && event.state === 'stuck')
    if (isFailure && event.node !== 'n1') {
      const restart = trace.slice(index).find((one) => one.type === 'node.restarted' && one.node === event.node)
      failures.push({ node: event.node, from: event.t, to: restart?.t ?? run.until })
    }
    if (event.type !== 'node.context' || !event.changes.dead) continue
    for (const node of event.changes.dead as string[]) {
      const end = trace.slice(index + 1).find((one) => {
        if (one.type === 'node.crashed') return one.node === 'n1'
        return one.type === 'node.context' && (one.changes.dead as string[] | undefined)?.includes(node) === false
      })
      accusations.push({ node, from: event.t, to: end?.t ?? run.until })
    }
  }
  return { failures, accusations }
}

const tripUs = ({ settings }: FinishedRun) => 1000 * (Number(settings.latency) + 4 * Number(settings.jitter))

/** Bounds on the time from a failure to its detection, in µs. */
function detectionBounds(finished: FinishedRun, node: string): [number, number] {
  const { run, settings, trace } = finished
  const us = (id: string) => 1000 * Number(settings[id])
  const margin = 2 * tripUs(finished) + 200_000
  if (run.variant === 'fixed') return [us('timeout'), us('timeout') + margin]
  if (run.variant === 'swim') return [us('suspicion'), us('suspicion') + 2 * us('interval') + margin]
  // The mean is at most the longest gap and the deviation half of it. The highest threshold is under 8 deviations.
  const beats = eventsOf(trace, 'message.delivered').filter(({ from }) => from === node)
  const longest = Math.max(1.25 * us('interval'), ...beats.map(({ t }, index) => t - (beats[index - 1]?.t ?? t)))
  return [us('pause'), us('pause') + longest + 8 * Math.max(100_000, longest / 2) + margin]
}

export const crossCheck: CrossCheck = {
  claims: {
    completeness: (finished) => {
      const { failures, accusations } = periods(finished)
      if (failures.length === 0) return 'untested'
      const all = faultPeriods(finished)
      // A crash of a watched node only counts at the moments when it happens and ends.
      const faults = all.flatMap((period) => {
        const { fault, from, to } = period
        if (fault.kind !== 'crash' || fault.node === 'n1') return [period]
        return [
          { fault, from, to: from },
          { fault, from: to, to },
        ]
      })
      const isMissed = ({ node, from, to }: Period, start: number, end: number) =>
        start >= from && end <= to && !accusations.some((one) => one.node === node && one.from <= end && one.to >= end)
      const delayed = faults.some(({ fault }) => ['delay', 'reorder', 'slow', 'drift'].includes(fault.kind))
      for (const failure of failures) {
        const [, longest] = detectionBounds(finished, failure.node)
        for (const start of [failure.from, ...faults.map(({ to }) => to)]) {
          const end = start + longest + (delayed ? 5_000_000 : 0)
          if (isMissed(failure, start, end) && isFaultFree(faults, start + 1, end)) return 'violated'
        }
      }
      // Without the safeguard a stuck node is never detected, so only the end of the run or a fault can save the claim.
      const isUndetectable = (failure: Period) =>
        finished.settings.beatsAsItWorks !== true &&
        eventsOf(finished.trace, 'node.state').some(({ state, t }) => state === 'stuck' && t === failure.from) &&
        failure.to - failure.from > detectionBounds(finished, failure.node)[0]
      return failures.some(isUndetectable) ? 'borderline' : 'held'
    },

    accuracy: (finished) => {
      const { failures, accusations } = periods(finished)
      const { run, settings, trace } = finished
      const pauses = faultPeriods(finished).filter(({ fault }) => fault.kind === 'pause' && fault.node === 'n1')
      const toBeHeard = 2 * tripUs(finished) + (run.variant === 'swim' ? 1000 * Number(settings.interval) : 0) + 2000
      const failedBetween = (node: string, from: number, to: number) =>
        failures.some((one) => one.node === node && one.from <= to && one.to >= from)
      let verdict: 'held' | 'borderline' = 'held'
      for (const { node, from, to } of accusations) {
        const afterRestarts = failures.filter((one) => one.node === node).map((one) => one.to + toBeHeard + 1)
        for (const t of [from, to, ...afterRestarts].filter((one) => from <= one && one <= to)) {
          if (!failedBetween(node, 0, t)) return 'violated'
          if (!failedBetween(node, t - toBeHeard, t) && isFaultFree(pauses, t - toBeHeard, t)) return 'violated'
          const isLate = !failedBetween(node, t - tripUs(finished) - 500, t)
          if (isLate) verdict = 'borderline'
        }
        const isCrashedAgain = failures.some((one) => one.node === node && from < one.from && one.from < to)
        if (isCrashedAgain) verdict = 'borderline'
      }
      const hasHeard = eventsOf(trace, 'message.delivered').some(({ to }) => to === 'n1')
      return hasHeard || verdict === 'borderline' ? verdict : 'untested'
    },
  },
  derived: { completeness: () => ['n1'], accuracy: () => ['n1'] },
}
