import { pick } from '../../../src/sim/random.ts'
import { US_PER_MS } from '../../../src/sim/time.ts'
import { orderedCalls, searchLinearization } from '../linearizability.ts'
import { type CrossCheck, clientCalls, type NaiveCheck, verdictOver } from '../naiveCheck.ts'

const linearizable: NaiveCheck = ({ trace }) => {
  const calls = orderedCalls(trace)
  if (!calls.some(({ outcome }) => outcome === 'ok')) return 'untested'
  return searchLinearization(calls, {
    initial: 100,
    apply: (state, { operation, outcome, value }) => {
      const balance = Number(state)
      const amount = Number(operation.amount ?? 100)
      const done = operation.type !== 'withdraw' || amount <= balance
      const left =
        operation.type === 'deposit'
          ? balance + amount
          : operation.type === 'withdraw' && done
            ? balance - amount
            : balance
      return outcome !== 'ok' || JSON.stringify(value) === JSON.stringify({ done, left }) ? left : undefined
    },
  })
}

const availability: NaiveCheck = ({ trace, settings, run }) => {
  const timeoutUs = Number(settings.patience) * US_PER_MS
  const lifeEvents = ['node.crashed', 'node.restarted', 'node.paused', 'node.resumed']
  const life = trace.filter(({ type }) => lifeEvents.includes(type))
  const calls = clientCalls(trace).filter(({ client, start, end }) => {
    const own = life.filter((event) => 'node' in event && event.node === client)
    const before = own.findLast(({ t }) => t < start)?.type
    const wasDown = before === 'node.crashed' || before === 'node.paused'
    return !wasDown && !own.some(({ t }) => start <= t && t <= Math.min(end, start + timeoutUs))
  })
  const verdict = verdictOver(calls, ({ start, end, outcome }) =>
    end > start + timeoutUs ? start + timeoutUs <= run.until : outcome !== 'ok',
  )
  // A request made at the very instant of a crash may be answered first.
  return verdict === 'untested' && life.length > 0 && clientCalls(trace).some(({ outcome }) => outcome === 'ok')
    ? 'borderline'
    : verdict
}

export const crossCheck: CrossCheck = {
  claims: { linearizable, 'always-answers': availability },
  derived: {
    // The balance from which the last response started, and the one that the earlier responses had left.
    linearizable: ({ trace, cited }) => {
      const last = cited('operation.completed').at(-1)
      const calls = clientCalls(trace).filter(({ outcome }) => outcome === 'ok')
      const changeOf = ({ operation, value }: (typeof calls)[number]) =>
        operation.type === 'balance' || !Object(value).done
          ? 0
          : Number(operation.amount ?? 100) * (operation.type === 'deposit' ? 1 : -1)
      const own = calls.find(({ id }) => id === last?.id)
      if (!own) return []
      const confirmed = calls.filter((call) => call !== own).reduce((sum, call) => sum + changeOf(call), 100)
      return [Number(own.operation.amount ?? 100), Object(own.value).left - changeOf(own), confirmed]
    },
  },
  typedRequest: (random, { machines }) => {
    const amount = pick(random, ['', ' amount=1', ' amount=30', ' amount=50', ' amount=1000'])
    const request = pick(random, ['balance', `withdraw${amount}`, `deposit${amount}`])
    return `ask ${pick(random, [...'abcde'].slice(0, Number(machines)))} ${request}`
  },
}
