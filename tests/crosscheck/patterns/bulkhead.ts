// Naive checks of the bulkhead's claims: fault isolation and the concurrency limit.
import type { Intervention } from '../../../src/sim/intervention.ts'
import { pick } from '../../../src/sim/random.ts'
import type { Settings } from '../../../src/sim/run.ts'
import { US_PER_MS } from '../../../src/sim/time.ts'
import {
  type CrossCheck,
  clientCalls,
  eventsOf,
  faultPeriods,
  isFaultFree,
  type NaiveCheck,
  verdictOver,
} from '../naiveCheck.ts'

/** True if the fault touches something other than `b` and its link. No node reads its clock's date or its disk. */
function isElsewhere(fault: Intervention): boolean {
  if (fault.kind === 'partition')
    return (
      fault.groups.some((group) => group.includes('app')) &&
      fault.groups.some((group) => !group.includes('app') && group.some((node) => node !== 'b'))
    )
  if ('link' in fault) return fault.link.a !== 'b' && fault.link.b !== 'b'
  return 'node' in fault && fault.node !== 'b' && !['skew', 'diskLose', 'diskCorrupt'].includes(fault.kind)
}

const faultIsolation: NaiveCheck = (finished) => {
  const timeoutUs = 2 * Number(finished.settings.callTimeout) * US_PER_MS
  const excuses = faultPeriods(finished).filter(({ fault }) => isElsewhere(fault))
  const requests = clientCalls(finished.trace)
    .filter(({ operation }) => operation.to === undefined || operation.to === 'a')
    .filter(({ start, end }) => Math.min(end, start + timeoutUs) <= finished.run.until)
    .filter(({ start, end }) => isFaultFree(excuses, start - timeoutUs, Math.min(end, start + timeoutUs)))
  const verdict = verdictOver(requests, ({ outcome, start, end }) => outcome !== 'ok' || end - start > timeoutUs)
  return verdict === 'held' && faultPeriods(finished).length === 0 ? 'untested' : verdict
}

function limitOf(settings: Settings, variant: string) {
  const { poolSize, maxConcurrentCalls, coreSize, maxSize, walls } = settings
  const limitPerService =
    variant === 'semaphore' ? Number(maxConcurrentCalls) : Math.max(Number(coreSize), Number(maxSize))
  const isPoolShared = variant === 'shared' || !walls
  const limit = variant === 'shared' ? Number(poolSize) : isPoolShared ? 2 * limitPerService : limitPerService
  return { limit, isPoolShared }
}

const concurrencyLimit: NaiveCheck = ({ trace, settings, run }) => {
  const { limit, isPoolShared } = limitOf(settings, run.variant)
  // The calls that the services have received and not answered.
  let openCalls: { service: string; call: unknown }[] = []
  let maxOpenCalls = 0
  for (const event of trace) {
    if (event.type === 'node.crashed') openCalls = openCalls.filter(({ service }) => service !== event.node)
    if (event.type === 'message.sent') {
      const answered = openCalls.find(({ service, call }) => service === event.from && call === event.message.call)
      openCalls = openCalls.filter((call) => call !== answered)
    }
    if (event.type === 'message.delivered' && ['a', 'b'].includes(event.to)) {
      openCalls.push({ service: event.to, call: event.message.call })
      maxOpenCalls = Math.max(
        maxOpenCalls,
        openCalls.filter(({ service }) => isPoolShared || service === event.to).length,
      )
    }
  }
  if (maxOpenCalls > limit) return 'violated'
  const hasRejected = eventsOf(trace, 'message.sent').some(({ message }) => message.type === 'rejected')
  return maxOpenCalls === limit || hasRejected ? 'held' : 'untested'
}

export const crossCheck: CrossCheck = {
  claims: { 'a-unharmed': faultIsolation, 'never-more-than-allowed': concurrencyLimit },
  derived: {
    'a-unharmed': ({ all, evidence, settings, variant }) => {
      const rejection = all('message.sent').find(
        ({ message }) =>
          message.type === 'rejected' &&
          evidence.some((event) => event.type === 'operation.completed' && event.id === message.call),
      )
      const sent = all('message.sent').filter(({ from, id }) => from === 'app' && id < (rejection?.id ?? 0))
      const restartedAt =
        all('node.restarted').findLast(({ node, t }) => node === 'app' && t <= (rejection?.t ?? 0))?.t ?? 0
      const awaitingB = sent.filter(
        (call) =>
          call.to === 'b' &&
          call.t >= restartedAt &&
          !sent.some(({ to, id, message }) => to === 'client' && id > call.id && message.call === call.message.call),
      )
      return ['a', 'b', awaitingB.length, limitOf(settings, variant).limit]
    },
    'never-more-than-allowed': ({ settings, variant }) => {
      const { limit } = limitOf(settings, variant)
      return ['a', 'b', limit, limit + 1]
    },
  },
  typedRequest: (random) =>
    `ask client request${pick(random, ['', '', ' to=a', ' to=b', ' to=b', ' to=c', ' to=7', ' to=constructor', ' to=__proto__'])}`,
}
