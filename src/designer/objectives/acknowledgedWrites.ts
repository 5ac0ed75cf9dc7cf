// Compares the writes that a database has acknowledged with the length of a replica's log (see components/writeLog.ts), for
// the monitors of `no-lost-write` and `fresh-reads`. The writes of a database without a log are numbered as if it had one.
import { exercisedBy, type Monitor, safetyMonitor } from '../../sim/claim.ts'
import { SortedMap } from '../../sim/sortedMap.ts'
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
export type Writes = Readonly<Record<string, SortedMap<Acknowledged>>>

/** What an event of a database has revealed: a new write, writes that are lost, or a write that a read has missed. */
export interface Finding {
  readonly writes: Writes
  readonly acknowledged?: Acknowledged
  /** The length to which the log was cut. Later writes reuse the positions beyond it. */
  readonly cutTo?: number
  readonly lost?: readonly Acknowledged[]
  readonly missed?: Acknowledged | undefined
}

/** `writtenKey` is the key of a write whose acknowledgement does not give it. */
type WriteTracker = (writes: Writes, event: DesignEvent, id: number, writtenKey?: number) => Finding

export function createWriteTracker(design: Design): WriteTracker {
  const databases = new Map([...componentsByNode(design)].filter(([, { kind }]) => kind === 'database'))
  const unreplicated = [...databases.values()].flatMap((one) => (isReplicated(one) ? [] : nodeIdsOf(one).slice(0, 1)))

  /** The number of writes that survive this event, if it can lose any. */
  function survivors(event: DesignEvent): number | null {
    if (event.type === 'disk.written' && event.key === TAKEOVER_RECORD) return Number(event.value)
    return event.type === 'disk.lost' && unreplicated.includes(event.node) ? 0 : null
  }

  return (writes, event, id, writtenKey) => {
    const node = event.type === 'message.sent' ? event.from : 'node' in event && event.node
    const database = node ? databases.get(node)?.id : undefined
    if (database === undefined) return { writes }
    const own = writes[database] ?? SortedMap.EMPTY
    if (event.type !== 'message.sent') {
      const cutTo = survivors(event)
      if (cutTo === null) return { writes }
      const lost = own.valuesAbove(cutTo, own.size)
      if (lost.length === 0) return { writes, cutTo }
      const kept = lost.reduce((rest, one) => rest.delete(one.position), own)
      return { writes: { ...writes, [database]: kept }, cutTo, lost }
    }
    const { message, t } = event
    if (message.type === 'written') {
      const { key = writtenKey, position = own.size + 1 } = message
      if (own.has(position)) return { writes }
      const acknowledged = { id, t, position, key }
      return { writes: { ...writes, [database]: own.set(position, acknowledged) }, acknowledged }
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
