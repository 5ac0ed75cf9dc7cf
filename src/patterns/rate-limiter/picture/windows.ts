// The admitted requests on a time axis that is two windows long. The shaded window holds those that the limiter counts.
import {
  clamp,
  drawText,
  drawToken,
  lengthIn,
  OUTLINE,
  type Part,
  RADIUS,
  roundedPath,
  washColour,
} from '../../../drawing/kit.ts'
import type { WindowReading } from './readLimiter.ts'

/** Requests that arrive close together are stacked. A taller stack than `ROWS` is squeezed. */
const COLUMNS_PER_WINDOW = 10
const ROWS = { min: 5, max: 10 }

export function windows({ entries, count, limit, now, from, windowUs, boundary }: WindowReading): Part {
  const columnUs = windowUs / COLUMNS_PER_WINDOW
  const columnOf = ({ t }: { readonly t: number }) => Math.floor(t / columnUs)
  const isFull = count >= limit
  return (context) => {
    const pitch = lengthIn(context, 16)
    const width = COLUMNS_PER_WINDOW * pitch
    const height = (clamp(limit, ROWS.min, ROWS.max) + 0.5) * pitch
    return {
      extent: { left: -width - pitch / 2, right: width + pitch / 2, top: -height - 22, bottom: 8 },
      draw(at, canvas) {
        // Fixed windows stay in place until the next one starts, whereas a log scrolls.
        const middle = boundary ?? now - windowUs / 2
        const xOf = (us: number) => at.x + ((us - middle) / windowUs) * width
        const track = `since ${boundary}`
        const line = { layer: 'mark', y: at.y, stroke: 'var(--ink-soft)', strokeWidth: OUTLINE.normal } as const
        const centre = { x: xOf(from + windowUs / 2), y: at.y - height / 2 }
        const path = roundedPath({ width, height }, RADIUS.cell)
        canvas.add('window', { layer: 'box', ...centre, path, fill: washColour(isFull ? 'warning' : 'trying'), track })
        const look = { style: 'label', hue: isFull ? 'warning' : 'ink', track } as const
        drawText(canvas, 'count', { x: centre.x, y: at.y - height - 12 }, `${count}/${limit}`, look)
        canvas.add('axis', { ...line, x: at.x, path: `M${-width} 0H${width}m-5-4 5 4-5 4` })
        canvas.add('now', { ...line, x: xOf(now), path: 'M0 1l4 7h-8Z', fill: 'var(--ink-soft)', track })
        if (boundary !== undefined) canvas.add('boundary', { ...line, x: at.x, path: `M0 0V${-height}` })
        const shown = entries.filter(({ t }) => t >= middle - windowUs)
        for (const column of new Set(shown.map(columnOf))) {
          const stack = shown.filter((entry) => columnOf(entry) === column)
          const step = Math.min(pitch, (height - pitch / 2) / stack.length)
          for (const [row, { call, isCounted }] of stack.entries()) {
            const point = { x: xOf((column + 0.5) * columnUs), y: at.y - 0.7 * pitch - row * step }
            const token = { key: `entry ${call}`, shape: 'request', isFaded: !isCounted } as const
            drawToken(canvas, point, token, { size: 0.8 * pitch, track })
          }
        }
      },
    }
  }
}
