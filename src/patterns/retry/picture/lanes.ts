// Each request has a lane, which is a time axis that starts at its first attempt. Every attempt leaves a mark there, so
// retries that come in waves line up, and those with jitter do not.
import { range } from 'd3-array'
import {
  boxAround,
  type Canvas,
  column,
  drawText,
  drawToken,
  EMPTY_COLOUR,
  lengthIn,
  named,
  note,
  ORIGIN,
  OUTLINE,
  type Part,
  type Point,
  roundedPath,
  SPACE,
  sizeOf,
  stretch,
  type Token,
  textWidthOf,
  timeLeftOf,
  toneColour,
} from '../../../drawing/kit.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import { retryPolicyOf } from '../parameters.ts'
import { LANES, type TriedRequest } from './history.ts'
import {
  attemptToken,
  BACKOFF_TIMERS,
  laneCountOf,
  laneOf,
  type Props,
  requestsWith,
  TIMEOUT_TIMERS,
} from './waiting.ts'

const GAVE_UP = { en: 'gave up', fr: 'abandon' }
const TIME = { en: 'time →', fr: 'temps →' }
const TICK = 'M5 12.5l5 5 9-11'
const CROSS = 'M6 6l12 12M18 6 6 18'

interface Mark {
  readonly token: Token
  /** Since the request's first attempt. */
  readonly us: number
}

/** An open attempt is hollow, inside its timeout. During a backoff, the next attempt moves along with the time. */
function marksOf(props: Props, { call, sentAt, outcome }: TriedRequest): Mark[] {
  const [first = 0] = sentAt
  const isOwn = (request: { readonly call: number }) => request.call === call
  const timeout = requestsWith(props, TIMEOUT_TIMERS).find(isOwn)?.timer
  const isBackingOff = requestsWith(props, BACKOFF_TIMERS).some(isOwn)
  const tokenOf = (attempt: number): Token => {
    const key = `mark ${call}.${attempt}`
    const isLatest = attempt === sentAt.length
    if (isLatest && outcome === 'ok') return { key: `result ${call}`, shape: 'answer', icon: TICK }
    if (!isLatest || outcome || isBackingOff) return { key, shape: 'request', colour: toneColour('bad'), icon: CROSS }
    return {
      ...attemptToken({ call, attempt }),
      key,
      isHollow: true,
      timeLeft: timeout && timeLeftOf(timeout, props.t),
    }
  }
  const marks = sentAt.map((t, index) => ({ token: tokenOf(index + 1), us: t - first }))
  const next = { token: attemptToken({ call, attempt: sentAt.length + 1 }), us: props.t - first }
  return isBackingOff ? [...marks, next] : marks
}

/** Room for two rejected attempts and their backoffs, or for one timeout. The axis grows if it needs more. */
function usualSpanUs({ settings, variant }: Props): number {
  const { backoff } = retryPolicyOf(settings, variant)
  return US_PER_MS * (backoff ? 2 * (2 * settings.latency + backoff.baseMs) : settings.callTimeout)
}

export function lanes(props: Props): Part {
  const count = laneCountOf(props)
  const requests = range(count).map((index) =>
    props.folded.requests.findLast(({ call }) => laneOf(props, call) === index),
  )
  const marks = requests.map((request) => (request ? marksOf(props, request) : []))
  const spanUs = Math.max(usualSpanUs(props), ...marks.flat().map(({ us }) => us))
  const all = marks.map((own, index) => {
    const firstNamed = Math.max(1, ...marks.slice(0, index).map(({ length }) => length))
    const size = count === LANES ? 28 : 44
    const request = requests[index]
    const part = lane({ request, marks: own, spanUs, firstNamed, size })
    return named(`lane ${index}`, request ? named(`request ${request.call}`, part) : part)
  })
  const content = column([...all, note(TIME[props.lang])])
  return count === LANES ? named('lanes', content) : content
}

interface LaneOptions {
  readonly request: TriedRequest | undefined
  readonly marks: readonly Mark[]
  readonly spanUs: number
  /** The first retry that no lane above has named. */
  readonly firstNamed: number
  readonly size: number
}

function lane({ request, marks, spanUs, firstNamed, ...options }: LaneOptions): Part {
  return (context) => {
    const size = lengthIn(context, options.size)
    const length = stretch(lengthIn(context, 130), 440, context.spread.x)
    const gaveUp = GAVE_UP[context.moment.lang]
    const right = length + size / 2 + SPACE.box + textWidthOf(gaveUp, 'note')
    const extent = boxAround(ORIGIN, { width: size / 2 + right, height: size })
    return {
      extent,
      draw({ x: middle, y }, canvas) {
        const start = middle + extent.left + size / 2
        const track = 'lane'
        canvas.add('lane', {
          layer: 'box',
          x: middle,
          y,
          path: roundedPath(sizeOf(extent), size),
          fill: EMPTY_COLOUR,
          opacity: 0.5,
        })
        // Marks that are too close in time are set side by side.
        const step = Math.min(size + 2, length / Math.max(1, marks.length - 1))
        let previous = start - step
        for (const [index, { token, us }] of marks.entries()) {
          const latest = start + length - (marks.length - 1 - index) * step
          const x = Math.min(latest, Math.max(previous + step, start + (length * us) / spanUs))
          if (index > 0)
            drawWait(
              canvas.child(index),
              { x: previous + size / 2, y },
              x - previous - size,
              index >= firstNamed ? `retry ${index}` : '',
            )
          drawToken(canvas, { x, y }, token, { size: Math.min(size, step), track })
          previous = x
        }
        if (request?.outcome && request.outcome !== 'ok')
          drawText(canvas, 'gave up', { x: previous + size / 2 + SPACE.text, y }, gaveUp, {
            style: 'note',
            hue: 'bad',
            anchor: 'start',
          })
      },
    }
  }
}

/** An arrow from one attempt to the next, with a gap for its name if that fits. */
function drawWait(canvas: Canvas, from: Point, length: number, name: string): void {
  if (length < 2 * SPACE.box) return
  const width = textWidthOf(name, 'note') + SPACE.box
  const gap = name !== '' && width + 2 * SPACE.box < length ? width : 0
  const path = `M3 0H${(length - gap) / 2}m${gap} 0H${length - 3}m-5-4 5 4-5 4`
  canvas.add('arrow', {
    layer: 'mark',
    ...from,
    path,
    stroke: toneColour('warning'),
    strokeWidth: OUTLINE.normal,
    track: 'lane',
  })
  if (gap > 0)
    drawText(canvas, 'name', { x: from.x + length / 2, y: from.y }, name, {
      style: 'note',
      hue: 'warning',
      track: 'lane',
    })
}
