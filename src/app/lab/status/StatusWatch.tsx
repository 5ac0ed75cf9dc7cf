// Decides which runs have a card, and announces its status. It keeps that status, the next step and the answer to a “what if?” up to date.

import { useLayoutEffect, useMemo } from 'react'
import type { Pattern } from '../../../pattern-api/definePattern.ts'
import { isServing } from '../../../pattern-api/status.ts'
import { isTask } from '../../../runs/subjects/isTask.ts'
import { changedParameters } from '../../../session/branches/runDiff.ts'
import { openedRunOf } from '../../../session/origin.ts'
import { usePlayback } from '../../../session/playback/playback.ts'
import { selectApprovedRun } from '../../../session/programs/approval.ts'
import { useSession } from '../../../session/store.ts'
import type { Run } from '../../../sim/run.ts'
import { useAtPlayhead } from '../../display/playback/useFrame.ts'
import { followStatus } from '../../display/status/followStatus.ts'
import { NO_CARD, stepFinder, useShownStatus } from '../../display/status/statusStore.ts'
import { useWhatIfWatch } from '../../display/status/whatIfOutcome.ts'
import { useScreenHas } from '../../ui/state/screenMode.ts'
import { useUiStore } from '../../ui/state/uiStore.ts'
import { useViolation } from '../claims/useViolation.ts'
import { RequestAnnouncer } from '../ownRequest/RequestLine.tsx'
import { firstFaultTime } from './firstFaultTime.ts'
import { StatusAnnouncer } from './StatusAnnouncer.tsx'

export function StatusWatch({ pattern }: { readonly pattern: Pattern }) {
  const run = useSession(selectApprovedRun)
  const firstFaultUs = useMemo(() => (run ? firstFaultTime(run, pattern) : Number.POSITIVE_INFINITY), [run, pattern])
  const hasCard = useNeedsCard(run, firstFaultUs < Number.POSITIVE_INFINITY)
  const violation = useViolation(pattern)
  useWhatIfWatch()
  return (
    <>
      {run && hasCard && <Watch run={run} firstFaultUs={firstFaultUs} isViolated={violation !== undefined} />}
      {/* A live region is only announced if it existed before its content. */}
      <StatusAnnouncer violation={violation} />
      <RequestAnnouncer />
    </>
  )
}

/** True once the run has a fault, or the user has changed a setting. */
function useNeedsCard(run: Run | null, hasFault: boolean): boolean {
  const isLab = useScreenHas('panels')
  const answersAuthor = useScreenHas('authorsStatus')
  const hasEnded = usePlayback(({ concluded }) => concluded === 'end')
  // An exercise has its checks, and a design its weak points.
  const hasOwnVerdict = useUiStore(({ leftTab, mobilePanel, designTab }) =>
    run?.design ? designTab !== 'run' : run?.exercise !== undefined && (mobilePanel ?? leftTab) !== 'lab',
  )
  return useSession(({ status, comparison, origin, past, opening }) => {
    const isUntouched = past.length === 0
    if (!run || status === 'failed' || (run.challenge !== undefined && isUntouched)) return false
    // Only the lab has the panels that show a verdict, or the differences of a comparison.
    if (isLab && (hasOwnVerdict || (comparison && !comparison.pair))) return false
    if (opening.whatIf?.found) return true
    // An unedited situation keeps its own texts until it ends. Outside the lab, they are not there to answer an edit that has led to it.
    if (origin?.isEdited === false && (isLab ? !hasEnded : isUntouched)) return false
    if (hasFault) return isLab || (answersAuthor && !comparison) || !isUntouched
    const opened = openedRunOf(run, past)
    return opened.variant !== run.variant || changedParameters(opened, run).length > 0
  })
}

interface WatchProps {
  readonly run: Run
  readonly firstFaultUs: number
  readonly isViolated: boolean
}

function Watch({ run, firstFaultUs, isViolated }: WatchProps) {
  useLayoutEffect(() => {
    useShownStatus.setState({ hasCard: true })
    return () => {
      useShownStatus.setState(NO_CARD)
      stepFinder.close()
    }
  }, [])
  useLayoutEffect(() => {
    useShownStatus.setState({ actionCount: null })
    return followStatus(run, ({ status, exact, actionCount }) =>
      useShownStatus.setState((shown) => {
        const isNews = actionCount !== shown.actionCount || exact.level !== shown.announced?.level
        return { status, actionCount, announced: isNews ? exact : shown.announced }
      }),
    )
  }, [run])

  // No repair brings back lost work.
  const level = useShownStatus(({ status }) => status && (isServing(status) ? 'working' : status.level))
  const actionCount = useShownStatus((shown) => shown.actionCount)
  const hasTrouble = useAtPlayhead(({ t }) => t >= firstFaultUs) || level === 'degraded' || level === 'stopped'
  // A step could be the solution of a task.
  const offersStep = hasTrouble && !isTask(run)
  // It runs before the browser paints, so that the previous run's step is never seen beside this one.
  useLayoutEffect(() => stepFinder.withdraw(), [run, actionCount, offersStep])
  useLayoutEffect(() => {
    // An edit has just reset the store, so it may be newer than this render.
    const isCurrent = useShownStatus.getState().actionCount !== null
    if (offersStep && isCurrent) stepFinder.follow({ run, level, isViolated })
  }, [run, actionCount, offersStep, level, isViolated])
  return null
}
