// The entry point of a worker thread in the pool. It runs each job that it receives and posts the result.
import { parentPort } from 'node:worker_threads'
import { type Job, runJob } from './jobs.ts'

parentPort?.on('messageerror', crash).on('message', (job) => void reply(job).catch(crash))

async function reply(job: Job): Promise<void> {
  parentPort?.postMessage(await runJob(job))
}

/** Ends the thread with an `error` event. A rejected promise would not, under `--unhandled-rejections=warn`. */
function crash(error: unknown): void {
  setImmediate(() => {
    throw error
  })
}
