// Which statechart shares the projector's screen with the picture.
import { create } from 'zustand'
import { playhead, usePlayback } from '../../../session/playback/playback.ts'
import { runEventIn } from '../../../session/runEvents.ts'
import { useSession } from '../../../session/store.ts'
import { select } from '../../ui/state/uiStore.ts'
import type { OfferedChart } from './offeredCharts.ts'

export const useProjectedChart = create<OfferedChart | null>()(() => null)

/** Puts playback back as it was when the chart opened. It is null once the run has been edited. */
let goBack: (() => void) | null = null

/** Opens a chart, or replaces the open one. */
export function openChart(chart: OfferedChart): void {
  if (!useProjectedChart.getState()) goBack = rememberPlayback()
  // The picture would outline a selected node too, and the explanation of a violation needs the same room.
  select(null)
  useSession.getState().showWhy(null)
  useProjectedChart.setState(chart, true)
}

/** Closes the chart, and returns to the instant at which it opened unless the run has been edited. */
export function closeChart(): void {
  goBack?.()
  dropChart()
}

/** Closes the chart, and leaves playback as it is. */
export function dropChart(): void {
  goBack = null
  useProjectedChart.setState(null, true)
}

function rememberPlayback(): () => void {
  const t = playhead()
  const { playing, pausedBy, concluded, pause, seek, play } = usePlayback.getState()
  return () => {
    pause()
    seek(t)
    if (playing) play()
    usePlayback.setState({ pausedBy, concluded })
  }
}

useSession.subscribe((session, before) => {
  const chart = useProjectedChart.getState()
  if (!chart) return
  const event = runEventIn(session, before)
  // A setting or a variant can remove the node, or give it another role.
  const spec = session.topology?.nodes.find(({ id }) => id === chart.spec.id)
  if (!spec || event === 'opened' || event === 'closed' || session.why) return dropChart()
  if (event && event !== 'extended') goBack = null
  if (spec !== chart.spec) useProjectedChart.setState({ ...chart, spec }, true)
})
