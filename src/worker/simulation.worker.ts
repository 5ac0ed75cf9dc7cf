// The Web Worker's entry point: ties the host to the worker's own messages, clock and patterns.
import { loadPattern } from '../patterns/loadPattern.ts'
import { createHost } from './host.ts'
import type { FromSearcher, FromWorker, ToSearcher, ToWorker } from './protocol.ts'

// A message to oneself waits behind those of the page, and no longer: setTimeout would wait 4 ms.
const channel = new MessageChannel()
let next = () => {}
channel.port1.onmessage = () => next()

const receive = createHost({
  post: (message) => self.postMessage(message),
  schedule: (slice) => {
    next = slice
    channel.port2.postMessage(null)
  },
  now: () => performance.now(),
  load: loadPattern,
})

async function answer(asked: ToSearcher): Promise<FromSearcher> {
  try {
    const { attempt } = await import('../search/attempt.ts')
    return { type: 'attempted', attempted: await attempt(asked.attempt) }
  } catch (error) {
    return { type: 'failed', why: String(error) }
  }
}

self.onmessage = ({ data }: MessageEvent<ToWorker | ToSearcher>) =>
  data.type === 'attempt' ? answer(data).then((message) => self.postMessage(message)) : receive(data)
// From now on silence means that it hangs, not that its code is still on its way.
self.postMessage({ type: 'pong' } satisfies FromWorker)
