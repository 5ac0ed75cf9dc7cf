// A short tube for a queue that can hold hundreds of requests.
import { range } from 'd3-array'
import { type Part, queue, stretch } from '../../drawing/kit.ts'

interface BacklogOptions {
  readonly count: number
  readonly capacity: number
  /** The largest capacity that it may have during the run. Default: `capacity`. */
  readonly room?: number
  /** Keeps its room, but draws nothing. Links then go on to its node. */
  readonly isHidden?: boolean
}

const PLACES = { min: 3, max: 7 }
/** This many fill the tube, even if the queue has room for far more. */
const LONG_QUEUE = 200

/** Each dot stands for more requests than the one before, so a short queue shows too. `id` tells its dots from all others. */
export function backlog(id: string, { count, capacity, room = capacity, isHidden = false }: BacklogOptions): Part {
  return (context) => {
    const places = Math.min(room, stretch(PLACES.min, PLACES.max, context.spread[context.isTall ? 'y' : 'x']))
    const dots = Math.min(
      count,
      places,
      Math.ceil(places * Math.sqrt(count / Math.max(1, Math.min(capacity, LONG_QUEUE)))),
    )
    const tokens = range(dots).map((place) => ({ key: `backlog ${id} ${place}`, shape: 'request' }) as const)
    const tube = queue({ tokens, capacity: room, places })(context)
    return isHidden ? { extent: tube.extent, isHidden, draw() {} } : tube
  }
}
