// The fields that the controller shows, and how to read them.

import { shownFields } from '../../../../pattern-parts/node/shownFields.ts'
import type { NodeContext } from '../../../../sim/trace.ts'
import { CONTROLLER } from '../config.ts'
import type { Decision } from './cluster.ts'
import type { ControllerContext } from './context.ts'
import type { Group } from './groups.ts'

type ShownPartition = Pick<Decision, 'leader' | 'epoch' | 'isr' | 'elr'>
type ShownGroup = Pick<Group, 'state' | 'generation' | 'assignment'>

/** The live brokers, and each partition's state (`part0`). */
type ClusterFields = { brokers: readonly string[]; [partition: `part${string}`]: ShownPartition }
/** Each group's assignment (`g1`), and each committed offset (`g1.0`). */
type GroupFields = Record<string, ShownGroup | number>

// An unchanged value is shown as the same object, which makes comparing it cheap.
const shownParts = new WeakMap<Decision, ShownPartition>()
const shownGroups = new WeakMap<Group['assignment'], ShownGroup>()

export const clusterFields = shownFields(({ cluster: { brokers, partitions } }: ControllerContext) => {
  const shown: ClusterFields = { brokers: Object.keys(brokers).filter((id) => brokers[id]?.alive) }
  for (const [id, decision] of Object.entries(partitions)) shown[`part${id}`] = showPart(decision)
  return shown
})

export const groupFields = shownFields(({ groups }: ControllerContext) => {
  const shown: GroupFields = {}
  for (const group of Object.values(groups)) {
    shown[group.id] = showGroup(group)
    for (const [partition, { offset }] of Object.entries(group.committed)) shown[`${group.id}.${partition}`] = offset
  }
  return shown
})

function showPart(decision: Decision): ShownPartition {
  const known = shownParts.get(decision)
  if (known) return known
  const { leader, epoch, isr, elr } = decision
  const part = { leader, epoch, isr, elr }
  shownParts.set(decision, part)
  return part
}

function showGroup({ state, generation, assignment }: Group): ShownGroup {
  const known = shownGroups.get(assignment)
  if (known?.state === state && known.generation === generation) return known
  const group = { state, generation, assignment }
  shownGroups.set(assignment, group)
  return group
}

/** The group's generation, if these fields show that its rebalance is over. */
export function stableGenerationIn(shown: Partial<GroupFields>, group: string): number | undefined {
  const value = shown[group]
  return typeof value === 'object' && value.state === 'Stable' ? value.generation : undefined
}

/** Returns 0 if the group has never committed an offset in this partition. */
export function committedOffsetIn(shown: Partial<GroupFields>, group: string, partition: number): number {
  const offset = shown[`${group}.${partition}`]
  return typeof offset === 'number' ? offset : 0
}

const NO_COMMITS: never[] = []

/** The offsets that the controller commits in this event. */
export function commitsIn(event: NodeContext): (readonly [group: string, partition: string, offset: number])[] {
  if (event.node !== CONTROLLER) return NO_COMMITS
  return Object.entries(groupFields.changedBy(event)).flatMap(([field, value]) => {
    const dot = field.indexOf('.')
    return typeof value === 'number' ? [[field.slice(0, dot), field.slice(dot + 1), value] as const] : []
  })
}
