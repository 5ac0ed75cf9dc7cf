// What went wrong when a read missed a key or its latest value, or when a request failed.

import { lostRecordStep } from '../../../pattern-parts/accounts/dataLoss.ts'
import { arrowOf, barOf } from '../../../pattern-parts/accounts/diagrams.ts'
import { causesOf, operationOf, required } from '../../../pattern-parts/accounts/events.ts'
import { explainFailedOperation } from '../../../pattern-parts/accounts/failedOperation.ts'
import { formatTyped } from '../../../pattern-parts/accounts/typedValues.ts'
import { explainWrongRead } from '../../../pattern-parts/accounts/wrongRead.ts'
import { ownValue } from '../../../pattern-parts/node/records.ts'
import type { AccessOf } from '../../../sim/history/calls.ts'
import type { Json } from '../../../sim/json.ts'
import type { NodeSnapshot } from '../../../sim/replay/nodeSnapshot.ts'
import type { MessageSent, OperationCompleted } from '../../../sim/trace.ts'
import type { Account, AccountStep, Violation } from '../../../sim/violation.ts'
import type { ShardingSettings } from '../parameters.ts'
import { COORDINATOR, initialKeys } from '../protocol/cluster.ts'
import { ownerOf } from '../protocol/placement.ts'
import { shardFields } from '../protocol/shard.ts'
import { entryRecords, isRequest, type ShardingTrace, timers, viewRecords } from '../protocol/trace.ts'

type Run = Violation<ShardingSettings, ShardingTrace>

export const explainMissingKey = (violation: Run) =>
  accountForMissingKey(violation, required(violation.cited('operation.invoked')[0]).id)

function accountForMissingKey(violation: Run, call: number): Account {
  const read = operationOf(violation, call)
  const completed = required(read.completed)
  const key = String(read.invoked.operation.key)
  const name = formatTyped(key)
  const reply = findShardReply(violation, completed)
  const holder = findHolder(violation, reply, key)
  const causes = findMisdirection(violation, reply, key)
  const notFound = { label: { en: 'not found', fr: 'introuvable' }, isWrong: true }
  const held = holder ? [{ node: holder, label: { en: 'has the key', fr: 'détient la clé' } }] : []
  return {
    what: {
      en: `@client was told that ${name} did not exist, although the key had been stored and not deleted.`,
      fr: `@client a reçu « introuvable » pour la clé ${name}, alors qu’elle avait été stockée et n’avait pas été supprimée.`,
    },
    marks: [{ node: reply.from, ...notFound }, ...held],
    steps: [
      ...causes,
      {
        event: completed,
        says: {
          en: `@client receives “not found” for ${name}.`,
          fr: `@client reçoit la réponse « introuvable » pour ${name}.`,
        },
      },
    ],
    diagram: {
      kind: 'lanes',
      bars: [
        barOf(read, { label: { en: 'read', fr: 'lecture' } }),
        ...held.map((mark) => ({ ...mark, from: read.invoked.t, to: reply.t })),
      ],
      arrows: [arrowOf(violation, reply, notFound)],
    },
    limit: findLostKey(violation, reply.from, key).length > 0 ? NO_REPLICATION : undefined,
  }
}

const NO_REPLICATION = {
  en: 'Sharding keeps a single copy of each key. Only replication protects it from the loss of a disk.',
  fr: 'Le sharding ne garde qu’un exemplaire de chaque clé. Seule la réplication la protège de la perte d’un disque.',
}

/** `accessOf` hides a key's initial value from the checker, so the values shown come from the operations. */
export function explainOutdatedRead(violation: Run, accessOf: AccessOf<ShardingTrace>): Account {
  // To the checker, an initial key that is missing has a value that nobody wrote.
  const { id, operation } = required(violation.cited('operation.invoked').at(-1))
  const isOfKey = (other: { readonly key?: Json }) => String(other.key) === String(operation.key)
  const wasNeverDeleted = violation
    .all('operation.invoked')
    .every((other) => other.operation.type !== 'delete' || !isOfKey(other.operation))
  const isNotFound = operation.type === 'get' && operationOf(violation, id).completed?.value === null
  if (isNotFound && wasNeverDeleted && initialKeys(violation.settings).includes(String(operation.key)))
    return accountForMissingKey(violation, id)
  return explainWrongRead(violation, accessOf, {
    shownValues: ({ invoked: { operation }, completed }) => {
      const value = operation.type === 'get' ? completed?.value : operation.type === 'put' ? operation.value : null
      return value === null || value === undefined ? [] : [value]
    },
    findCauses: ({ read }) =>
      findMisdirection(violation, findShardReply(violation, required(read.completed)), read.key),
  })
}

/** The shard's response that the router passed on to the client. */
function findShardReply(violation: Run, completed: OperationCompleted<ShardingTrace>): MessageSent<ShardingTrace> {
  const sent = causesOf(violation, completed).filter((event) => event.type === 'message.sent')
  return required(sent.find(({ to }) => to === 'router'))
}

/** Another shard that had the key on its disk when this reply was sent. */
function findHolder({ nodes }: Run, reply: MessageSent<ShardingTrace>, key: string): string | undefined {
  const hasKey = ({ disk }: NodeSnapshot) =>
    (entryRecords.read(key, ownValue(disk, key)?.value)?.value ?? null) !== null
  return Object.values(nodes(reply)).find((node) => node.id !== reply.from && hasKey(node))?.id
}

const findLostKey = (violation: Run, shard: string, key: string) =>
  lostRecordStep(violation, shard, key, {
    en: `its copy of ${formatTyped(key)}`,
    fr: `son exemplaire de ${formatTyped(key)}`,
  })

/** Up to two steps that show why the shard that replied did not have the key's latest value. */
function findMisdirection(violation: Run, reply: MessageSent<ShardingTrace>, key: string): AccountStep[] {
  const shard = reply.from
  const name = formatTyped(key)
  const holder = findHolder(violation, reply, key)
  if (!holder) return findLostKey(violation, shard, key)
  const elsewhere = {
    en: `@${shard} serves the read, although ${name} is stored on @${holder}.`,
    fr: `@${shard} traite la lecture, alors que la clé ${name} est stockée sur @${holder}.`,
  }
  return [...findReassignment(violation, key, reply.t), { event: reply, says: elsewhere }]
}

/** The start of the last rebalancing before `t` (µs) that gave the key a new owner. */
function findReassignment({ all }: Run, key: string, t: number): AccountStep[] {
  const steps = all('disk.written').flatMap((event) => {
    const view = viewRecords.writtenBy(event)
    if (event.node !== COORDINATOR || event.t > t || !view?.next) return []
    const [from, to] = [ownerOf(view.now, key), ownerOf(view.next, key)]
    const says = {
      en: `A rebalancing starts, which reassigns ${formatTyped(key)} from @${from} to @${to}.`,
      fr: `Un rééquilibrage commence, qui fait passer la clé ${formatTyped(key)} de @${from} à @${to}.`,
    }
    return from === to ? [] : [{ event, says }]
  })
  return steps.slice(-1)
}

export function explainFailedRequest(violation: Run): Account {
  const { id, operation } = required(violation.cited('operation.invoked')[0])
  const ofCall = violation
    .all('message.sent')
    .filter(({ message }) => (isRequest(message) || message.type === 'error') && message.call === id)
  const routed = ofCall.findLast(({ from, message }) => from === 'router' && isRequest(message))
  if (!routed) return explainFailedOperation(violation)
  const shard = routed.to
  const name = formatTyped(String(operation.key))
  const routing = {
    event: routed,
    says: {
      en: `@router forwards the request for ${name} to @${shard}.`,
      fr: `@router transmet à @${shard} la requête sur la clé ${name}.`,
    },
  }
  const error = ofCall.findLast(({ from }) => from === shard)
  const queued = (error && shardFields.of(violation.nodes(error)[shard]).queue) ?? -1
  if (error && queued >= violation.settings.queue) {
    const says = {
      en: `@${shard} has a full queue, so it rejects the request.`,
      fr: `@${shard} rejette la requête, car sa file d’attente est pleine.`,
    }
    const account = explainFailedOperation(violation, [routing, { event: error, says }])
    const overloaded = { node: shard, label: { en: 'queue full', fr: 'file pleine' }, isWrong: true }
    const isHot = violation.settings.hotKey > 0 && shard === findHotShard(violation, error)
    return { ...account, marks: [overloaded, ...account.marks], limit: isHot ? HOT_KEY : undefined }
  }
  const timeout = violation.all('timer.fired').find(({ timer }) => timers.about(timer, 'callTimeout') === id)
  const says = { en: '@router gets no reply in time.', fr: '@router ne reçoit pas de réponse à temps.' }
  return explainFailedOperation(violation, timeout ? [routing, { event: timeout, says }] : [routing])
}

/** The shard to which the router last sent a request for the hot key. */
function findHotShard({ all, settings }: Run, { t }: MessageSent<ShardingTrace>): string | undefined {
  const [hotKey] = initialKeys(settings)
  return all('message.sent').findLast(
    (event) => event.t <= t && event.from === 'router' && isRequest(event.message) && event.message.key === hotKey,
  )?.to
}

const HOT_KEY = {
  en: 'All the requests for a hot key go to one shard, however many shards there are. It takes a cache or replicas to spread them.',
  fr: 'Toutes les requêtes sur une clé chaude vont au même shard, quel que soit le nombre de shards. Pour les répartir, il faut un cache ou des réplicas.',
}
