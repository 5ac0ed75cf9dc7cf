// Tests a violation's causes and remedies in a worker, once for each run and claim.
import { useEffect, useState } from 'react'
import type { Findings } from '../../../runs/why/explanation.ts'
import type { Headline } from '../../../session/playback/headlines.ts'
import type { Run } from '../../../sim/run.ts'
import { createViolationRunner } from '../../../worker/violationRunner.ts'

const findingsByRun = new WeakMap<Run, Record<string, Findings>>()

interface FindingsStatus {
  readonly findings: Findings | undefined
  /** Set if the worker has failed. */
  readonly retry: (() => void) | undefined
}

/** `run` must be approved, and the calling component keyed by the violation. */
export function useFindings(run: Run, { claim, t }: Headline): FindingsStatus {
  const [outcome, setOutcome] = useState<{ readonly run: Run; readonly hasFailed: boolean } | null>(null)
  const findings = findingsByRun.get(run)?.[claim]
  const hasFailed = outcome?.run === run && outcome.hasFailed
  useEffect(() => {
    if (findings || hasFailed) return
    const runner = createViolationRunner(run)
    runner.run({ run, claim, at: t }).then(
      (result) => {
        findingsByRun.set(run, { ...findingsByRun.get(run), [claim]: result })
        setOutcome({ run, hasFailed: false })
      },
      () => setOutcome({ run, hasFailed: true }),
    )
    return runner.close
  }, [run, claim, t, findings, hasFailed])
  return { findings, retry: hasFailed ? () => setOutcome(null) : undefined }
}
