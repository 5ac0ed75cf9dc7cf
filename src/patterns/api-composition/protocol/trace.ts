// What the nodes put in the trace. Senders and readers share these types.
import { typedEffects } from '../../../pattern-parts/node/effects.ts'
import type { TimerName } from '../../../pattern-parts/node/timers.ts'
import type { ClientTimer } from '../../../pattern-parts/roles/client.ts'
import type { Gathered, GathererTimer, GatherMessage } from '../../../pattern-parts/roles/gatherTrace.ts'
import type { ServerTimer } from '../../../pattern-parts/roles/server.ts'
import type { TraceTypes } from '../../../sim/trace.ts'

/** The customer's name from a service that has it, or a shop's price in euros. */
export type PartData = { readonly name?: string; readonly price?: number }

/** `names` lists the distinct customer names on the page. There are two if the services disagree. */
export type Page = { readonly names: readonly string[] }
export type Offer = { readonly shop: string; readonly price: number }

/** The composer returns a page, and the aggregator an offer. */
export type Combined = Partial<Page & Offer>

export type Renamed = { readonly type: 'renamed'; readonly name: string }

export interface CompositionTrace extends TraceTypes {
  readonly message: GatherMessage<PartData, Combined> | Renamed
  readonly timer: TimerName<GathererTimer | ClientTimer | ServerTimer>
  readonly operation: { readonly type: 'request' }
  readonly result: Gathered<Combined> | null
}

export const { send } = typedEffects<Renamed, never>()
