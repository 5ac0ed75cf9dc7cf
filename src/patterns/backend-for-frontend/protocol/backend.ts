// A backend. The general-purpose one returns every field, whereas a BFF returns only the fields that its device
// displays. Sam Newman, "Pattern: Backends For Frontends", 2015.
// Simplified: it has all the product data except the price, and it handles any number of requests concurrently.

import { workMs } from '../../../pattern-parts/algorithms/serviceTime.ts'
import { idleOrBusyStates, type OpenCalls, requestIdBase } from '../../../pattern-parts/node/openCalls.ts'
import { type HandlerResult, reducerMachine } from '../../../pattern-parts/node/reducerMachine.ts'
import { shownFields } from '../../../pattern-parts/node/shownFields.ts'
import type { Received, Signal } from '../../../sim/node.ts'
import { SortedMap } from '../../../sim/sortedMap.ts'
import type { BffSettings } from '../parameters.ts'
import type { PriceReply, ScreenReply, ScreenRequest } from './messages.ts'
import { changePrice, loadPricingRule, type PricingRule } from './prices.ts'
import { bytesOf, fieldRange, requestsPerScreen, shownBy } from './screens.ts'
import { type BackendTimer, cancelTimer, send, startTimer, work } from './trace.ts'

interface Job {
  readonly request: ScreenRequest
  readonly device: string
  /** True if an intervention requires an error response. */
  readonly fails: boolean
}

interface BackendContext extends OpenCalls<Job>, PricingRule {
  readonly settings: BffSettings
  readonly variant: string
  readonly lastJobId: number
  /** The response formats served so far. A BFF has one for each build of its app. */
  readonly formats: readonly string[]
}

export const backendFields = shownFields(({ formats, price, settings }: BackendContext) => ({
  shapes: formats.length,
  ...(!settings.oneRule && { price }),
}))

type Result = HandlerResult<BackendContext>

/** The price is in the last response of a screen. */
const includesPrice = ({ settings, variant }: BackendContext, { request }: Job) =>
  request.answer === requestsPerScreen(settings, variant)

function handleRequest(context: BackendContext, { message, from, fail, random }: Received<ScreenRequest>): Result {
  const { settings, variant, open, formats } = context
  const jobId = context.lastJobId + 1
  const format = variant === 'generic' ? '' : message.app
  return {
    update: {
      lastJobId: jobId,
      open: open.set(jobId, { request: message, device: from, fails: fail }),
      ...(!formats.includes(format) && { formats: [...formats, format] }),
    },
    effects: [work(workMs(settings.serviceTime, random, settings), 'ready', { about: jobId })],
  }
}

function fetchPriceOrRespond(context: BackendContext, { about: jobId }: BackendTimer): Result {
  const { settings, open, price } = context
  const job = open.get(jobId)
  if (!job || job.fails || !includesPrice(context, job) || !settings.oneRule) return respond(context, jobId, price)
  return {
    effects: [send('prices', { type: 'price', call: jobId }), startTimer(settings.priceTimeout, 'priceTimeout', jobId)],
  }
}

/** `price` is null if the pricing service failed or timed out. */
function respond(context: BackendContext, jobId: number, price: number | null): Result {
  const { open, settings, variant } = context
  const job = open.get(jobId)
  if (!job) return {}
  const { call, answer } = job.request
  const [from, to] = fieldRange(answer, requestsPerScreen(settings, variant))
  const fields = variant === 'generic' ? to - from : shownBy(job.device).length
  const lacksPrice = includesPrice(context, job) && price === null
  const payload = { fields, bytes: bytesOf(settings.rows, fields), price: includesPrice(context, job) ? price : null }
  const reply: ScreenReply =
    job.fails || (lacksPrice && !settings.mayMiss)
      ? { type: 'error', call, answer, ...(lacksPrice && { missing: 'price' }) }
      : { type: 'response', call, answer, ...payload }
  return {
    update: { open: open.delete(jobId) },
    effects: [cancelTimer('priceTimeout', jobId), send(job.device, reply)],
  }
}

export const backendMachine = reducerMachine<
  BackendContext,
  Received<ScreenRequest | PriceReply> | BackendTimer | Signal<'changePrice'>,
  BffSettings
>({
  id: 'backend',
  start: ({ disk, settings, variant, boot }) => ({
    settings,
    variant,
    open: SortedMap.EMPTY,
    lastJobId: requestIdBase(boot),
    formats: [],
    ...loadPricingRule(disk),
  }),
  on: {
    request: handleRequest,
    ready: fetchPriceOrRespond,
    priced: (context, { message }) => respond(context, message.call, message.price),
    unpriced: (context, { message }) => respond(context, message.call, null),
    priceTimeout: (context, { about: jobId }) => respond(context, jobId, null),
    changePrice,
  },
  ...idleOrBusyStates('working'),
})
