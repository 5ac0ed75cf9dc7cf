import { pick } from '../../../src/sim/random.ts'
import type { TraceEvent } from '../../../src/sim/trace.ts'
import { checkWaitsFinish } from '../backlog.ts'
import { type CrossCheck, type NaiveCheck, verdictOver } from '../naiveCheck.ts'

/** The synced records of a table, in order: the order id, the time, and the index in the trace. */
function syncedRecords(trace: readonly TraceEvent[], node: string, table: string) {
  return trace.flatMap((event, index) =>
    event.type === 'disk.synced' && event.node === node
      ? event.keys
          .filter((key) => key.startsWith(`${table} `))
          .map((key) => ({ id: key.split(' ')[2], t: event.t, index }))
      : [],
  )
}

const commitsIn = (trace: readonly TraceEvent[]) => syncedRecords(trace, 'db', 'order')
const eventsIn = (trace: readonly TraceEvent[]) => syncedRecords(trace, 'broker', 'event')

const noLostEvent: NaiveCheck = (finished) => {
  const events = eventsIn(finished.trace)
  const waits = commitsIn(finished.trace).map(({ id, t }) => ({
    from: t,
    to: events.find((event) => event.id === id)?.t ?? Number.POSITIVE_INFINITY,
  }))
  // The deadline is 5 s. The margin allows for messages and syncs that a fault delays beyond its end.
  return checkWaitsFinish(finished, waits, { shortMs: 4990, longMs: 6500 })
}

const noPhantomEvent: NaiveCheck = ({ trace }) => {
  const commits = commitsIn(trace)
  const verdict = verdictOver(eventsIn(trace), ({ id, index }) => !commits.some((c) => c.id === id && c.index < index))
  const hasRollback = trace.some((event) => event.type === 'message.sent' && event.message.committed === false)
  return verdict === 'untested' && hasRollback ? 'held' : verdict
}

const appliedOnce: NaiveCheck = ({ trace }) => {
  const ids = syncedRecords(trace, 'consumer', 'applied').map(({ id }) => id)
  return verdictOver(ids, (id) => ids.indexOf(id) !== ids.lastIndexOf(id))
}

const commitOrder: NaiveCheck = ({ trace }) => {
  const committed = [...new Set(commitsIn(trace).map(({ id }) => id))]
  const published = [...new Set(eventsIn(trace).map(({ id }) => id))].filter((id) => committed.includes(id))
  if (published.length < 2) return 'untested'
  return committed.filter((id) => published.includes(id)).join() === published.join() ? 'held' : 'violated'
}

export const crossCheck: CrossCheck = {
  claims: {
    'no-lost-event': noLostEvent,
    'no-phantom-event': noPhantomEvent,
    'applied-once': appliedOnce,
    'commit-order': commitOrder,
  },
  // These sentences name the node at which a record is missing, so no event needs to involve it.
  derived: { 'no-lost-event': () => ['broker'], 'no-phantom-event': () => ['db'] },
  typedRequest: (random) => {
    const options = pick(random, ['', ' hold=50', ' hold=700', ' rollback=true', ' hold=300 rollback=true'])
    return `ask client createOrder id=${pick(random, [...'ABCDEFGH'])}${options}`
  },
}
