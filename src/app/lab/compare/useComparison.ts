// Hooks that collect the data of both runs and sum up their differences at the playhead.
import { useMemo, useSyncExternalStore } from 'react'
import type { Pattern } from '../../../pattern-api/definePattern.ts'
import { isSameRun } from '../../../session/branches/controller.ts'
import { openSide, type Side } from '../../../session/side.ts'
import { twin } from '../../../session/twin.ts'
import { throttleFrames } from '../../../view/throttleFrames.ts'
import { comparedFieldsOf, describeTwin } from '../../display/narration/comparedFields.ts'
import { useSideNames } from '../../display/narration/useSideNames.ts'
import { useMessages } from '../../ui/i18n/messages.ts'
import { type ChartStore, createChartStore, useChartStore } from '../charts/chartStore.ts'
import { judgeDesigns } from './designVerdict.ts'
import { describeDifferences, listUnsharedClaims, operationsChart, type SideData } from './differences.ts'
import { differenceTexts } from './differenceTexts.ts'
import { useReadings } from './useReadings.ts'

export const openChartStore = createChartStore(openSide, [operationsChart])
export const twinChartStore = createChartStore(twin, [operationsChart])

/**
 * The comparison's text updates this many times less often than other text on the page, so that it changes slowly
 * enough to be read.
 */
const FRAME_STRIDE = 4

const openFrames = throttleFrames(openSide.frames, 'text', FRAME_STRIDE)
const twinFrames = throttleFrames(twin.frames, 'text', FRAME_STRIDE)

/** Returns the data of both runs at the playhead, or null until both exist. */
export function useSides(): { readonly open: SideData; readonly twin: SideData; readonly t: number } | null {
  const open = useSide(openSide, openFrames, openChartStore)
  const twinSide = useSide(twin, twinFrames, twinChartStore)
  const { t } = useSyncExternalStore(openFrames.subscribe, openFrames.current)
  return open && twinSide && { open, twin: twinSide, t }
}

function useSide(side: Side, frames: Side['frames'], chartStore: ChartStore): SideData | null {
  const run = side.useStore((session) => session.run)
  const { snapshot } = useSyncExternalStore(frames.subscribe, frames.current)
  const { charts, chartData, version } = useChartStore(chartStore)
  // The chart data is mutated in place, so its version is a dependency.
  return useMemo(
    () => run && { run, snapshot, charts, chartData, readings: [] },
    [run, snapshot, charts, chartData, version],
  )
}

/** True while a run has not reached the playhead, so that what it shows belongs to an earlier time or an earlier run. */
export function useIsBehind(side: Side): boolean {
  const { status, outdated, resimulating, done, frontier } = side.useStore()
  const { frontierUs } = useChartStore(side === twin ? twinChartStore : openChartStore)
  const { t } = useSyncExternalStore(openFrames.subscribe, openFrames.current)
  if (status === 'failed' || status === 'unapproved') return false
  return outdated || resimulating || frontierUs < (done ? Math.min(t, frontier) : t)
}

export interface ComparisonSummary {
  readonly sentence: string
  /** True if the runs have different settings, yet behave the same both at the playhead and at the end. */
  readonly isSame: boolean
}

/** Returns one sentence on how the runs differ, or null while they are being simulated. */
export function useComparisonSummary(pattern: Pattern): ComparisonSummary | null {
  const m = useMessages()
  const texts = differenceTexts[m.language]
  const sides = useSides()
  const names = useSideNames()
  const openReadings = useReadings(openSide, useSyncExternalStore(openFrames.subscribe, openFrames.current))
  const twinReadings = useReadings(twin, useSyncExternalStore(twinFrames.subscribe, twinFrames.current))
  const comparison = openSide.useStore((session) => session.comparison)
  const isBehind = [useIsBehind(openSide), useIsBehind(twin)].includes(true)
  const hasTwinFailed = twin.useStore(({ status }) => status === 'failed')
  const final = useFinalSides()
  const endsAlike = useMemo(
    () => final !== null && describeDifferences(final.open, final.twin, final.t, pattern, m).length === 0,
    [final, pattern, m],
  )
  if (!sides || !comparison) return null
  const open = { ...sides.open, readings: openReadings }
  const other = { ...sides.twin, readings: twinReadings }
  const { design } = open.run
  if (isSameRun(open.run, { ...other.run, interventions: open.run.interventions }))
    return { sentence: design ? m.compare.identicalDesigns : m.compare.identicalSettings, isSame: false }
  if (isBehind || hasTwinFailed || (design && !final)) return null
  const verdict = design && final && judgeDesigns(final, names, pattern, m)
  const clauses = describeDifferences(open, other, sides.t, pattern, m)
  if (verdict && (!verdict.isDraw || clauses.length === 0)) return { sentence: verdict.sentence, isSame: false }
  const change = describeTwin(other.run, comparedFieldsOf(comparison, pattern), pattern, m)
  if (clauses.length > 0) return { sentence: texts.sentence(change, clauses), isSame: false }
  const unshared = listUnsharedClaims(open.run, other.run, pattern, m)
  const note = unshared.length > 0 ? ` ${texts.unsharedClaims(m.format.list(unshared))}` : ''
  return { sentence: texts.sentence(change, [texts.noDifference]) + note, isSame: endsAlike && !design }
}

/** Returns the final data of both runs, or null until both are fully simulated and charted. */
function useFinalSides() {
  const open = useFinalSide(openSide, openChartStore)
  const twinSide = useFinalSide(twin, twinChartStore)
  return useMemo(() => open && twinSide && { open, twin: twinSide, t: Math.max(open.t, twinSide.t) }, [open, twinSide])
}

function useFinalSide(side: Side, chartStore: ChartStore): (SideData & { readonly t: number }) | null {
  const { run, done, frontier, recordingVersion } = side.useStore()
  const { charts, chartData, frontierUs, version } = useChartStore(chartStore)
  const isComplete = done && frontierUs >= frontier
  // The trace and the chart data are mutated in place, so their versions are dependencies.
  return useMemo(
    () =>
      run && isComplete
        ? {
            run,
            charts,
            chartData,
            t: frontier,
            readings: [],
            snapshot: side.recording().snapshotAt(Number.POSITIVE_INFINITY),
          }
        : null,
    [side, run, isComplete, charts, chartData, frontier, recordingVersion, version],
  )
}
