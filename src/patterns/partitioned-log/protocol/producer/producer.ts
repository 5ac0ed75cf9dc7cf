// A producer chooses each record's partition, and sends each partition's records in batches.
// Simplified: it has one batch in flight per partition, whereas Kafka keeps up to five in order with sequence numbers (KIP-98).
// linger.ms is 0, so a batch holds what arrived while the previous one was in flight. A batch that is abandoned with an unknown
// outcome may still be appended. If the buffer is full, a record fails immediately instead of waiting for max.block.ms.
// With acks=0, Kafka's producer refreshes its metadata when a connection closes, which a broker that is not the leader does on
// purpose (handleProduceRequest in KafkaApis). There are no connections here, so it refreshes it every request.timeout.ms.
import { setup } from 'xstate'
import { handlerActions } from '../../../../pattern-parts/node/handlerActions.ts'
import { type HandlerResult, inOrder, reduceEach } from '../../../../pattern-parts/node/reducerMachine.ts'
import { shownFields } from '../../../../pattern-parts/node/shownFields.ts'
import { idsOf } from '../../../../pattern-parts/topologies.ts'
import type { NodeInput } from '../../../../sim/model.ts'
import { effects, type Invoked, type Received, type Signal } from '../../../../sim/node.ts'
import type { LogSettings } from '../../parameters.ts'
import { BATCH_MAX, BUFFER_MAX, type Config, configOf, firstRequestOf, firstStates } from '../config.ts'
import type { MetadataResponse, NewRecord, Produce, ProduceAck } from '../messages.ts'
import { type Leaders, METADATA_MAX_AGE_MS, mergeLeaders, otherBroker, refreshMetadata } from '../metadata.ts'
import { cancelTimer, complete, type SendOperation, send, startTimer } from '../trace.ts'
import { choosePartition, nextStickyPartition, type PartitionerState } from './partitioner.ts'

interface Batch {
  readonly request: number
  readonly records: readonly NewRecord[]
  readonly to: string | null
  readonly sentAt: number
  /** True if the latest attempt was rejected. */
  readonly isRejected: boolean
  /** True if some attempt got no definite response. */
  readonly mayBeAppended: boolean
}

type Queued = NewRecord & { readonly since: number }

interface ProducerContext {
  readonly config: Config
  readonly brokers: readonly string[]
  readonly leads: Leaders
  readonly partitionerState: PartitionerState
  /** By partition, the queued records and the batch in flight. */
  readonly queues: Readonly<Record<string, readonly Queued[]>>
  readonly inFlight: Readonly<Record<string, Batch & { readonly since: number }>>
  readonly requests: number
  readonly failed: number
  /** How many times it has refreshed its metadata, and when it last did so because of acks=0. */
  readonly refreshes: number
  readonly refreshedAt: number
}

type ProducerEvent =
  Invoked<SendOperation> | Received<ProduceAck | MetadataResponse> | Signal<'retry'> | Signal<'refreshMetadata'>
type Result = HandlerResult<ProducerContext>

function startProducer({ nodes, settings, boot }: NodeInput<LogSettings>): ProducerContext {
  const config = configOf(settings)
  const brokers = idsOf(nodes, 'broker')
  return {
    config,
    brokers,
    // With acks=0, a record sent to a former leader is lost, so a restarted producer first asks for the leaders.
    leads: boot > 0 && config.acks === '0' ? {} : firstStates(config, brokers),
    partitionerState: { next: 0, stickyPartition: null },
    queues: {},
    inFlight: {},
    requests: firstRequestOf(boot),
    failed: 0,
    refreshes: 0,
    refreshedAt: 0,
  }
}

const isIdle = ({ queues, inFlight }: ProducerContext) =>
  Object.keys(inFlight).length === 0 && Object.values(queues).every((queue) => queue.length === 0)
const retryIntervalMs = ({ config }: ProducerContext) => Math.max(50, Math.round(config.requestMs / 4))

// KIP-480: a record without a key switches partition whenever it would open a new batch. A batch stays open until it is
// sent or full.
function partitionerStateFor(
  { config, partitionerState, queues }: ProducerContext,
  key: string | null,
  random: number,
): PartitionerState {
  if (config.partitioner !== 'sticky' || key !== null) return partitionerState
  const waiting =
    partitionerState.stickyPartition === null ? 0 : (queues[partitionerState.stickyPartition]?.length ?? 0)
  return waiting % BATCH_MAX > 0
    ? partitionerState
    : {
        ...partitionerState,
        stickyPartition: nextStickyPartition(partitionerState.stickyPartition, config.partitions, random),
      }
}

function enqueueRecord(context: ProducerContext, { id, operation, elapsed, random }: Invoked<SendOperation>): Result {
  const { config, queues, failed } = context
  if (Object.values(queues).reduce((waiting, { length }) => waiting + length, 0) >= BUFFER_MAX) {
    return { update: { failed: failed + 1 }, effects: [complete(id, 'fail')] }
  }
  const { value = null } = operation
  const key = operation.key === undefined || operation.key === null ? null : String(operation.key)
  const { partition, state: partitionerState } = choosePartition(
    config.partitioner,
    key,
    config.partitions,
    partitionerStateFor(context, key, random),
  )
  const queue = [...(queues[partition] ?? []), { id, key, value, since: elapsed }]
  return inOrder(context, { update: { partitionerState, queues: { ...queues, [partition]: queue } } }, (next) =>
    sendNextBatch(next, partition, elapsed),
  )
}

function sendNextBatch(context: ProducerContext, partition: number, now: number): Result {
  const { queues, inFlight, requests } = context
  const queue = queues[partition] ?? []
  const [first] = queue
  if (inFlight[partition] || first === undefined) return {}
  const records = queue.slice(0, BATCH_MAX).map(({ id, key, value }) => ({ id, key, value }))
  const batch = {
    request: requests + 1,
    records,
    to: null,
    sentAt: now,
    isRejected: false,
    mayBeAppended: false,
    since: first.since,
  }
  return inOrder(
    context,
    {
      update: {
        requests: requests + 1,
        queues: { ...queues, [partition]: queue.slice(records.length) },
        inFlight: { ...inFlight, [partition]: batch },
      },
    },
    (next) => sendBatch(next, partition, now),
  )
}

/** Sends the batch in flight to the partition's leader, if one is known. */
function sendBatch(context: ProducerContext, partition: number, now: number): Result {
  const { inFlight, leads, config } = context
  const batch = inFlight[partition]
  if (!batch) return {}
  const to = leads[partition]?.leader ?? null
  // An earlier attempt that was not rejected may have been appended.
  const mayBeAppended = batch.mayBeAppended || (batch.to !== null && !batch.isRejected)
  const { request, records } = batch
  const message: Produce = {
    type: 'PRODUCE',
    request,
    partition,
    key: records[0]?.key ?? null,
    acks: config.acks,
    records,
  }
  if (config.acks === '0' && to !== null) return sendAndForget(context, to, message, now)
  return {
    update: {
      inFlight: { ...inFlight, [partition]: { ...batch, to, mayBeAppended, sentAt: now, isRejected: to === null } },
    },
    effects: to === null ? [] : [send(to, message)],
  }
}

/** With acks=0 no response will come, so a record counts as written once it is sent. */
function sendAndForget(context: ProducerContext, to: string, message: Produce, now: number): Result {
  const { config, brokers, refreshes, refreshedAt } = context
  const { partition, records } = message
  const completions = records.map(({ id }) => complete(id, 'ok', { partition }))
  const refresh = {
    update: { refreshes: refreshes + 1, refreshedAt: now },
    effects: [send(otherBroker(brokers, refreshes, to), { type: 'METADATA' })],
  }
  return inOrder(
    context,
    { update: withoutBatch(context, partition), effects: [send(to, message), ...completions] },
    now - refreshedAt >= config.requestMs ? refresh : {},
    (next) => sendNextBatch(next, partition, now),
  )
}

function withoutBatch(context: ProducerContext, partition: number): Pick<ProducerContext, 'inFlight'> {
  const { [partition]: _, ...inFlight } = context.inFlight
  return { inFlight }
}

function handleAck(context: ProducerContext, { message, elapsed }: Received<ProduceAck>): Result {
  const { request, partition, offset, error, lead } = message
  const batch = context.inFlight[partition]
  if (batch?.request !== request) return {}
  if (!error) {
    const effects = batch.records.map(({ id }, index) => complete(id, 'ok', { partition, offset: offset + index }))
    return inOrder(context, { update: withoutBatch(context, partition), effects }, (next) =>
      sendNextBatch(next, partition, elapsed),
    )
  }
  // After NOT_ENOUGH_REPLICAS nothing was appended, but a leader that was replaced may have appended the batch.
  const mayBeAppended = batch.mayBeAppended || error !== 'NOT_ENOUGH_REPLICAS'
  const leads = lead ? mergeLeaders(context.leads, { [partition]: lead }) : context.leads
  const hasNewLeader = leads !== context.leads && leads[partition]?.leader !== batch.to
  const inFlight = { ...context.inFlight, [partition]: { ...batch, isRejected: true, mayBeAppended } }
  return inOrder(context, { update: { leads, inFlight } }, (next) =>
    hasNewLeader ? sendBatch(next, partition, elapsed) : {},
  )
}

function updateLeaders(context: ProducerContext, { message, elapsed }: Received<MetadataResponse>): Result {
  const leads = mergeLeaders(context.leads, message.leads)
  return reduceEach(context, { leads }, Object.entries(context.inFlight), (latest, [partition, batch]) => {
    const leader = leads[partition]?.leader ?? null
    return leader !== null && leader !== batch.to ? sendBatch(latest, Number(partition), elapsed) : {}
  })
}

const startRetryTimer = (context: ProducerContext): Result => ({
  effects: [startTimer(retryIntervalMs(context), 'retry')],
})

/** Resends the batches that were rejected or got no response within request.timeout.ms, until delivery.timeout.ms. */
function retry(context: ProducerContext, { elapsed: now }: Signal<'retry'>): Result {
  const { config, brokers, inFlight } = context
  const isExpired = ({ since }: { readonly since: number }) => now - since >= config.deliveryMs
  const isDue = (batch: Batch) => batch.isRejected || now - batch.sentAt >= config.requestMs
  const resent = Object.values(inFlight).filter((batch) => !isExpired(batch) && isDue(batch))
  const unresponsiveBroker = resent.findLast(({ isRejected }) => !isRejected)?.to ?? null
  return inOrder(
    context,
    reduceEach(context, {}, Object.entries(inFlight), (latest, [partition, batch]) => {
      if (isExpired(batch)) return abandonBatch(latest, Number(partition), batch, now)
      return isDue(batch) ? sendBatch(latest, Number(partition), now) : {}
    }),
    (next) =>
      reduceEach(next, {}, Object.entries(next.queues), ({ failed, queues }, [partition, queue]) => {
        const expired = queue.filter(isExpired)
        return {
          update: { failed: failed + expired.length, queues: { ...queues, [partition]: queue.slice(expired.length) } },
          effects: expired.map(({ id }) => complete(id, 'fail')),
        }
      }),
    ({ requests }) =>
      resent.length === 0
        ? {}
        : {
            update: { requests: requests + 1 },
            effects: [send(otherBroker(brokers, requests + 1, unresponsiveBroker), { type: 'METADATA' })],
          },
    startRetryTimer,
  )
}

function abandonBatch(context: ProducerContext, partition: number, batch: Batch, now: number): Result {
  const outcome = batch.mayBeAppended || !batch.isRejected ? 'unknown' : 'fail'
  const update = { ...withoutBatch(context, partition), failed: context.failed + batch.records.length }
  const effects = batch.records.map(({ id }) => complete(id, outcome))
  return inOrder(context, { update, effects }, (next) => sendNextBatch(next, partition, now))
}

const base = setup({
  types: {} as { context: ProducerContext; events: ProducerEvent; input: NodeInput<LogSettings> },
  actions: effects,
  guards: { hasNothingToSend: ({ context }) => isIdle(context) },
})

const toAction = handlerActions<ProducerContext>()

const producerSetup = base.extend({
  actions: {
    enqueueRecord: toAction(enqueueRecord),
    handleAck: toAction(handleAck),
    updateLeaders: toAction(updateLeaders),
    retry: toAction(retry),
    refreshMetadata: toAction(refreshMetadata),
    scheduleRefresh: toAction(() => ({ effects: [startTimer(METADATA_MAX_AGE_MS, 'refreshMetadata')] })),
    startRetryTimer: toAction(startRetryTimer),
    cancelRetryTimer: toAction(() => ({ effects: [cancelTimer('retry')] })),
  },
})

export const producerMachine = producerSetup.createMachine({
  id: 'producer',
  context: ({ input }) => startProducer(input),
  initial: 'idle',
  entry: 'scheduleRefresh',
  on: {
    refreshMetadata: { actions: ['refreshMetadata', 'scheduleRefresh'] },
    METADATA_RESPONSE: { actions: 'updateLeaders' },
  },
  states: {
    idle: { on: { invoke: { target: 'sending', actions: 'enqueueRecord' } } },
    sending: {
      entry: 'startRetryTimer',
      exit: 'cancelRetryTimer',
      always: { guard: 'hasNothingToSend', target: 'idle' },
      on: {
        invoke: { actions: 'enqueueRecord' },
        PRODUCE_ACK: { actions: 'handleAck' },
        retry: { actions: 'retry' },
      },
    },
  },
})

/** `held` counts the records that are in a batch that must be retried, or queued behind one. */
export const producerFields = shownFields(({ queues, inFlight, failed }: ProducerContext) => {
  let held = 0
  for (const [partition, { isRejected, mayBeAppended, records }] of Object.entries(inFlight))
    if (isRejected || mayBeAppended) held += records.length + (queues[partition]?.length ?? 0)
  return { held, failed }
})
