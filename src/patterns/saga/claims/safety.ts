// The safety monitors: semantic atomicity, reverse-order compensation and at-most-once effects.

import { exercisedBy, type Monitor, safetyMonitor } from '../../../sim/claim.ts'
import { merge } from '../../../sim/merge.ts'
import { EMPTY, lookUp, type PersistentMap, put } from '../../../sim/persistentMap.ts'
import type { MessageDelivered } from '../../../sim/trace.ts'
import type { SagaSettings } from '../parameters.ts'
import { netEffect } from '../protocol/ledger.ts'
import { BUS, isCommandOrEvent, ORCHESTRATOR } from '../protocol/messages.ts'
import { servicesOf } from '../protocol/steps.ts'
import type { SagaTrace } from '../protocol/trace.ts'
import { type Commit, type History, historyFold, sagaIn, totalEffects } from './history.ts'

/** Checks the history after each change. `findViolations` returns the evidence of each violation. */
function historyMonitor(findViolations: (history: History) => readonly (readonly number[])[]) {
  return safetyMonitor<History, SagaTrace>(historyFold.start, (before, event, id, reportViolation) => {
    const after = historyFold.next(before, event, id)
    const [evidence] = after === before ? [] : findViolations(after)
    if (evidence) reportViolation(...evidence)
    return after
  })
}

/** Once a saga has ended, either every step is in effect exactly once or none is. */
export function allOrCompensated(settings: SagaSettings): Monitor<unknown> {
  const services = servicesOf(settings)
  return exercisedBy(
    (event) => event.type === 'message.sent' && event.message.type === 'result',
    historyMonitor((history) =>
      history.touched.flatMap((saga) => {
        const { ended, records, contradicted } = sagaIn(history, saga)
        if (!ended) return []
        if (contradicted !== undefined) return [[ended.id, contradicted]]
        const expected = ended.outcome === 'completed' ? 1 : 0
        const wrong = services.filter((id) => (records[id] ? netEffect(records[id].entry) : 0) !== expected)
        return wrong.length === 0 ? [] : [[...wrong.flatMap((id) => records[id]?.id ?? []), ended.id]]
      }),
    ),
  )
}

const isCompensation = ({ before, after }: Commit) => after.entry.undone > (before?.entry.undone ?? 0)

/** When a step is compensated, no later step is in effect. Tested once a later step has been applied. */
export function compensationsInReverse(settings: SagaSettings): Monitor<unknown> {
  const services = servicesOf(settings)
  const laterRecords = (history: History, { saga, node }: Commit) =>
    services.slice(services.indexOf(node) + 1).flatMap((id) => sagaIn(history, saga).records[id] ?? [])
  return exercisedBy(
    (_, { state: history }) =>
      history.commits.some(
        (commit) => isCompensation(commit) && laterRecords(history, commit).some(({ entry }) => entry.applied > 0),
      ),
    historyMonitor((history) =>
      history.commits.filter(isCompensation).flatMap((commit) => {
        const inEffect = laterRecords(history, commit).filter(({ entry }) => netEffect(entry) > 0)
        return inEffect.length === 0 ? [] : [[...inEffect.map(({ id }) => id), commit.after.id]]
      }),
    ),
  )
}

/** Identifies a message that makes a service start a transaction. Returns null for any other. */
function transactionKeyOf({ to, message }: MessageDelivered<SagaTrace>): string | null {
  if (to === BUS || to === ORCHESTRATOR) return null
  return message.type === 'request' || isCommandOrEvent(message) ? `${to} ${message.type} ${message.saga}` : null
}

/** No step or compensation takes effect twice. Tested once a service receives a command or an event again. */
export function noDoubleEffect(): Monitor<unknown> {
  const { start, next, judge } = historyMonitor((history) =>
    history.commits.flatMap(({ saga, node, before, after }) => {
      const { applied, undone } = totalEffects(sagaIn(history, saga), node)
      return applied > 1 || undone > 1 ? [[...(before ? [before.id] : []), after.id]] : []
    }),
  )
  /** `received` holds the messages that the services have received, until one arrives twice. */
  type State = typeof start & { readonly received: PersistentMap<true> | 'repeated' }
  return exercisedBy<State, SagaTrace>((_, { received }) => received === 'repeated', {
    start: merge(start, { received: EMPTY }),
    next: (state, event, id) => {
      const { received } = state
      if (received !== 'repeated' && event.type === 'message.delivered') {
        const key = transactionKeyOf(event)
        if (key) return { ...state, received: lookUp(received, key) ? 'repeated' : put(received, key, true) }
      }
      const after = next(state, event, id)
      return after === state ? state : merge(after, { received })
    },
    judge,
  })
}
