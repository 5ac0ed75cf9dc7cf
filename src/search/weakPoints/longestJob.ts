import type { DesignTrace } from '../../designer/messages.ts'
import type { TraceEvent } from '../../sim/trace.ts'

interface Job {
  readonly node: string
  readonly durationUs: number
}

/** Returns the longest time that a worker held this message until `untilUs`. A lost delivery or a crash does not count. */
export function longestJob(
  events: Iterable<TraceEvent<DesignTrace>>,
  message: number,
  untilUs: number,
): Job | undefined {
  let jobs: { delivery: number; receipt: number; node: string; fromUs: number; endUs?: number }[] = []
  for (const event of events) {
    if (event.type === 'node.crashed') jobs = jobs.filter(({ node, endUs }) => node !== event.node || endUs)
    if (event.type === 'message.dropped') jobs = jobs.filter(({ delivery }) => delivery !== event.id)
    if (event.type !== 'message.sent') continue
    const sent = event.message
    if (!('receipt' in sent) || sent.message !== message) continue
    const { receipt } = sent
    if (sent.type === 'delivery') jobs.push({ delivery: event.id, receipt, node: event.to, fromUs: event.t })
    else jobs = jobs.map((job) => (job.receipt === receipt ? { ...job, endUs: event.t } : job))
  }
  return jobs
    .map(({ node, fromUs, endUs = untilUs }) => ({ node, durationUs: endUs - fromUs }))
    .toSorted((a, b) => b.durationUs - a.durationUs)[0]
}
