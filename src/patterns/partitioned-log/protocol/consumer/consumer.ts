// A consumer joins its group, fetches from the leaders of its partitions, processes one batch at a time and writes the result
// to the database. It commits either after processing, at each heartbeat (like enable.auto.commit), or before processing.
// Membership follows Kafka's classic consumer (AbstractCoordinator, ConsumerCoordinator). Heartbeats continue during processing,
// and their responses take effect at the next poll. Without a response, the consumer keeps its partitions and keeps working.
// Simplified: the coordinator never moves. max.poll.interval.ms is not enforced, so a rebalance waits for a busy consumer.
// A consumer that is told to leave drops its current batch. It reads only from leaders.
import { setup } from 'xstate'
import { handlerActions } from '../../../../pattern-parts/node/handlerActions.ts'
import { inOrder } from '../../../../pattern-parts/node/reducerMachine.ts'
import { shownFields } from '../../../../pattern-parts/node/shownFields.ts'
import type { NodeInput } from '../../../../sim/model.ts'
import { effects, type Received, type Signal } from '../../../../sim/node.ts'
import type { LogSettings } from '../../parameters.ts'
import type { FetchResponse, MetadataResponse, ToConsumer } from '../messages.ts'
import { mergeLeaders } from '../metadata.ts'
import type { Processed } from '../trace.ts'
import {
  acceptAssignment,
  type Clock,
  commitBatch,
  finishBatch,
  leaveGroup,
  processBatch,
  revokePartitions,
  saveBatch,
  sendHeartbeat,
  sendJoin,
  takeBatch,
} from './consuming.ts'
import { bufferRecords, type ConsumerContext, fetchMore, type Result, startConsumer } from './context.ts'

type ConsumerEvent = Received<ToConsumer> | Signal<'heartbeat'> | Signal<'leave'> | Signal<'join'> | Processed

/** The coordinator's response, if the event is one and it is meant for this process and generation. */
function responseIn({ boot, generation }: ConsumerContext, event: ConsumerEvent) {
  if (event.type !== 'HEARTBEAT_RESPONSE' && event.type !== 'OFFSET_COMMIT_RESPONSE') return null
  const { message } = event
  return message.boot === boot && message.generation === generation ? message : null
}

const base = setup({
  types: {} as { context: ConsumerContext; events: ConsumerEvent; input: NodeInput<LogSettings> },
  actions: effects,
  guards: {
    isCurrentAssignment: ({ context: { boot, joining }, event }) =>
      event.type === 'ASSIGNMENT' && event.message.boot === boot && event.message.joining === joining,
    mustRejoin: ({ context }) => context.mustJoin !== null,
    isCommitRejected: ({ context, event }) => Boolean(responseIn(context, event)?.error),
    canProcess: ({ context: { buffered, config } }) => buffered.length > 0 && !config.commitBefore,
    mustCommitFirst: ({ context: { buffered, config } }) => buffered.length > 0 && config.commitBefore,
    isBatchCommitted: ({ context, event }) => {
      const response = responseIn(context, event)
      if (response?.type !== 'OFFSET_COMMIT_RESPONSE' || !context.batch) return false
      const { partition, offset, records } = context.batch
      return response.offsets[partition] === offset + records.length
    },
    isBatchProcessed: ({ context, event }) => event.type === 'processed' && event.batch === context.batches,
    isBatchSaved: ({ context, event }) =>
      event.type === 'WRITE_ACK' && event.message.batch === context.batches && event.message.error === null,
  },
})

const toAction = handlerActions<ConsumerContext>()

/** Repeats a request once it has timed out. */
const onTimeout = (request: (context: ConsumerContext, clock: Clock) => Result) =>
  toAction<ConsumerEvent>((context, event) =>
    event.elapsed - context.requestSentAt >= context.config.requestMs ? request(context, event) : {},
  )

function handleResponse(context: ConsumerContext, event: ConsumerEvent): Result {
  const response = responseIn(context, event)
  if (response?.error) return { update: { mustJoin: response.error } }
  return response?.type === 'OFFSET_COMMIT_RESPONSE'
    ? { update: { committed: { ...context.committed, ...response.offsets } } }
    : {}
}

const consumerSetup = base.extend({
  actions: {
    join: toAction((context) => inOrder(context, { update: { joining: context.joining + 1 } }, sendJoin)),
    retryJoin: toAction(sendJoin),
    acceptAssignment: toAction(acceptAssignment),
    revokePartitions: toAction(revokePartitions),
    leave: toAction(leaveGroup),
    sendHeartbeat: toAction(sendHeartbeat),
    handleResponse: toAction(handleResponse),
    bufferRecords: toAction<Received<FetchResponse>>((context, { from, message, elapsed }) =>
      inOrder(context, bufferRecords(context, from, message), (next) => fetchMore(next, elapsed)),
    ),
    updateLeaders: toAction<Received<MetadataResponse>>((context, { message, elapsed }) =>
      inOrder(context, { update: { leads: mergeLeaders(context.leads, message.leads) } }, (next) =>
        fetchMore(next, elapsed),
      ),
    ),
    fetchMore: toAction<ConsumerEvent>((context, { elapsed }) => fetchMore(context, elapsed)),
    takeBatch: toAction(takeBatch),
    commitBatch: toAction(commitBatch),
    retryCommit: onTimeout(commitBatch),
    processBatch: toAction(processBatch),
    saveBatch: toAction(saveBatch),
    retrySave: onTimeout(saveBatch),
    finishBatch: toAction(finishBatch),
  },
})

export const consumerMachine = consumerSetup.createMachine({
  id: 'consumer',
  context: ({ input }) => startConsumer(input),
  initial: 'joining',
  states: {
    joining: {
      entry: 'join',
      on: {
        heartbeat: { actions: 'retryJoin' },
        ASSIGNMENT: { guard: 'isCurrentAssignment', target: 'member', actions: 'acceptAssignment' },
        leave: 'away',
      },
    },
    member: {
      initial: 'fetching',
      exit: 'revokePartitions',
      on: {
        heartbeat: { actions: 'sendHeartbeat' },
        HEARTBEAT_RESPONSE: { actions: 'handleResponse' },
        OFFSET_COMMIT_RESPONSE: { actions: 'handleResponse' },
        FETCH_RESPONSE: { actions: 'bufferRecords' },
        METADATA_RESPONSE: { actions: 'updateLeaders' },
        leave: 'away',
      },
      states: {
        // A poll handles a pending rebalance before it takes any records.
        fetching: {
          entry: 'fetchMore',
          always: [
            { guard: 'mustRejoin', target: '#consumer.joining' },
            { guard: 'canProcess', target: 'processing', actions: 'takeBatch' },
            { guard: 'mustCommitFirst', target: 'committing', actions: 'takeBatch' },
          ],
        },
        committing: {
          entry: 'commitBatch',
          on: {
            OFFSET_COMMIT_RESPONSE: [
              { guard: 'isCommitRejected', target: 'fetching', actions: 'handleResponse' },
              { guard: 'isBatchCommitted', target: 'processing', actions: 'handleResponse' },
            ],
            heartbeat: { actions: ['sendHeartbeat', 'retryCommit'] },
          },
        },
        processing: {
          entry: 'processBatch',
          on: { processed: { guard: 'isBatchProcessed', target: 'saving' } },
        },
        saving: {
          entry: 'saveBatch',
          on: {
            WRITE_ACK: { guard: 'isBatchSaved', target: 'fetching', actions: 'finishBatch' },
            heartbeat: { actions: ['sendHeartbeat', 'retrySave'] },
          },
        },
      },
    },
    away: { entry: 'leave', on: { join: 'joining' } },
  },
})

/** `at`: by partition, the next offset it will commit. */
export const consumerFields = shownFields(({ group, generation, assigned, processed }: ConsumerContext) => ({
  group,
  generation,
  assigned,
  at: processed,
}))
