// A client device. To load a screen, it fetches each resource in turn, and displays the screen after the last response.

import type { Effect } from '../../../pattern-parts/node/effects.ts'
import { finishCall, type OpenCalls } from '../../../pattern-parts/node/openCalls.ts'
import { type HandlerResult, reducerMachine } from '../../../pattern-parts/node/reducerMachine.ts'
import { shownFields } from '../../../pattern-parts/node/shownFields.ts'
import type { Invoked, Received } from '../../../sim/node.ts'
import { SortedMap } from '../../../sim/sortedMap.ts'
import type { BffSettings } from '../parameters.ts'
import type { ScreenReply, ScreenRequest } from './messages.ts'
import { appOf, backendOf, type Device, requestsPerScreen } from './screens.ts'
import { type BffTrace, cancelTimer, complete, type DeviceTimer, send, startTimer } from './trace.ts'

/** The request that a loading screen is waiting on. */
type PendingRequest = Pick<ScreenRequest, 'answer' | 'app'>

interface DeviceContext extends OpenCalls<PendingRequest> {
  readonly id: Device
  readonly settings: BffSettings
  readonly variant: string
  /** The number of screens loaded. */
  readonly done: number
  /** The outcome of the last screen to finish; null before the first. */
  readonly last: 'filled' | 'empty' | null
  /** The price on the screen, if there is one. */
  readonly price: number | null
}

export const deviceFields = shownFields(({ open, done, price }: DeviceContext) => ({ open: open.size, done, price }))

type OpenScreen = Invoked<BffTrace['operation']>
type Result = HandlerResult<DeviceContext>

const newestApp = ({ id, settings }: DeviceContext) => (id === 'phone' ? appOf(0, settings.versions) : id)

const sendRequest = ({ id, variant }: DeviceContext, call: number, { answer, app }: PendingRequest): Effect =>
  send(backendOf(id, variant), { type: 'request', call, answer, app })

function openScreen(context: DeviceContext, { id: call, operation }: OpenScreen): Result {
  const pending = { answer: 1, app: String(operation.app ?? newestApp(context)) }
  return {
    update: { open: context.open.set(call, pending) },
    effects: [sendRequest(context, call, pending), startTimer(context.settings.patience, 'patience', call)],
  }
}

const BLANK_SCREEN = { last: 'empty', price: null } as const

function handleReply(context: DeviceContext, { message }: Received<ScreenReply>): Result {
  const { settings, variant, open, done } = context
  const { call, answer } = message
  const pending = open.get(call)
  // Ignore duplicates, and replies that arrive after the timeout.
  if (pending?.answer !== answer) return {}
  if (message.type === 'error')
    return finishCall(context, call, [cancelTimer('patience', call), complete(call, 'fail')], BLANK_SCREEN)
  if (answer < requestsPerScreen(settings, variant)) {
    const next = { ...pending, answer: answer + 1 }
    return { update: { open: open.set(call, next) }, effects: [sendRequest(context, call, next)] }
  }
  const { price } = message
  const effects = [cancelTimer('patience', call), complete(call, 'ok', price)]
  return finishCall(context, call, effects, { done: done + 1, last: 'filled', price })
}

export const deviceMachine = reducerMachine<
  DeviceContext,
  OpenScreen | Received<ScreenReply> | DeviceTimer,
  BffSettings
>({
  id: 'device',
  start: ({ id, settings, variant }) => ({
    id: id as Device,
    settings,
    variant,
    open: SortedMap.EMPTY,
    done: 0,
    last: null,
    price: null,
  }),
  on: {
    invoke: openScreen,
    response: handleReply,
    error: handleReply,
    patience: (context, { about: call }) => finishCall(context, call, [complete(call, 'unknown')], BLANK_SCREEN),
  },
  states: {
    idle: { guard: 'nothingAsked', when: (context) => context.open.size === 0 && context.last === null },
    waiting: { guard: 'somethingOpen', when: (context) => context.open.size > 0 },
    filled: { guard: 'lastIsFilled', when: (context) => context.open.size === 0 && context.last === 'filled' },
    empty: { guard: 'lastIsEmpty', when: (context) => context.open.size === 0 && context.last === 'empty' },
  },
})
