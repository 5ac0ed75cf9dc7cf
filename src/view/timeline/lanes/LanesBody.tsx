// The timeline body that shows one named lane per node, with a tooltip for whatever is under the pointer.

import { useRef } from 'react'
import { clamp } from '../../../sim/clamp.ts'
import type { Intervention } from '../../../sim/intervention.ts'
import type { Wording } from '../../../sim/interventions/wording/wording.ts'
import type { Topology } from '../../../sim/model.ts'
import type { Recording } from '../../../sim/replay/recording.ts'
import type { PatternStyles } from '../../patternStyles.ts'
import { gutterWidthOf, type Plot, type TimelineBody } from '../body.ts'
import type { TimelineTexts } from '../texts.ts'
import styles from './Lanes.module.css'
import type { LaneRow } from './lanePaths.ts'
import { describeLaneAt } from './laneTooltip.ts'
import { TimelineLanes } from './TimelineLanes.tsx'

interface LanesProps {
  readonly topology: Topology
  /** The state styles of each role. */
  readonly roleStyles: PatternStyles['roles']
  /** The roles that accept operations. Their lanes show operations instead of states. */
  readonly clientRoles: readonly string[]
  readonly recording: Recording
  readonly interventions: readonly Intervention[]
  readonly wording: Wording
  readonly texts: TimelineTexts
}

const LANE_HEIGHT_PX = { min: 15, max: 28 }

export function createLanesBody({ topology, roleStyles, clientRoles, ...rest }: LanesProps): TimelineBody {
  const { lang, nameOf } = rest.wording
  const rows = topology.nodes.map(({ id, role }) => ({
    id,
    name: nameOf(id),
    isClient: clientRoles.includes(role),
    stateStyles: roleStyles[role]?.states ?? {},
  }))
  const laneHeightFor = (available: number) =>
    clamp(Math.floor(available / rows.length), LANE_HEIGHT_PX.min, LANE_HEIGHT_PX.max)
  const gutter = gutterWidthOf(topology, lang)
  return {
    gutter,
    height: (available) => laneHeightFor(available) * rows.length,
    // `plot.height` gives the same lane height as above. If the lanes do not all fit, they scroll.
    draw: (plot) => (
      <LanesBody {...rest} rows={rows} laneHeight={laneHeightFor(plot.height)} gutter={gutter} plot={plot} />
    ),
  }
}

interface LanesBodyProps extends Omit<LanesProps, 'topology' | 'roleStyles' | 'clientRoles'> {
  readonly rows: readonly LaneRow[]
  readonly laneHeight: number
  readonly gutter: number
  readonly plot: Plot
}

function LanesBody({ rows, laneHeight, gutter, plot, recording, interventions, wording, texts }: LanesBodyProps) {
  const { lang } = wording
  const { scale, height, lanes, untilUs, frontierUs, isScrubbing } = plot
  const scroller = useRef<HTMLDivElement>(null)
  const tooltip = useRef<HTMLDivElement>(null)

  function showTooltip(event: { clientX: number; clientY: number }) {
    const element = tooltip.current
    const box = scroller.current?.getBoundingClientRect()
    if (!element || !box) return
    const x = event.clientX - box.left - gutter
    const y = event.clientY - box.top
    const row = rows[Math.floor((y + (scroller.current?.scrollTop ?? 0)) / laneHeight)]
    const inside = row && x >= 0 && x <= scale.width && !isScrubbing.current
    element.hidden = !inside
    if (!inside) return
    const t = scale.from + (x / scale.width) * scale.span
    const limits = { frontierUs, toleranceUs: (scale.span / scale.width) * 3 }
    element.textContent = describeLaneAt(lanes, row, t, limits, { wording, texts })
    element.style.left = `${Math.min(gutter + x, box.width - element.offsetWidth)}px`
    element.style.bottom = `${height - y + 10}px`
  }
  const hideTooltip = () => tooltip.current?.setAttribute('hidden', '')

  return (
    <div onPointerMove={showTooltip} onPointerDown={hideTooltip} onPointerLeave={hideTooltip} onWheel={hideTooltip}>
      <div ref={scroller} className={styles.scroller} style={{ height }}>
        <div className={styles.names} style={{ lineHeight: `${laneHeight}px` }}>
          {rows.map(({ id, name }) => (
            <div key={id}>{name}</div>
          ))}
        </div>
        <TimelineLanes
          recording={recording}
          lanes={lanes}
          rows={rows}
          laneHeight={laneHeight}
          scale={scale}
          untilUs={untilUs}
          frontierUs={frontierUs}
          interventions={interventions}
          lang={lang}
          texts={texts}
        />
      </div>
      <div ref={tooltip} className={styles.tooltip} aria-hidden="true" hidden />
    </div>
  )
}
