// How busy the replicas of a card are at the playhead.
import { isAlive, type NodeSnapshot } from '../../sim/replay/nodeSnapshot.ts'
import { US_PER_MS, US_PER_S } from '../../sim/time.ts'
import type { Component } from '../design.ts'
import { designFields } from '../shownFields.ts'
import type { Card } from './cards.ts'
import type { Props } from './props.ts'

export interface Load {
  /** Those that are running or down. The ones that are off or starting are left out of every other count. */
  readonly replicas: number
  readonly down: number
  readonly starting: number
  readonly draining: number
  /** The ids of the replicas that have had no free worker for a while. */
  readonly saturated: readonly string[]
  readonly busy: number
  /** The requests that wait for a worker, or the messages in a queue, and how many there is room for. */
  readonly waiting: number
  readonly capacity: number
  /** The capacity if all its replicas were running. */
  readonly room: number
  readonly hasWaitedLately: boolean
}

/** A healthy server is often full for an instant. These delays keep the picture from flickering when it is. */
const SATURATED_AFTER_US = 300 * US_PER_MS
const LATELY_US = 3 * US_PER_S

export const isSaturated = ({ state, since }: NodeSnapshot, t: number): boolean =>
  state === 'saturated' && t - since >= SATURATED_AFTER_US

export function loadOf({ component, nodes: ids }: Card, { snapshot, phases, t }: Props): Load {
  const started = ids.filter((id) => phases[id] !== 'off').flatMap((id) => snapshot.nodes[id] ?? [])
  const nodes = started.filter(({ id, status }) => phases[id] !== 'starting' || !isAlive(status))
  const total = (field: 'messages' | 'queued' | 'busy') =>
    nodes.reduce((sum, node) => sum + (designFields.of(node)[field] ?? 0), 0)
  const field = component.kind === 'queue' ? 'messages' : 'queued'
  const waiting = total(field)
  return {
    replicas: nodes.length,
    down: nodes.filter(({ status }) => !isAlive(status)).length,
    starting: started.length - nodes.length,
    draining: nodes.filter(({ id, status }) => phases[id] === 'draining' && isAlive(status)).length,
    saturated: nodes.filter((node) => isSaturated(node, t)).map(({ id }) => id),
    busy: total('busy'),
    waiting,
    capacity: nodes.length * capacityOf(component),
    room: ids.length * capacityOf(component),
    hasWaitedLately:
      waiting > 0 ||
      nodes.some(
        (node) => designFields.before(node)[field] && t - (designFields.changedAt(node)[field] ?? 0) < LATELY_US,
      ),
  }
}

/** Of one replica. */
function capacityOf(component: Component): number {
  if (component.kind === 'client') return 0
  return component.kind === 'queue' ? component.capacity : component.queue
}
