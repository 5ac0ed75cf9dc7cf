// The pricing rule, and the service that holds it for all the backends. Without the service, each backend uses a copy.
// Simplified: the service handles any number of requests concurrently.

import { workMs } from '../../../pattern-parts/algorithms/serviceTime.ts'
import { diskRecords } from '../../../pattern-parts/node/diskRecords.ts'
import { SYNC } from '../../../pattern-parts/node/effects.ts'
import { type HandlerResult, reducerMachine } from '../../../pattern-parts/node/reducerMachine.ts'
import { shownFields } from '../../../pattern-parts/node/shownFields.ts'
import type { NodeInput } from '../../../sim/model.ts'
import type { Received, Signal } from '../../../sim/node.ts'
import type { BffSettings } from '../parameters.ts'
import type { PriceRequest } from './messages.ts'
import { type LookupDone, send, work } from './trace.ts'

/** The rule stands for deployed code, so it is stored on disk and survives a crash. */
export interface PricingRule {
  /** In euros. */
  readonly price: number
}

export const FIRST_PRICE = 10

export const priceRecords = diskRecords<number>()

/** Corruption can turn a price of €1 into 0, which counts as no price. */
export const loadPricingRule = (disk: NodeInput['disk']): PricingRule => ({
  price: priceRecords.read('price', disk.price) || FIRST_PRICE,
})

/** Lowers the price by one euro. */
export function changePrice({ price }: PricingRule): HandlerResult<PricingRule> {
  const next = Math.max(1, price - 1)
  return { update: { price: next }, effects: [priceRecords.write('price', next), SYNC] }
}

interface PricesContext extends PricingRule {
  readonly settings: BffSettings
  /** The number of requests in progress. */
  readonly working: number
}

export const pricesFields = shownFields(({ price }: PricesContext) => ({ price }))

export const pricesMachine = reducerMachine<
  PricesContext,
  Received<PriceRequest> | LookupDone | Signal<'changePrice'>,
  BffSettings
>({
  id: 'prices',
  start: ({ disk, settings }) => ({ settings, working: 0, ...loadPricingRule(disk) }),
  on: {
    price: ({ settings, working }, { message, from, fail, random }) => ({
      update: { working: working + 1 },
      effects: [
        work(workMs(settings.serviceTime, random, settings), 'found', { to: from, call: message.call, fails: fail }),
      ],
    }),
    found: ({ working, price }, { to, call, fails }) => ({
      update: { working: working - 1 },
      effects: [send(to, fails ? { type: 'unpriced', call } : { type: 'priced', call, price })],
    }),
    changePrice,
  },
  states: {
    idle: { guard: 'nothingToDo', when: ({ working }) => working === 0 },
    working: { guard: 'somethingToDo', when: ({ working }) => working > 0 },
  },
})
