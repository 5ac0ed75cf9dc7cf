// Naive checks of the distributed snapshot's claims: snapshots find all the money, their cuts are consistent, and they
// finish.
import { pick } from '../../../src/sim/random.ts'
import type { TraceEvent } from '../../../src/sim/trace.ts'
import { checkWaitsFinish } from '../backlog.ts'
import { type CrossCheck, clientCalls, eventsOf, type NaiveCheck, verdictOver } from '../naiveCheck.ts'

const snapshotsOf = (trace: readonly TraceEvent[]) =>
  clientCalls(trace).filter(({ operation }) => operation.type === 'snapshot')

const conservation: NaiveCheck = ({ trace, settings }) =>
  verdictOver(
    snapshotsOf(trace).filter(({ outcome }) => outcome === 'ok'),
    ({ value }) => {
      const { balances, channels } = value as { balances: number[]; channels: Record<string, number[]> }
      const amounts = [...balances, ...Object.values(channels).flat()]
      return amounts.reduce((total, amount) => total + amount) !== 100 * Number(settings.nodes)
    },
  )

// Each bank's disk writes, up to its record of a snapshot, show which transfers its recorded balance includes.
const consistentCut: NaiveCheck = ({ trace }) => {
  const writes = eventsOf(trace, 'disk.written')
  const transfers = eventsOf(trace, 'message.sent').filter(({ message }) => message.type === 'Transfer')
  const cuts = snapshotsOf(trace).map(({ id }) => {
    const included = new Map<string, Set<unknown>>()
    for (const [index, { node, key }] of writes.entries()) {
      if (key !== `snapshot ${id}` || included.has(node)) continue
      const earlier = writes.slice(0, index).filter((write) => write.node === node && write.key === 'account')
      included.set(node, new Set(earlier.map(({ value }) => (value as { transfer: number }).transfer)))
    }
    return included
  })
  return verdictOver(
    cuts.filter(({ size }) => size > 1),
    (included) =>
      transfers.some(
        ({ from, to, message }) =>
          included.get(to)?.has(message.transfer) && included.get(from)?.has(message.transfer) === false,
      ),
  )
}

const termination: NaiveCheck = (finished) => {
  const waits = snapshotsOf(finished.trace).map(({ start, end, outcome }) => ({
    from: start,
    to: outcome === 'ok' ? end : Number.POSITIVE_INFINITY,
  }))
  return checkWaitsFinish(finished, waits, {
    shortMs: 2000,
    longMs: 4000,
    tolerated: ({ fault }) => ['skew', 'drift', 'fail'].includes(fault.kind),
  })
}

export const crossCheck: CrossCheck = {
  derived: {
    conservation: ({ settings }) => [100 * Number(settings.nodes)],
  },
  claims: { conservation, 'consistent-cut': consistentCut, termination },
  typedRequest: (random, { nodes }) => {
    const bank = () => `n${random.int(1, Number(nodes))}`
    return `ask ${bank()} ${pick(random, ['snapshot', `transfer to=${bank()} amount=${random.int(1, 80)}`])}`
  },
}
