// The load balancer's statechart. Its state decides where a request goes: to a healthy server (`serving`), to any server
// (`panicking`) or nowhere (`helpless`). In those three states it holds the virtual IP address, whereas in `standingBy`
// it waits for the primary's advertisements to stop. Health checks run in every state, so a standby is ready to take over.
import { setup } from 'xstate'
import { handlerActions } from '../../../pattern-parts/node/handlerActions.ts'
import type { NodeInput } from '../../../sim/model.ts'
import { effects, type Received } from '../../../sim/node.ts'
import type { LoadBalancingSettings } from '../parameters.ts'
import { advertise, FAILOVER_TIMEOUT_MS, PRIMARY } from './failover.ts'
import {
  type BalancerContext,
  failPendingChecks,
  forward,
  healthyServers,
  initialContext,
  isBelowPanicThreshold,
  recordCheckReply,
  reject,
  relayReply,
  scheduleHealthChecks,
  sendHealthChecks,
  timeOutRequest,
} from './routing.ts'
import {
  type Advert,
  type BalancerTimer,
  type CheckReply,
  cancelTimer,
  type Reply,
  type Request,
  startTimer,
} from './trace.ts'

type BalancerEvent = Received<Request | Reply | CheckReply | Advert> | BalancerTimer

const base = setup({
  types: {} as { context: BalancerContext; events: BalancerEvent; input: NodeInput<LoadBalancingSettings> },
  actions: effects,
  guards: {
    isPrimary: ({ context }) => context.id === PRIMARY,
    belowPanicThreshold: ({ context }) => isBelowPanicThreshold(context),
    enoughHealthyServers: ({ context }) => !isBelowPanicThreshold(context) && healthyServers(context).length > 0,
    noHealthyServer: ({ context }) => healthyServers(context).length === 0,
  },
})

const toAction = handlerActions<BalancerContext>()

const actions = {
  forwardToHealthyServer: toAction<Received<Request>>((context, request) =>
    forward(context, request, healthyServers(context)),
  ),
  forwardToAnyServer: toAction<Received<Request>>((context, request) => forward(context, request, context.servers)),
  // The client may have sent a request before it learned that the primary had reclaimed the address.
  forwardLateRequest: toAction<Received<Request>>((context, request) =>
    forward(context, request, isBelowPanicThreshold(context) ? context.servers : healthyServers(context)),
  ),
  reject: toAction(reject),
  relayReply: toAction(relayReply),
  timeOutRequest: toAction(timeOutRequest),
  scheduleHealthChecks: toAction(scheduleHealthChecks),
  sendHealthChecks: toAction(sendHealthChecks),
  recordCheckReply: toAction(recordCheckReply),
  failPendingChecks: toAction(failPendingChecks),
  advertise: toAction(({ id, settings }) => ({ effects: advertise(id, settings) })),
  stopAdvertising: toAction(() => ({ effects: [cancelTimer('advertise')] })),
  resetFailoverTimer: toAction(() => ({ effects: [startTimer(FAILOVER_TIMEOUT_MS, 'silence')] })),
}

export const balancerMachine = base.extend({ actions }).createMachine({
  id: 'balancer',
  context: ({ input }) => initialContext(input),
  initial: 'starting',
  entry: 'scheduleHealthChecks',
  on: {
    response: { actions: 'relayReply' },
    error: { actions: 'relayReply' },
    callTimeout: { actions: 'timeOutRequest' },
    checkInterval: { actions: 'sendHealthChecks' },
    healthy: { actions: 'recordCheckReply' },
    unhealthy: { actions: 'recordCheckReply' },
    checkTimeout: { actions: 'failPendingChecks' },
    advertise: { actions: 'advertise' },
    // Both load balancers claim the address. The primary keeps it, and the standby steps down.
    advert: [
      { guard: 'isPrimary', actions: 'advertise' },
      { target: '.standingBy', actions: 'stopAdvertising' },
    ],
  },
  states: {
    starting: {
      always: [{ guard: 'isPrimary', target: 'serving', actions: 'advertise' }, { target: 'standingBy' }],
    },
    serving: {
      on: { request: { actions: 'forwardToHealthyServer' } },
      always: [
        { guard: 'belowPanicThreshold', target: 'panicking' },
        { guard: 'noHealthyServer', target: 'helpless' },
      ],
    },
    panicking: {
      on: { request: { actions: 'forwardToAnyServer' } },
      always: { guard: 'enoughHealthyServers', target: 'serving' },
    },
    helpless: {
      on: { request: { actions: 'reject' } },
      always: { guard: 'enoughHealthyServers', target: 'serving' },
    },
    standingBy: {
      entry: 'resetFailoverTimer',
      on: {
        advert: { actions: 'resetFailoverTimer' },
        silence: { target: 'serving', actions: 'advertise' },
        request: { actions: 'forwardLateRequest' },
      },
    },
  },
})
