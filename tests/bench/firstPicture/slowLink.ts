// A proxy that slows a local site down. The browser's own throttling is set per page, whereas this also covers workers.
import { once } from 'node:events'
import { type AddressInfo, connect, createServer, type Socket } from 'node:net'
import { setTimeout as delay } from 'node:timers/promises'

interface Connection {
  readonly bitsPerSecond: number
  /** The time of a round trip. */
  readonly latencyMs: number
}

/** Responses take turns on the link, this many bytes at a time. */
const TURN_BYTES = 4096

export async function startSlowLink(site: string, { bitsPerSecond, latencyMs }: Connection) {
  let bytesSent = 0
  let freeAtMs = 0

  async function relay(from: Socket, to: Socket): Promise<void> {
    for await (const data of from as AsyncIterable<Buffer>) {
      // Counting from the data's arrival keeps a late timer from wasting the link.
      const readyAtMs = performance.now()
      for (let start = 0; start < data.length; start += TURN_BYTES) {
        const part = data.subarray(start, start + TURN_BYTES)
        freeAtMs = Math.max(freeAtMs, readyAtMs) + (part.length * 8000) / bitsPerSecond
        await delay(Math.max(0, freeAtMs - performance.now()))
        bytesSent += part.length
        to.write(part)
      }
    }
  }

  const proxy = createServer({ noDelay: true }, (browser) => {
    const server = connect(Number(new URL(site).port), 'localhost')
    const hangUp = () => {
      browser.destroy()
      server.destroy()
    }
    browser.on('data', (request) => setTimeout(() => server.write(request), latencyMs))
    browser.on('error', hangUp).on('close', hangUp)
    relay(server, browser).then(hangUp, hangUp)
  })
  await once(proxy.listen(0, 'localhost'), 'listening')
  const url = `http://localhost:${(proxy.address() as AddressInfo).port}/`
  return { url, bytesSent: () => bytesSent, close: () => proxy.close() }
}
