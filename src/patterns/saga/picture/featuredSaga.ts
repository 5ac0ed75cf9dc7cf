// Chooses the saga that the picture shows, and finds its evidence: a read of it, and its retries.

import type { HeldRequest } from '../../../pattern-parts/views/heldRequest.ts'
import { EMPTY, lookUp, type PersistentMap, put } from '../../../sim/persistentMap.ts'
import type { RunSnapshot } from '../../../sim/replay/runSnapshot.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import type { SagaSettings } from '../parameters.ts'
import { BUS, type Command, isCommandOrEvent, type StepEvent } from '../protocol/messages.ts'
import { asReadResult, type ReadResult, type SagaTrace } from '../protocol/trace.ts'
import { latestSagas, type Row, rowOf, type SagaStatus } from './progress.ts'

const CANDIDATES = 6
const NOTABLE: readonly SagaStatus[] = ['compensating', 'stuck', 'inconsistent', 'abandoned']

export interface FeaturedSaga extends Row {
  /** The last dirty read of this saga, or else the last read. */
  readonly read: (ReadResult & { readonly t: number }) | undefined
}

/**
 * The saga that is held amid traffic, or else the latest one that is in trouble, or else the oldest one that is running,
 * or else the last to start or end.
 */
export function featuredSaga(
  snapshot: RunSnapshot<SagaTrace>,
  settings: SagaSettings,
  variant: string,
  { latest, held }: { readonly latest: number | undefined; readonly held: HeldRequest },
): FeaturedSaga | null {
  const rows = latestSagas(snapshot, settings, variant, CANDIDATES)
  const isHeld =
    settings.requestRate > 0 &&
    snapshot.operations.some(({ id, operation }) => id === held?.id && operation.type === settings.example)
  const row =
    (held && isHeld ? rowOf(snapshot, settings, variant, held.id) : undefined) ??
    rows.findLast(({ state }) => NOTABLE.includes(state)) ??
    rows.find(({ state }) => state === 'executing') ??
    rows.find(({ saga }) => saga === latest) ??
    rows.at(-1)
  if (!row) return null
  const reads = snapshot.operations
    .flatMap(({ completed }) => {
      const read = asReadResult(completed?.value)
      return read && completed ? [{ ...read, t: completed.t }] : []
    })
    .filter(({ saga }) => saga === row.saga)
  return { ...row, read: reads.findLast(({ halfDone }) => halfDone) ?? reads.at(-1) }
}

interface Attempts {
  readonly to: string
  readonly type: (Command | StepEvent)['type']
  readonly count: number
}

/** By saga: the last command or event sent to a service, and the last one that was sent more than once. */
export type Retries = PersistentMap<{ readonly last: Attempts; readonly retried: Attempts | undefined }>

export const retriesFold: TraceFold<Retries, SagaTrace> = {
  start: EMPTY,
  next: (retries, event) => {
    if (event.type !== 'message.sent' || event.to === BUS || !isCommandOrEvent(event.message)) return retries
    const { to } = event
    const { type, saga } = event.message
    const before = lookUp(retries, String(saga))
    const count = before?.last.to === to && before.last.type === type ? before.last.count + 1 : 1
    const last = { to, type, count }
    return put(retries, String(saga), { last, retried: count > 1 ? last : before?.retried })
  },
}

export const lastRetryOf = (retries: Retries, saga: number) => lookUp(retries, String(saga))?.retried

export const lastCommandOf = (retries: Retries, saga: number) => lookUp(retries, String(saga))?.last
