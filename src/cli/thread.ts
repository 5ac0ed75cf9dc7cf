// A thread of the pool in threads.ts: runs the jobs that it is sent, one after the other.
import { parentPort } from 'node:worker_threads'
import { runJob } from './jobs.ts'

parentPort?.on('message', async (job) => parentPort?.postMessage(await runJob(job)))
