// The controller’s context, and how it is restored from disk.

import { diskRecords } from '../../../../pattern-parts/node/diskRecords.ts'
import type { HandlerResult } from '../../../../pattern-parts/node/reducerMachine.ts'
import { idsOf } from '../../../../pattern-parts/topologies.ts'
import type { NodeInput } from '../../../../sim/model.ts'
import type { LogSettings } from '../../parameters.ts'
import { type Config, configOf, firstStates, groupsOf, replicasOf } from '../config.ts'
import type { Cluster, Decision, Member } from './cluster.ts'
import { type Committed, emptyGroup, type Group } from './groups.ts'

export interface ControllerContext {
  readonly config: Config
  readonly cluster: Cluster
  readonly groups: Readonly<Record<string, Group>>
}

export type Result = HandlerResult<ControllerContext>

export const CLUSTER_KEY = 'cluster'
export const clusterRecord = diskRecords<Cluster>()
/** Under the group's id: `g1`. */
export const groupRecords = diskRecords<Pick<Group, 'state' | 'generation' | 'members' | 'assignment'>>()
/** Under the group's id and the partition: `g1.0`. */
export const offsetRecords = diskRecords<Committed>()

export function startController({ nodes, settings, disk, boot = 0 }: NodeInput<LogSettings>): ControllerContext {
  const config = configOf(settings)
  const stored = clusterRecord.read(CLUSTER_KEY, disk[CLUSTER_KEY])
  // After a restart, every broker and consumer gets a full session.
  const cluster = stored ?? firstCluster(config, idsOf(nodes, 'broker'))
  const resetSessions = <T extends { heardAt: number }>(all: Readonly<Record<string, T>>): Record<string, T> =>
    Object.fromEntries(Object.entries(all).map(([id, one]) => [id, { ...one, heardAt: Number.NaN }]))
  const groups = Object.fromEntries(
    groupsOf(settings).map((id) => {
      const group = { ...emptyGroup(id), ...groupRecords.read(id, disk[id]) }
      return [id, { ...group, committed: committedOn(disk, `${id}.`), members: resetSessions(group.members) }]
    }),
  )
  return {
    config,
    cluster: { ...cluster, brokers: boot === 0 ? cluster.brokers : resetSessions(cluster.brokers) },
    groups,
  }
}

function committedOn(disk: NodeInput['disk'], prefix: string): Record<string, Committed> {
  const found: Record<string, Committed> = {}
  for (const [key, value] of Object.entries(disk)) {
    const committed = offsetRecords.read(key, value)
    if (key.startsWith(prefix) && committed) found[key.slice(prefix.length)] = committed
  }
  return found
}

function firstCluster(config: Config, brokers: readonly string[]): Cluster {
  const states = Object.entries(firstStates(config, brokers))
  const partitions: Record<string, Decision> = {}
  for (const [id, state] of states) {
    const replicas = replicasOf(Number(id), brokers, config.replicationFactor)
    partitions[id] = { ...state, replicas, elr: [], last: null }
  }
  const members = brokers.map((id): [string, Member] => [id, { boot: 0, alive: true, heardAt: 0 }])
  return { version: 1, brokers: Object.fromEntries(members), partitions }
}
