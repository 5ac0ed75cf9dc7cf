// Decides which runs the lab answers, keeps the watcher on the playhead, and tells screen readers when the kind changes.
import { useLayoutEffect, useMemo, useState } from 'react'
import type { Pattern } from '../../../pattern-api/definePattern.ts'
import type { ImpactKind } from '../../../pattern-api/impact.ts'
import { isTask } from '../../../runs/isTask.ts'
import { isEmbedded } from '../../../session/navigation/router.ts'
import { usePlayback } from '../../../session/playback/playback.ts'
import { selectApprovedRun } from '../../../session/programs/approval.ts'
import { useSession } from '../../../session/store.ts'
import type { Run } from '../../../sim/run.ts'
import { impactWatcher, useImpact } from '../../display/impact/impactStore.ts'
import { nameOf } from '../../display/impact/statusLook.ts'
import { impactTexts } from '../../display/impact/texts.ts'
import { useMessages } from '../../ui/i18n/messages.ts'
import { hasPanels } from '../../ui/state/panels.ts'
import { useUiStore } from '../../ui/state/uiStore.ts'
import { firstFaultTime } from './firstFaultTime.ts'
import { useViolation } from './useViolation.ts'

export function ImpactWatch({ pattern }: { readonly pattern: Pattern }) {
  const run = useAnsweredRun()
  const isLab = useUiStore(hasPanels)
  // The faults of an embedded run are often the point of the page around it.
  const hasAuthorsFaults = useSession(
    ({ opening, comparison }) => isEmbedded && !opening.whatIf && !comparison && Boolean(run?.interventions.length),
  )
  const isSilent = useSession(
    ({ origin, past }) => origin?.isEdited === false || (!isLab && !hasAuthorsFaults && past.length === 0),
  )
  const isAboutToAct = useUiStore(({ tool, selection }) => tool.kind !== 'select' || selection?.kind === 'node')
  // An unedited situation keeps its own texts, and so does a projected run or a story before the first edit. Its worker
  // only starts early, so that a first fault is answered sooner.
  if (!run || (isSilent && !isAboutToAct)) return null
  return <Watch pattern={pattern} run={run} isSilent={isSilent} />
}

/** Returns the open run, unless something else on screen already says what happens in it. */
function useAnsweredRun(): Run | null {
  const run = useSession(selectApprovedRun)
  const hasFailed = useSession(({ status }) => status === 'failed')
  const isComparing = useSession(({ comparison }) => comparison !== null && !comparison.pair)
  const isUntriedChallenge = useSession(({ past }) => run?.challenge !== undefined && past.length === 0)
  // An exercise has its checks, and a design its weak points.
  const hasOwnVerdict = useUiStore(({ leftTab, mobilePanel, designTab }) =>
    run?.design ? designTab !== 'run' : run?.exercise !== undefined && (mobilePanel ?? leftTab) !== 'lab',
  )
  // Only the lab has the panels that show those, and the differences of a comparison.
  const isLab = useUiStore(hasPanels)
  return hasFailed || isUntriedChallenge || (isLab && (isComparing || hasOwnVerdict)) ? null : run
}

interface WatchProps {
  readonly pattern: Pattern
  readonly run: Run
  /** If true, the run is followed as if it had no fault. */
  readonly isSilent: boolean
}

function Watch({ pattern, run, isSilent }: WatchProps) {
  const t = usePlayback(({ playheadUs }) => playheadUs)
  const isPlaying = usePlayback(({ playing }) => playing)
  const endUs = useSession(({ limit, frontier }) => (limit ? frontier : run.until))
  const isViolated = useViolation(pattern) !== undefined
  const firstFaultUs = useMemo(
    () => (isSilent ? Number.POSITIVE_INFINITY : firstFaultTime(run, pattern)),
    [run, pattern, isSilent],
  )
  const playback = isPlaying ? 'playing' : t < endUs ? 'paused' : 'ended'
  // A step could be the solution of a task.
  const offersStep = !isTask(run)
  // It runs before the browser paints, so that the previous run's answer is never seen beside this one.
  useLayoutEffect(
    () => impactWatcher.watch({ run, firstFaultUs, t, playback, isViolated, offersStep }),
    [run, firstFaultUs, t, playback, isViolated, offersStep],
  )
  useLayoutEffect(() => () => impactWatcher.watch(null), [])
  return <KindAnnouncer />
}

/** It keeps the last kind while there is no answer, so that the same kind is not announced again after an edit. */
function KindAnnouncer() {
  const { language } = useMessages()
  const kind = useImpact(({ status, impact }) => (status === null || status === 'noFault' ? null : impact?.kind))
  const [announced, setAnnounced] = useState<ImpactKind | null>(null)
  if (kind !== undefined && kind !== announced) setAnnounced(kind)
  return (
    <p className="visually-hidden" aria-live="polite">
      {announced && impactTexts[language].announce(nameOf(announced, language))}
    </p>
  )
}
