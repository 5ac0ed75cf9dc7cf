// A load balancer forwards each request to a replica of its target. With health checks, it avoids a replica that has
// failed several in a row, until that replica passes one (`fall` and `rise 1` in HAProxy).

import type { Received, Signal } from '../../sim/node.ts'
import { getsRequests } from '../control/configuration.ts'
import type { LoadBalancer } from '../design.ts'
import type { CheckReply } from '../messages.ts'
import { nodeIdsOf } from '../nodeIds.ts'
import { forward } from './gateway.ts'
import type { Behaviour } from './program.ts'
import { serverHandlers } from './server.ts'
import type { Turn } from './turn.ts'

interface Health {
  /** The rounds of checks that have not timed out yet, oldest first. */
  readonly openRounds: readonly number[]
  readonly replicas: readonly ReplicaHealth[]
}

interface ReplicaHealth {
  readonly id: string
  /** The last round that it passed or refused. Any other outcome counts as a failure when the round times out. */
  readonly lastCountedRound: number
  readonly failuresInARow: number
}

type BalancerTurn = Turn<LoadBalancer, Health>

const NEXT_ROUND = { type: 'checkInterval' }

const isChecked = ({ state }: BalancerTurn, node: string): boolean => getsRequests(state.configuration.phases[node])

function startChecks(turn: BalancerTurn): void {
  const dependency = turn.onlyDependency()
  if (!dependency) return
  const replicas = nodeIdsOf(dependency.target).map((id) => ({ id, lastCountedRound: 0, failuresInARow: 0 }))
  turn.state.data = { openRounds: [], replicas }
  sendChecks(turn)
}

function sendChecks(turn: BalancerTurn): void {
  const { component, data } = turn.state
  if (!component.healthCheck) return
  const round = turn.nextId()
  for (const { id } of data.replicas) if (isChecked(turn, id)) turn.send(id, { type: 'check', round })
  turn.state.data = { ...data, openRounds: [...data.openRounds, round] }
  turn.startTimer(`checkTimeout ${round}`, component.healthCheck.timeoutMs, { type: 'checkTimeout', about: round })
  turn.startTimer(NEXT_ROUND.type, component.healthCheck.intervalMs, NEXT_ROUND)
}

function recordReply(turn: BalancerTurn, { from, message: { round, ok, refused } }: Received<CheckReply>): void {
  const { openRounds, replicas } = turn.state.data
  if (!(ok || refused) || !openRounds.includes(round)) return
  const count = ({ id, lastCountedRound, failuresInARow }: ReplicaHealth) => ({
    id,
    lastCountedRound: Math.max(lastCountedRound, round),
    failuresInARow: ok ? 0 : failuresInARow + (round > lastCountedRound ? 1 : 0),
  })
  setHealth(turn, { openRounds, replicas: replicas.map((replica) => (replica.id === from ? count(replica) : replica)) })
}

function closeRound(turn: BalancerTurn, { about: round }: Signal<'checkTimeout', { readonly about: number }>): void {
  const { openRounds, replicas } = turn.state.data
  setHealth(turn, {
    openRounds: openRounds.filter((other) => other !== round),
    replicas: replicas.map((replica) =>
      replica.lastCountedRound >= round || !isChecked(turn, replica.id)
        ? replica
        : { ...replica, failuresInARow: replica.failuresInARow + 1 },
    ),
  })
}

function setHealth({ state }: BalancerTurn, health: Health): void {
  const threshold = state.component.healthCheck?.failures ?? Number.POSITIVE_INFINITY
  state.data = health
  state.avoided = health.replicas.filter(({ failuresInARow }) => failuresInARow >= threshold).map(({ id }) => id)
}

export const loadBalancer: Behaviour<LoadBalancer, Health> = {
  start: () => ({ openRounds: [], replicas: [] }),
  onStart: startChecks,
  // A replica that becomes ready starts with a clean record, which the rounds in progress do not spoil.
  onUpdate(turn, before) {
    const { openRounds, replicas } = turn.state.data
    const isNew = (id: string) => isChecked(turn, id) && !getsRequests(before.phases[id])
    const clean = { lastCountedRound: openRounds.at(-1) ?? 0, failuresInARow: 0 }
    setHealth(turn, { openRounds, replicas: replicas.map((one) => (isNew(one.id) ? { ...one, ...clean } : one)) })
  },
  on: {
    ...serverHandlers((turn, job) => forward(turn, job, turn.onlyDependency())),
    checkInterval: sendChecks,
    health: recordReply,
    checkTimeout: closeRound,
  },
  show: ({ avoided }) => ({ avoided }),
}
