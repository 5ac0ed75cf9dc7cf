// Thins heavy traffic to a sample. A message is chosen by its id, so that it is chosen in every frame or in none.
import type { EventLookup } from '../../sim/replay/traceBuffer.ts'
import type { TraceEvent, TransitEvent } from '../../sim/trace.ts'

/** Returns the smallest power of two that thins `count` things to at most `max`. */
export function strideFor(count: number, max: number): number {
  let stride = 1
  while (count / stride > max) stride *= 2
  return stride
}

/** Keeps one message in `stride`. Ids on one link often have a regular spacing, so they are scrambled first. */
export function isSampled(id: number, stride: number): boolean {
  return (Math.imul(id, 0x9e3779b1) >>> 16) % stride === 0
}

const BLOCK_SIZE = 128

/**
 * The samples of whole blocks of events, since consecutive frames read almost the same thousands of them. The key is a
 * block's last event, which an edit to the run replaces if it changes anything in the block.
 */
const samples = new WeakMap<TraceEvent, { readonly stride: number; readonly events: readonly TransitEvent[] }>()

/** Returns the departures, delays and losses of the sampled messages, from event `first` to just before `end`. */
export function sampleTransits(events: EventLookup, first: number, end: number, stride: number): TransitEvent[] {
  const found: TransitEvent[] = []
  for (let from = first; from < end;) {
    const to = Math.min(end, from - (from % BLOCK_SIZE) + BLOCK_SIZE)
    const key = to - from === BLOCK_SIZE && events.at(from) ? events.at(to - 1) : undefined
    let sample = key && samples.get(key)
    if (sample?.stride !== stride) {
      sample = { stride, events: readTransits(events, from, to, stride) }
      if (key) samples.set(key, sample)
    }
    found.push(...sample.events)
    from = to
  }
  return found
}

function readTransits(events: EventLookup, from: number, to: number, stride: number): TransitEvent[] {
  const found: TransitEvent[] = []
  for (let index = from; index < to; index++) {
    const event = events.at(index)
    switch (event?.type) {
      case 'message.sent':
      case 'message.duplicated':
      case 'message.delayed':
      case 'message.dropped':
        if (isSampled(event.id, stride)) found.push(event)
    }
  }
  return found
}
