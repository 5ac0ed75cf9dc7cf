// The monitors of `no-lost-write` and `fresh-reads`. Both compare the writes that a database has acknowledged with the length
// of a replica's log (see components/writeLog.ts).
import { exercisedBy, type Monitor, safetyMonitor } from '../../sim/claim.ts'
import { SortedMap } from '../../sim/sortedMap.ts'
import { US_PER_MS } from '../../sim/time.ts'
import type { TraceEvent } from '../../sim/trace.ts'
import { TAKEOVER_RECORD } from '../components/writeLog.ts'
import { isReplicated } from '../control/configuration.ts'
import type { Design } from '../design.ts'
import type { DesignTrace } from '../messages.ts'
import { componentsByNode, nodeIdsOf } from '../nodeIds.ts'

type DesignEvent = TraceEvent<DesignTrace>

export interface Acknowledged {
  /** The id and the time of the event. */
  readonly id: number
  readonly t: number
  readonly position: number
  readonly key: number | undefined
}

/** By database, and then by position. */
type Writes = Readonly<Record<string, SortedMap<Acknowledged>>>

/** What an event has revealed: writes that are lost, or else a write that a read has missed. */
export interface Finding {
  readonly writes: Writes
  readonly lost?: readonly Acknowledged[]
  readonly missed?: Acknowledged | undefined
}

export function createWriteTracker(design: Design): (writes: Writes, event: DesignEvent, id: number) => Finding {
  const databases = new Map([...componentsByNode(design)].filter(([, { kind }]) => kind === 'database'))
  const unreplicated = [...databases.values()].flatMap((one) => (isReplicated(one) ? [] : nodeIdsOf(one).slice(0, 1)))

  /** The number of writes that survive this event, if it can lose any. */
  function survivors(event: DesignEvent): number | null {
    if (event.type === 'disk.written' && event.key === TAKEOVER_RECORD) return Number(event.value)
    return event.type === 'disk.lost' && unreplicated.includes(event.node) ? 0 : null
  }

  return (writes, event, id) => {
    const node = event.type === 'message.sent' ? event.from : 'node' in event && event.node
    const database = node ? databases.get(node)?.id : undefined
    if (database === undefined) return { writes }
    const own = writes[database] ?? SortedMap.EMPTY
    if (event.type !== 'message.sent') {
      const lost = own.valuesAbove(survivors(event) ?? Number.POSITIVE_INFINITY, own.size)
      if (lost.length === 0) return { writes }
      return { writes: { ...writes, [database]: lost.reduce((rest, one) => rest.delete(one.position), own) }, lost }
    }
    const { message, t } = event
    if (message.type === 'written') {
      const { key, position = own.size + 1 } = message
      return {
        writes: own.has(position) ? writes : { ...writes, [database]: own.set(position, { id, t, position, key }) },
      }
    }
    if (message.type !== 'response' || message.position === undefined) return { writes }
    return { writes, missed: own.valuesAbove(message.position, own.size).find(({ key }) => key === message.key) }
  }
}

const isAcknowledgement = (event: DesignEvent): boolean =>
  event.type === 'message.sent' && event.message.type === 'written'

export function lostWriteMonitor(design: Design): Monitor<unknown> {
  const track = createWriteTracker(design)
  return exercisedBy(
    isAcknowledgement,
    safetyMonitor<Writes, DesignTrace>({}, (before, event, id, reportViolation) => {
      const { writes, lost: [first] = [] } = track(before, event, id)
      if (first) reportViolation(first.id, id)
      return writes
    }),
  )
}

export function freshReadMonitor(design: Design, staleMs: number): Monitor<unknown> {
  const track = createWriteTracker(design)
  const components = componentsByNode(design)
  const isRead = (event: DesignEvent) =>
    event.type === 'message.sent' &&
    event.message.type === 'response' &&
    components.get(event.from)?.kind === 'database'
  return exercisedBy(
    (event, { state }) => isRead(event) && Object.keys(state).length > 0,
    safetyMonitor<Writes, DesignTrace>({}, (before, event, id, reportViolation) => {
      const { writes, missed } = track(before, event, id)
      if (missed && event.t - missed.t > staleMs * US_PER_MS) reportViolation(missed.id, id)
      return writes
    }),
  )
}
