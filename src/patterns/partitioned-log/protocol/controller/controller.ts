// The controller watches the brokers, decides each partition's leader and ISR, and coordinates the consumer groups.
// Simplified: it is one node. Kafka has a quorum of controllers (KRaft), and formerly elected a broker through ZooKeeper. While
// this node is down, no leader is replaced but the rest keeps working. It is also the group coordinator, which in Kafka is the
// leader of the group's partition of __consumer_offsets. It flushes each decision to disk before announcing it.

import { type Effect, SYNC } from '../../../../pattern-parts/node/effects.ts'
import { inOrder, reduceEach, reducerMachine } from '../../../../pattern-parts/node/reducerMachine.ts'
import type { Received, Signal } from '../../../../sim/node.ts'
import type { LogSettings } from '../../parameters.ts'
import type { Config } from '../config.ts'
import type { AlterPartition, Heartbeat, ToController } from '../messages.ts'
import { send, startTimer } from '../trace.ts'
import { alterPartition, type Cluster, electPreferredLeaders, fenceBroker, registerBroker } from './cluster.ts'
import { CLUSTER_KEY, type ControllerContext, clusterRecord, type Result, startController } from './context.ts'
import {
  commitOffsets,
  endInitialDelay,
  expireMembers,
  handleMemberHeartbeat,
  joinGroup,
  leaveGroup,
  recordGroups,
} from './coordinator.ts'

type ControllerEvent = Received<ToController> | Signal<'heartbeat'> | Signal<'electPreferred'> | Signal<'rebalance'>

/** Stores the cluster's new state, and announces it to the live brokers. */
function publish(cluster: Cluster): Result {
  const announcements = Object.entries(cluster.brokers).flatMap(([id, { alive }]) =>
    alive ? [announce(cluster, id)] : [],
  )
  return { update: { cluster }, effects: [clusterRecord.write(CLUSTER_KEY, cluster), SYNC, ...announcements] }
}

function announce({ brokers, partitions, version }: Cluster, broker: string): Effect {
  const live = Object.entries(brokers).filter(([, { alive }]) => alive)
  const boots = Object.fromEntries(live.map(([id, { boot }]) => [id, boot]))
  const states = Object.entries(partitions).map(([id, { leader, epoch, isr, partitionEpoch }]) => [
    id,
    { leader, epoch, isr, partitionEpoch },
  ])
  const boot = brokers[broker]?.boot ?? 0
  return send(broker, { type: 'LEADER_AND_ISR', version, boot, boots, partitions: Object.fromEntries(states) })
}

function handleHeartbeat(context: ControllerContext, event: Received<Heartbeat>): Result {
  const { message, from, elapsed } = event
  if (message.group !== null) return handleMemberHeartbeat(context, event, message.group)
  const { cluster, config } = context
  const known = cluster.brokers[from]
  if (!known || message.boot < known.boot) return {}
  // A broker that has restarted has lost what it had in memory, even if its crash went unnoticed.
  if (message.boot > known.boot)
    return publish(registerBroker(fenceBroker(cluster, from, true, config), from, message.boot, elapsed, config))
  if (!known.alive) return publish(registerBroker(cluster, from, known.boot, elapsed, config))
  return {
    update: { cluster: { ...cluster, brokers: { ...cluster.brokers, [from]: { ...known, heardAt: elapsed } } } },
    effects: message.version < cluster.version ? [announce(cluster, from)] : [],
  }
}

function alterIsr({ cluster, config }: ControllerContext, { message, from }: Received<AlterPartition>): Result {
  const next = alterPartition(cluster, from, message, config)
  return next ? publish(next) : {}
}

/**
 * How often sessions are checked (ms). In Kafka, a session expires by the controller's own clock, whatever the members'
 * heartbeat interval (`session.timeout.ms`, `broker.session.timeout.ms`). Simplified: here it can last up to a quarter longer.
 */
const checkIntervalMs = ({ heartbeatMs, sessionMs }: Config) => Math.min(heartbeatMs, sessionMs / 4)

const scheduleCheck = ({ config }: ControllerContext) => [startTimer(checkIntervalMs(config), 'heartbeat')]

function expireSessions(context: ControllerContext, { elapsed: now }: Signal<'heartbeat'>): Result {
  const { config } = context
  // After a restart, the first check starts every session.
  const started = <T extends { heardAt: number }>(sessions: Readonly<Record<string, T>>): Record<string, T> =>
    Object.fromEntries(
      Object.entries(sessions).map(([id, each]) => [
        id,
        Number.isFinite(each.heardAt) ? each : { ...each, heardAt: now },
      ]),
    )
  let cluster: Cluster = { ...context.cluster, brokers: started(context.cluster.brokers) }
  for (const [id, { alive, heardAt }] of Object.entries(cluster.brokers)) {
    if (alive && now - heardAt > config.sessionMs) cluster = fenceBroker(cluster, id, false, config)
  }
  return inOrder(
    context,
    { effects: scheduleCheck(context) },
    cluster.version === context.cluster.version ? { update: { cluster } } : publish(cluster),
    reduceEach(context, {}, Object.values(context.groups), (latest, group) =>
      expireMembers(latest, { ...group, members: started(group.members) }, now),
    ),
  )
}

export const controllerMachine = reducerMachine<ControllerContext, ControllerEvent, LogSettings>({
  id: 'controller',
  start: startController,
  onStart: (context) => [...recordGroups(context), ...scheduleCheck(context)],
  on: {
    heartbeat: expireSessions,
    rebalance: endInitialDelay,
    electPreferred: ({ cluster }) => publish(electPreferredLeaders(cluster)),
    HEARTBEAT: handleHeartbeat,
    ALTER_PARTITION: alterIsr,
    JOIN_GROUP: joinGroup,
    LEAVE_GROUP: leaveGroup,
    OFFSET_COMMIT: commitOffsets,
  },
  states: { active: { guard: 'always', when: () => true } },
})
