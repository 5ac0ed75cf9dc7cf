import { checkWaitsFinish, type Wait, waitsAtHead } from '../backlog.ts'
import {
  type CrossCheck,
  eventsOf,
  type FaultPeriod,
  type FinishedRun,
  faultPeriods,
  type NaiveCheck,
} from '../naiveCheck.ts'

/** The client, and every worker but the first of its stage. */
const isOptional = (node: string) => /^(client|(address|price|invoice)[23])$/.test(node)

const hitsOptionalNode = ({ fault }: FaultPeriod) =>
  'node' in fault ? isOptional(fault.node) : 'link' in fault && (isOptional(fault.link.a) || isOptional(fault.link.b))

/** When each order was accepted, and when it was invoiced. A duplicate of an order is not another order. */
function ordersIn({ trace }: Pick<FinishedRun, 'trace'>): Wait[] {
  const sent = eventsOf(trace, 'message.sent')
  const accepted = sent.filter(({ from, message }) => from === 'queue1' && message.type === 'stored')
  const invoiced = sent.filter(({ from, message }) => from.startsWith('invoice') && message.done)
  const firstCopies = accepted.filter(
    (event) => event === accepted.find(({ message }) => message.call === event.message.call),
  )
  return firstCopies.map(({ t, message: { call } }) => ({
    from: t,
    to: invoiced.find(({ message }) => message.done === call)?.t ?? Number.POSITIVE_INFINITY,
  }))
}

const pipelineProgress: NaiveCheck = (finished) => {
  const setting = (id: string) => Number(finished.settings[id])
  const workMs = setting('addressTime') + setting('priceTime') + setting('invoiceTime')
  const storeMs = finished.run.variant === 'stateful' ? 60 * setting('storeTime') : 0
  return checkWaitsFinish(finished, waitsAtHead(ordersIn(finished)), {
    shortMs: 4000 + setting('visibilityTimeout') + 5 * workMs,
    longMs:
      8000 +
      8 * setting('visibilityTimeout') +
      7 * workMs +
      storeMs +
      40 * (setting('latency') + 4 * setting('jitter')),
    tolerated: hitsOptionalNode,
  })
}

const SAMPLE_US = 100_000

/** Samples the backlog ten times per second, and looks for 10 s in which it stays well above an earlier sample. */
const boundedBacklog: NaiveCheck = (finished) => {
  const orders = ordersIn(finished)
  if (orders.length === 0) return 'untested'
  const faults = faultPeriods(finished).filter(({ fault }) => fault.kind !== 'skew')
  const samples = Array.from({ length: Math.floor(finished.run.until / SAMPLE_US) + 1 }, (_, index) => {
    const t = index * SAMPLE_US
    return { t, backlog: orders.filter(({ from, to }) => from <= t && t < to).length }
  })
  const growsBy = (growth: number, forUs: number, settleUs: number) =>
    samples.some((low) =>
      samples.some(({ t: start }) => {
        const end = start + forUs
        if (start < low.t || end > finished.run.until) return false
        if (faults.some(({ from, to }) => from <= end && to + settleUs > low.t)) return false
        return samples.every(({ t, backlog }) => t < start || t > end || backlog > low.backlog + growth)
      }),
    )
  // The margins allow for what happens between two samples, and for messages that a fault delays beyond its end.
  const lingers = faults.some(({ fault }) => fault.kind !== 'do')
  if (growsBy(43, 10_200_000, lingers ? 9_000_000 : 5_200_000)) return 'violated'
  return growsBy(37, 9_800_000, 4_800_000) ? 'borderline' : 'held'
}

export const crossCheck: CrossCheck = {
  claims: { flows: pipelineProgress, 'backlog-bounded': boundedBacklog },
  derived: {
    'backlog-bounded': (violation) => [ordersIn(violation).filter(({ to }) => to === Number.POSITIVE_INFINITY).length],
  },
  typedRequest: () => 'ask client request',
}
