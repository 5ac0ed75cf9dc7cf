// The picture's fold: the commands that each saga has sent, and when each open local transaction began.

import { withKey } from '../../../pattern-parts/node/records.ts'
import { type HeldRequest, nextHeld } from '../../../pattern-parts/views/heldRequest.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import type { TraceEvent, TraceTypes } from '../../../sim/trace.ts'
import { serviceFields } from '../protocol/localTransactions.ts'
import type { SagaTrace } from '../protocol/trace.ts'
import { type Retries, retriesFold } from './featuredSaga.ts'

const WORK = ['executing', 'compensating'] as const

export type Work = (typeof WORK)[number]

/** By service and kind of work, then by saga, in µs. */
type StartTimes = Readonly<Record<string, Readonly<Record<string, number>>>>

export interface Activity {
  readonly retries: Retries
  readonly startTimes: StartTimes
  /** The last saga to have started or ended. */
  readonly latest: number | undefined
  readonly held: HeldRequest
}

function nextStartTimes(before: StartTimes, event: TraceEvent<TraceTypes>): StartTimes {
  if (event.type !== 'node.context') return before
  return WORK.reduce((times, work) => {
    const sagas = serviceFields.changedBy(event)[work]
    if (!sagas) return times
    const key = `${event.node} ${work}`
    return withKey(times, key, Object.fromEntries(sagas.map((saga) => [saga, times[key]?.[saga] ?? event.t])))
  }, before)
}

export const activityFold: TraceFold<Activity, SagaTrace> = {
  start: { retries: retriesFold.start, startTimes: {}, latest: undefined, held: null },
  next: (before, event, id) => {
    const retries = retriesFold.next(before.retries, event, id)
    const startTimes = nextStartTimes(before.startTimes, event)
    const message = event.type === 'message.sent' ? event.message : undefined
    const latest = message?.type === 'request' || message?.type === 'result' ? message.saga : before.latest
    const held = nextHeld(before.held, event)
    const isSame =
      held === before.held && retries === before.retries && startTimes === before.startTimes && latest === before.latest
    return isSame ? before : { retries, startTimes, latest, held }
  },
}

export const startTimeOf = ({ startTimes }: Activity, service: string, work: Work, saga: number) =>
  startTimes[`${service} ${work}`]?.[saga]
