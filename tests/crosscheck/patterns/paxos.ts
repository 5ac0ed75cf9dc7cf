import type { Json } from '../../../src/sim/json.ts'
import { pick } from '../../../src/sim/random.ts'
import { checkWaitsFinish, type Wait } from '../backlog.ts'
import {
  type CrossCheck,
  clientCalls,
  eventsOf,
  type FaultPeriod,
  type FinishedRun,
  faultPeriods,
  verdictOver,
} from '../naiveCheck.ts'

/** The values that a majority had accepted in one ballot by time `until` (µs). */
function chosenValues({ trace, settings }: FinishedRun, until = Number.POSITIVE_INFINITY): Set<Json | undefined> {
  const votes = eventsOf(trace, 'message.sent').filter(({ message, t }) => message.type === 'Accepted' && t <= until)
  const hasMajority = ({ message: { ballot, value } }: (typeof votes)[number]) => {
    const sameProposal = votes.filter(({ message }) => message.ballot === ballot && message.value === value)
    return 2 * new Set(sameProposal.map(({ from }) => from)).size > Number(settings.acceptors)
  }
  return new Set(votes.filter(hasMajority).map(({ message }) => message.value))
}

const DEFAULT_VALUES: Readonly<Record<string, string>> = { p1: 'A', p2: 'B', p3: 'C' }

/** The periods during which a request was open and no proposer returned a value. */
function waitsForAnyResult({ trace }: FinishedRun): Wait[] {
  const calls = clientCalls(trace)
  const returns = calls.filter(({ outcome }) => outcome === 'ok').map(({ end }) => end)
  const isOpenAt = (t: number) => calls.some(({ start, end }) => start <= t && t < end)
  const ends = [...returns, ...calls.map(({ end }) => end).filter((t) => !isOpenAt(t))]
  const starts = [...calls.map(({ start }) => start), ...returns].filter(isOpenAt)
  return starts.map((from) => ({ from, to: Math.min(...ends.filter((t) => t > from)) }))
}

export const crossCheck: CrossCheck = {
  claims: {
    agreement: (finished) => {
      const values = [...chosenValues(finished)]
      return verdictOver(values, (value) => value !== values[0])
    },

    validity: (finished) => {
      const calls = clientCalls(finished.trace)
      const announcements = [
        ...calls.filter(({ outcome }) => outcome === 'ok').map(({ end, value }) => ({ t: end, value })),
        ...eventsOf(finished.trace, 'disk.written').filter(({ node }) => node === 'learner'),
      ]
      // A value stays proposed and chosen, so only its first announcement can be wrong.
      const firsts = announcements.filter(
        (one) => !announcements.some(({ t, value }) => value === one.value && t < one.t),
      )
      return verdictOver(firsts, ({ t, value }) => {
        const isProposed = calls.some(
          ({ client, operation, start }) => start <= t && (operation.value ?? DEFAULT_VALUES[client]) === value,
        )
        return !isProposed || !chosenValues(finished, t).has(value)
      })
    },

    termination: (finished) => {
      const number = (id: string) => Number(finished.settings[id])
      const faults = faultPeriods(finished).map(({ fault }) => fault)
      const delayMs = faults.reduce((sum, fault) => sum + (fault.kind === 'delay' ? fault.byUs / 1000 : 0), 0)
      const isFast = 2 * (number('latency') + 4 * number('jitter') + delayMs) + 10 < number('timeout')
      const crashed = new Set(eventsOf(finished.trace, 'node.crashed').map(({ node }) => node))
      const hasMajority = 2 * [...crashed].filter((node) => node.startsWith('a')).length < number('acceptors')
      const tolerated = ({ fault }: FaultPeriod) => fault.kind === 'delay' || (fault.kind === 'crash' && hasMajority)
      const waits = waitsForAnyResult(finished)
      // The monitor also requires progress under a fault that spares a majority, so any long wait may be a violation.
      const hasLongWait = waits.some(({ from, to }) => Math.min(to, finished.run.until) - from >= 5_000_000)
      if (!hasLongWait) return clientCalls(finished.trace).some(({ outcome }) => outcome === 'ok') ? 'held' : 'untested'
      const verdict = checkWaitsFinish(finished, waits, { shortMs: 5000, longMs: 5500, tolerated })
      return isFast && verdict === 'violated' ? 'violated' : 'borderline'
    },
  },
  derived: {
    termination: ({ cited, all }) => {
      const [request] = cited('operation.invoked')
      const prepares = all('message.sent').filter(
        ({ from, t, message }) => from === request?.client && t >= request.t && message.type === 'Prepare',
      )
      return [new Set(prepares.map(({ message }) => message.ballot)).size]
    },
  },
  typedRequest: (random, { proposers }) =>
    `ask p${random.int(1, Number(proposers))} propose ${pick(random, ['value=A', 'value=B', 'value=0', 'value=constructor', ''])}`,
}
