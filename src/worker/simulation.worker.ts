// The Web Worker's entry point. It connects the simulation server to the worker's messages, clock and pattern loader.

import { loadRunnablePattern } from '../runs/runnablePattern.ts'
import { DESIGN_ID } from '../runs/subjects/designOfRun.ts'
import type { FromJobWorker, FromWorker, ToJobWorker, ToWorker } from './protocol.ts'
import { createSimulationServer } from './server.ts'

// The worker schedules each slice of simulation work by posting a message to itself, which is handled right after the
// page's pending messages. setTimeout would wait 4 ms.
const channel = new MessageChannel()
let nextSlice = () => {}
channel.port1.onmessage = () => nextSlice()

const WAKE_INTERVAL_MS = 250

/**
 * In WebKitGTK, an idle worker now and then misses the end of a WebAssembly compilation, and sleeps until its next
 * message or timer. Any work that may load a learner's program therefore keeps a timer running.
 */
function stayAwakeDuring<Result>(work: Promise<Result>): Promise<Result> {
  const timer = setInterval(() => {}, WAKE_INTERVAL_MS)
  return work.finally(() => clearInterval(timer))
}

const receive = createSimulationServer({
  post: (message) => self.postMessage(message),
  schedule: (slice) => {
    nextSlice = slice
    channel.port2.postMessage(null)
  },
  now: () => performance.now(),
  load: (run) => stayAwakeDuring(loadRunnablePattern(run)),
})

const respond = (message: FromJobWorker) => self.postMessage(message)

async function runJob(request: ToJobWorker): Promise<unknown> {
  if (request.type === 'attempt') {
    const { runAttempt } = await import('../search/attempt.ts')
    return runAttempt(request.attempt)
  }
  if (request.type === 'mark') {
    const { runMarkingJob } = await import('../marking/jobs.ts')
    return runMarkingJob(request.job)
  }
  if (request.type === 'checkSeed') {
    const { findFailure } = await import('../designer/challenges/judge.ts')
    return findFailure(request.run)
  }
  if (request.type === 'judgeDesign') {
    const { judgeDesign } = await import('../weakPoints/cases/judgeDesign.ts')
    return judgeDesign(request.job)
  }
  if (request.type === 'findCode') {
    const { runCodeJob } = await import('../runs/code/codeJob.ts')
    return runCodeJob(request.job)
  }
  if (request.type === 'testViolation') {
    const { runViolationJob } = await import('../runs/why/violationJob.ts')
    return runViolationJob(request.job)
  }
  if (request.type === 'findNextStep') {
    const { runNextStepJob } = await import('./impactJobs.ts')
    return runNextStepJob(request.job)
  }
  if (request.type === 'describeWhatIf') {
    const { runWhatIfJob } = await import('./impactJobs.ts')
    return runWhatIfJob(request.job)
  }
  if (request.type === 'findCounterexample') {
    const { runCounterexampleJob } = await import('./impactJobs.ts')
    return runCounterexampleJob(request.job)
  }
  const { gradeAnswer } = await import('../runs/grading/gradeAnswer.ts')
  for await (const check of gradeAnswer(request.answer)) respond({ type: 'check', check })
  return null
}

self.onmessage = async ({ data }: MessageEvent<ToWorker | ToJobWorker>) => {
  if (data.type === 'preload' && data.patterns.includes(DESIGN_ID))
    void Promise.allSettled([import('../designer/openDesign.ts'), import('../designer/challenges/judge.ts')])
  if (
    data.type !== 'attempt' &&
    data.type !== 'grade' &&
    data.type !== 'mark' &&
    data.type !== 'checkSeed' &&
    data.type !== 'judgeDesign' &&
    data.type !== 'findCode' &&
    data.type !== 'findNextStep' &&
    data.type !== 'describeWhatIf' &&
    data.type !== 'findCounterexample' &&
    data.type !== 'testViolation'
  )
    return receive(data)
  try {
    respond({ type: 'result', result: await stayAwakeDuring(runJob(data)) })
  } catch (error) {
    respond({ type: 'failed', error: String(error) })
  }
}
// Announce that the code has loaded. From now on, silence means that the worker is stuck.
self.postMessage({ type: 'pong' } satisfies FromWorker)
