// What the nodes put in the trace. Senders and readers share these types.
import { typedEffects } from '../../../pattern-parts/node/effects.ts'
import type { TimerName } from '../../../pattern-parts/node/timers.ts'
import type { ClientTimer } from '../../../pattern-parts/roles/client.ts'
import type { Call } from '../../../pattern-parts/roles/messages.ts'
import type { Json } from '../../../sim/json.ts'
import type { Signal } from '../../../sim/node.ts'
import type { TraceTypes } from '../../../sim/trace.ts'
import type { Product } from './product.ts'

/** A user can type any key and value. */
type Arguments = { readonly key: Json; readonly value: Json }

export type WriteRequest = Call<'put' | 'like' | 'unlike' | 'tag' | 'untag', Arguments>
export type Request = WriteRequest | Call<'get', Arguments>
type Reply = Call<'saved' | 'undecided'> | Call<'value', { readonly value: Json }>
/** `change` carries one update, and `all` the whole product. */
export type Replication = { readonly type: 'change' | 'all'; readonly product: Product }
export type SiteMessage = Request | Reply | Replication

export type AntiEntropyTimer = Signal<'compare'>

export type ProductOperation = { readonly type: Request['type'] | 'delete' } & Partial<Arguments>

export interface MultiLeaderTrace extends TraceTypes {
  readonly message: SiteMessage
  readonly timer: TimerName<AntiEntropyTimer | ClientTimer>
  readonly operation: ProductOperation
}

export const { send, startTimer } = typedEffects<SiteMessage, AntiEntropyTimer>()

export const isReplication = (message: SiteMessage): message is Replication =>
  message.type === 'change' || message.type === 'all'
