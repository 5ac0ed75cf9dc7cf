// The statechart of the selected node, over the slide. A node that runs instances, such as sagas, shows theirs.
import { useLayoutEffect } from 'react'
import type { Pattern } from '../../../pattern-api/definePattern.ts'
import { playhead, usePlayback } from '../../../session/playback/playback.ts'
import { useSession } from '../../../session/store.ts'
import { hasStatechart } from '../../../sim/machine/statechart.ts'
import type { Run } from '../../../sim/run.ts'
import { useFrame } from '../../display/playback/useFrame.ts'
import { InstanceSection } from '../../lab/inspector/statechart/InstanceSection.tsx'
import type { LiveChart } from '../../lab/inspector/statechart/liveChart.ts'
import { StatechartDialog } from '../../lab/inspector/statechart/StatechartDialog.tsx'
import { StatechartSection } from '../../lab/inspector/statechart/StatechartSection.tsx'
import { useDrawingProps } from '../../lab/inspector/statechart/useDrawingProps.ts'
import { closeDialog, useUiStore } from '../../ui/state/uiStore.ts'

export function ProjectedChart({ pattern, run }: { readonly pattern: Pattern; readonly run: Run }) {
  const id = useUiStore(({ selection }) => (selection?.kind === 'node' ? selection.id : null))
  const spec = useSession(({ topology }) => topology?.nodes.find((node) => node.id === id))
  const { t, snapshot } = useFrame()
  useLayoutEffect(rememberPlayback, [])
  const node = spec && snapshot.nodes[spec.id]
  const role = spec && pattern.roles[spec.role]
  if (!spec || !node || !role) return null
  const { instances, machine } = role
  const props = { pattern, spec, role, node, eventCount: snapshot.index }
  const renderDialog = (live: LiveChart) => <ChartDialog live={live} />
  if (instances)
    return (
      <InstanceSection {...props} instances={instances}>
        {renderDialog}
      </InstanceSection>
    )
  if (!hasStatechart(machine)) return null
  return (
    <StatechartSection {...props} run={run} machine={machine} t={t}>
      {renderDialog}
    </StatechartSection>
  )
}

function ChartDialog({ live }: { readonly live: LiveChart }) {
  const chartProps = useDrawingProps(live)
  return <StatechartDialog live={live} chartProps={chartProps} onClose={closeDialog} />
}

/** Returns a function that puts playback back as it is now, since the chart's own controls move it. */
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
