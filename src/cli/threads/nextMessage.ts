// Waits for a worker thread's reply. `once(worker, 'message')` would wait for ever if the thread exited without one.
import { once } from 'node:events'
import type { Worker } from 'node:worker_threads'

/** A thread failed, or exited before it had replied. */
export class ThreadError extends Error {}

/** Rejects with a ThreadError if no message can come any more. Call it before the thread's exit has been reported. */
export async function nextMessage(worker: Worker): Promise<unknown> {
  const listeners = new AbortController()
  const next = (event: string) => once(worker, event, { signal: listeners.signal }).then(([value]) => value)
  try {
    // `once` also rejects on an `error` event.
    return await Promise.race([
      next('message'),
      next('messageerror').then((error) => Promise.reject(error)),
      next('exit').then((code) => Promise.reject(new Error(`The thread exited with code ${code}, without a reply`))),
    ])
  } catch (cause) {
    throw new ThreadError(cause instanceof Error ? cause.message : String(cause), { cause })
  } finally {
    listeners.abort()
  }
}
