import { type RunResult, type RunSpec, simulateSpec } from '../../pattern-parts/testing/simulate.ts'
import { foldTrace } from '../../pattern-parts/views/folds.ts'
import { advanceSnapshot, initialSnapshot, type RunSnapshot } from '../../sim/replay/runSnapshot.ts'
import type { TraceEvent } from '../../sim/trace.ts'
import { historyFold, sagaIn } from './claims/history.ts'
import type { SagaSettings } from './parameters.ts'
import pattern from './pattern.ts'
import type { SagaTrace } from './protocol/trace.ts'

export const simulate = (spec: RunSpec): RunResult<SagaTrace> => simulateSpec<SagaTrace>(pattern, spec)

/** Simulates a run, and returns the snapshot after each trace event. */
export function replay(spec: RunSpec) {
  const { run, settings, trace } = simulate(spec)
  let snapshot = initialSnapshot(pattern.topology(settings, run.variant, 1).nodes.map(({ id }) => id))
  const snapshots = trace.map((_, index) => {
    snapshot = advanceSnapshot(snapshot, trace, index + 1)
    return snapshot as RunSnapshot<SagaTrace>
  })
  return {
    snapshots,
    last: snapshot as RunSnapshot<SagaTrace>,
    trace,
    settings: settings as SagaSettings,
    variant: run.variant,
  }
}

/** The transactions that the services committed, in order, such as `payment 1 done` for saga 1. */
export function commitsOf({ trace }: RunResult<SagaTrace>): string[] {
  let history = historyFold.start
  return trace.flatMap((event, id) => {
    const previous = history
    history = historyFold.next(previous, event, id)
    return (history === previous ? [] : history.commits)
      .filter(({ before, after }) =>
        (['state', 'applied', 'undone'] as const).some((key) => before?.entry[key] !== after.entry[key]),
      )
      .map(({ node, saga, after }) => `${node} ${saga} ${after.entry.state}`)
  })
}

export const firstSagaOf = (trace: readonly TraceEvent<SagaTrace>[]) => sagaIn(foldTrace(historyFold, trace), 1)
