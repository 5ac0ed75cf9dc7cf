// Renders a pattern's overlay: a board (a panel of pattern-specific information), and layers
// behind and in front of the nodes. The board has `data-box` so that message labels avoid it, and `data-controls` so
// that the stage ignores its pointer events.
import { useMemo, useSyncExternalStore } from 'react'
import type { DrawingProps, StageOverlay } from '../../pattern-api/drawing.ts'
import type { Trace } from '../../sim/replay/traceBuffer.ts'
import { createFoldCache } from '../../sim/replay/traceFold.ts'
import { nodeNamer } from '../../text/nodeNames.ts'
import type { FrameSource } from '../frame.ts'
import type { Box } from '../geometry/boxes.ts'
import type { Layout } from './layout/geometry.ts'
import { BOARD_PADDING } from './layout/layOutStage.ts'
import styles from './StageOverlays.module.css'

type StaticProps = Omit<DrawingProps, 'snapshot' | 't' | 'nameOf'>

interface CommonProps extends StaticProps {
  /** Must be throttled, because every frame causes a React render. */
  readonly frames: FrameSource
}

interface OverlayBoardProps extends CommonProps {
  readonly board: NonNullable<StageOverlay['board']>
  /** Returns the part of the trace that is in memory. */
  trace(): Trace
  readonly box: Box
}

export function OverlayBoard({
  board,
  trace,
  box: { x, y, width, height },
  frames,
  ...staticProps
}: OverlayBoardProps) {
  const { snapshot, t } = useSyncExternalStore(frames.subscribe, frames.current)
  const { settings, variant } = staticProps
  const foldUpTo = useMemo(() => {
    const fold = board.fold?.(settings, variant)
    return fold && createFoldCache(fold)
  }, [board, settings, variant])
  const innerSize = { width: Math.max(0, width - 2 * BOARD_PADDING), height: Math.max(0, height - 2 * BOARD_PADDING) }
  const style = { top: y, left: x, width, height, padding: BOARD_PADDING - 1 }
  return (
    <section
      className={styles.board}
      style={style}
      aria-label={board.title[staticProps.lang]}
      data-box="true"
      data-controls="true"
    >
      <board.Draw
        {...staticProps}
        {...innerSize}
        snapshot={snapshot}
        t={t}
        folded={foldUpTo?.(trace(), snapshot.index)}
        nameOf={nodeNamer(staticProps.topology, staticProps.lang)}
      />
    </section>
  )
}

interface OverlayLayerProps extends CommonProps {
  readonly Draw: NonNullable<StageOverlay['Behind']>
  readonly layout: Layout
}

/** A layer drawn behind or in front of the nodes. */
export function OverlayLayer({ Draw, layout, frames, ...staticProps }: OverlayLayerProps) {
  const { snapshot, t } = useSyncExternalStore(frames.subscribe, frames.current)
  return (
    <g pointerEvents="none">
      <Draw
        {...staticProps}
        snapshot={snapshot}
        t={t}
        nameOf={nodeNamer(staticProps.topology, staticProps.lang)}
        places={layout.nodes}
        ringPoint={layout.ringPoint}
      />
    </g>
  )
}
