// How a node coordinates a request (Dynamo §4.5). It contacts the key's replicas, responds to the client once R or W of
// them have responded, and then waits for the rest until the timeout. A write that misses its quorum is not rolled back.
// The life of a request is in requestMachine.ts.
// Simplified: a read contacts all N replicas. Cassandra contacts R, plus one if a response is slow (speculative retry), and
// sends an unacknowledged repair to another replica. It waits 2 s for a write and 5 s for a read.

import { hasSeen } from '../../../pattern-parts/algorithms/causalContext.ts'
import { contextOfVersions, mergeVersions, type Versions } from '../../../pattern-parts/algorithms/versions.ts'
import type { TimerFired } from '../../../pattern-parts/node/effects.ts'
import { withValues } from '../../../pattern-parts/node/instances.ts'
import { ownValue } from '../../../pattern-parts/node/records.ts'
import { inOrder, reduceEach } from '../../../pattern-parts/node/reducerMachine.ts'
import { timerEvent } from '../../../sim/node.ts'
import { randomStream } from '../../../sim/random.ts'
import { copyCount, quorumSize } from '../parameters.ts'
import { afterSync, type ReplicaContext, type Request, type Result, storeKey, versionsOf } from './context.ts'
import { downtimeMs } from './heartbeats.ts'
import type { Incoming, Put } from './messages.ts'
import { repairStaleReplicas } from './repair.ts'
import { type RequestAction, type RequestEvent, type RequestValues, requestChart } from './requestMachine.ts'
import { clockwise, preferenceList, rangeOf } from './ring.ts'
import { cancelTimer, type Stored, send, startTimer } from './trace.ts'

/**
 * A coordinator rejects a write that would leave it with more siblings of a key than this, like Riak's `object.siblings.maximum`.
 * Simplified: Riak's default is 100, but every message here is traced in full.
 */
export const MAX_SIBLINGS = 12

const save = ({ requests }: ReplicaContext, request: Request): Result => ({
  update: { requests: requests.set(request.id, request) },
})

const instanceOf = ({ kind, id }: Request) => `${kind} ${id}`

function valuesOf({ settings }: ReplicaContext, { kind, counted }: Request): RequestValues {
  return { kind, replies: counted.length, needed: quorumSize(settings, kind) }
}

/** Starts to coordinate a client's request. A duplicate of an open request is ignored. */
export function coordinate(context: ReplicaContext, event: Incoming<'PUT' | 'GET'>): Result {
  const { from: client, message, elapsed, random } = event
  const { ring, settings, suspects } = context
  const { id, key } = message
  if (context.requests.get(id)) return {}
  if (message.type === 'PUT' && exceedsMaxSiblings(context, message))
    return { effects: [send(client, { type: 'PUT_RESPONSE', id, ok: false, seen: {}, error: 'tooManySiblings' })] }
  const replicas = preferenceList(ring, key, copyCount(settings))
  const kind = message.type === 'PUT' ? 'write' : 'read'
  const contacted = settings.fanOut === 'quorum' ? sample(replicas, quorumSize(settings, kind), random) : replicas
  const progress = { counted: [], responders: [], standIns: {}, replies: {}, result: null }
  const request: Request = { kind, id, client, key, contacted, versions: [], state: 'collecting', ...progress }
  // Half of the timeout leaves enough time for a stand-in to respond.
  const replaceAfterMs = Math.max(1, Math.round(settings.requestTimeout / 2))
  const others = contacted.filter((node) => node !== context.id)
  const unreachable = settings.quorum === 'sloppy' ? contacted.filter((node) => suspects.includes(node)) : []
  return inOrder(
    context,
    message.type === 'PUT' ? openWrite(context, request, message) : save(context, request),
    {
      effects: [
        ...withValues([requestChart.start(instanceOf(request), id)], valuesOf(context, request)),
        startTimer(replaceAfterMs, 'patience', id),
        startTimer(settings.requestTimeout, 'requestTimeout', id),
      ],
    },
    (current) => reduceEach(current, {}, others, (next, node) => contact(next, id, node, null)),
    (current) => reduceEach(current, {}, unreachable, (next, node) => replaceReplica(next, id, node, elapsed)),
    // The coordinator's own copy comes last, because writing it blocks until the disk has synced.
    (current) => (contacted.includes(context.id) ? contact(current, id, context.id, null) : {}),
  )
}

/** The siblings that the writer has seen do not count, so a client that reads the key first can write it again. */
function exceedsMaxSiblings(context: ReplicaContext, { key, seen }: Put): boolean {
  return versionsOf(context, key).filter((version) => !hasSeen(seen, version)).length >= MAX_SIBLINGS
}

/** Draws `count` of the nodes uniformly, as the formula for stale reads assumes. */
function sample(nodes: readonly string[], count: number, random: number): string[] {
  const stream = randomStream(random, 'quorum')
  const remaining = [...nodes]
  return nodes.slice(0, count).flatMap(() => remaining.splice(stream.int(0, remaining.length - 1), 1))
}

function openWrite(context: ReplicaContext, request: Request, { id, key, value, at, seen }: Put): Result {
  const { actor, writeCounts, settings } = context
  // Counting per key keeps the gaps in a key's causal context few.
  const n = (ownValue(writeCounts, key) ?? 0) + 1
  const versions = [{ value, op: id, at, by: actor, n, seen: settings.conflict === 'versionVector' ? seen : {} }]
  const update = { writeCounts: { ...writeCounts, [key]: n } }
  return inOrder(context, { update }, save(context, { ...request, versions }))
}

/** Sends the request to a node, or performs it locally if that node is the coordinator. */
function contact(context: ReplicaContext, id: number, node: string, standsFor: string | null): Result {
  const request = context.requests.get(id)
  if (!request) return {}
  const { kind, key, versions } = request
  if (kind === 'read' && node === context.id)
    return countResponse(context, node, { id, standsFor, versions: versionsOf(context, key, standsFor) })
  if (kind === 'read') return { effects: [send(node, { type: 'READ', id, key, standsFor })] }
  if (node !== context.id) return { effects: [send(node, { type: 'WRITE', id, key, versions, standsFor })] }
  const event: Stored = timerEvent('stored', { id, standsFor })
  const countAfterSync = { type: 'timer', id: `stored ${id} ${standsFor}`, delay: 0, event } as const
  return afterSync(storeKey(context, key, versions, standsFor), countAfterSync)
}

const addOnce = (nodes: readonly string[], node: string) => (nodes.includes(node) ? nodes : [...nodes, node])

/** The acknowledgement of a write or, if it has `versions`, the response to a read. */
type Response = { readonly id: number; readonly standsFor: string | null; readonly versions?: Versions }

export function countResponse(context: ReplicaContext, from: string, response: Response): Result {
  const { id, standsFor, versions: returned } = response
  const request = context.requests.get(id)
  if (!request) return {}
  const { counted, responders, versions, replies } = request
  return advance(context, 'reply', {
    ...request,
    counted: addOnce(counted, standsFor ?? from),
    responders: addOnce(responders, from),
    versions: mergeVersions(versions, returned ?? [], context.settings.conflict),
    replies: returned && standsFor === null ? { ...replies, [from]: returned } : replies,
  })
}

/** Records that a stale replica now has the result of the read. */
export function countRepair(context: ReplicaContext, id: number, node: string): Result {
  const request = context.requests.get(id)
  if (!request?.result) return {}
  const repaired = mergeVersions(request.replies[node] ?? [], request.result, context.settings.conflict)
  return advance(context, 'repaired', { ...request, replies: { ...request.replies, [node]: repaired } })
}

/** Steps the request's chart, saves the request, and performs the chart's actions. */
function advance(context: ReplicaContext, type: RequestEvent['type'], before: Request): Result {
  const { settings } = context
  const { state, actions, records } = requestChart.step(
    instanceOf(before),
    before.state,
    { request: before, settings },
    { type },
  )
  const request = state === before.state ? before : { ...before, state, result: before.result ?? before.versions }
  const requests = context.requests.set(request.id, request)
  const { update = {}, effects = [] } = reduceEach(context, { requests }, actions, (current, action) =>
    perform(current, request, action),
  )
  const result = { update, effects: [...effects, ...withValues(records, valuesOf(context, request))] }
  return actions.includes('respond')
    ? inOrder(context, result, (current) => advance(current, 'check', request))
    : result
}

function perform(context: ReplicaContext, request: Request, action: RequestAction): Result {
  if (action === 'repair') return repairStaleReplicas(context, request)
  return action === 'close' ? close(context, request) : respond(context, request, action === 'respond')
}

function respond({ settings }: ReplicaContext, { kind, id, client, versions, result }: Request, ok: boolean): Result {
  if (kind === 'read')
    return { effects: [send(client, { type: 'GET_RESPONSE', id, ok, versions: ok && result ? result : [] })] }
  const seen = settings.conflict === 'versionVector' ? contextOfVersions(versions) : {}
  return { effects: [send(client, { type: 'PUT_RESPONSE', id, ok, seen })] }
}

/** Closing a read repairs, in the background, every replica that turned out to be stale (Dynamo §5). */
function close(context: ReplicaContext, request: Request): Result {
  const { id, kind } = request
  return inOrder(
    context,
    {
      update: { requests: context.requests.delete(id) },
      effects: [cancelTimer('patience', id), cancelTimer('requestTimeout', id)],
    },
    kind === 'read' && context.settings.readRepair !== 'off' ? repairStaleReplicas(context, request) : {},
  )
}

/** At half the timeout, suspects and replaces the replicas that have not responded. */
export function replaceUnresponsive(context: ReplicaContext, { about: id, elapsed }: TimerFired): Result {
  const request = context.requests.get(id)
  if (!request) return {}
  const { contacted, counted, standIns } = request
  const missing = contacted.filter((node) => !counted.includes(node) && !standIns[node] && node !== context.id)
  return inOrder(context, advance(context, 'halfTimeout', request), suspectUnresponsive(context, request), (current) =>
    reduceEach(current, {}, missing, (next, node) => replaceReplica(next, id, node, elapsed)),
  )
}

function suspectUnresponsive({ id, suspects }: ReplicaContext, { contacted, standIns, responders }: Request): Result {
  const unresponsive = [...contacted, ...Object.values(standIns)].filter(
    (node) => !responders.includes(node) && node !== id,
  )
  return { update: { suspects: [...new Set([...suspects, ...unresponsive])] } }
}

/**
 * With a sloppy quorum, the next reachable node on the ring stands in for the replica, and its response counts (Dynamo
 * §4.6). Otherwise the coordinator saves a hint, which does not count (Cassandra).
 */
function replaceReplica(context: ReplicaContext, id: number, replica: string, elapsed: number): Result {
  const { settings, suspects, ring } = context
  const request = context.requests.get(id)
  if (!request) return {}
  const unavailable = [...suspects, ...Object.values(request.standIns)]
  const candidates = clockwise(ring, rangeOf(request.key, ring.length)).slice(copyCount(settings))
  const standIn = settings.quorum === 'sloppy' && candidates.find((node) => !unavailable.includes(node))
  if (!standIn) return saveHint(context, request, replica, elapsed)
  const standIns = { ...request.standIns, [replica]: standIn }
  return inOrder(context, save(context, { ...request, standIns }), (current) => contact(current, id, standIn, replica))
}

function saveHint(context: ReplicaContext, { kind, key, versions }: Request, replica: string, elapsed: number): Result {
  const { hintedHandoff, maxHintWindow } = context.settings
  if (kind === 'read' || !hintedHandoff || downtimeMs(context, replica, elapsed) > maxHintWindow) return {}
  return afterSync(storeKey(context, key, versions, replica))
}

/** Closes a request at its timeout. If a stand-in has not responded either, the coordinator saves the hint itself. */
export function timeOut(context: ReplicaContext, { about: id, elapsed }: TimerFired): Result {
  const request = context.requests.get(id)
  if (!request) return {}
  const missing = request.contacted.filter((node) => !request.counted.includes(node) && request.standIns[node])
  return inOrder(
    context,
    suspectUnresponsive(context, request),
    reduceEach(context, {}, missing, (current, node) => saveHint(current, request, node, elapsed)),
    (current) => advance(current, 'timeout', request),
  )
}
