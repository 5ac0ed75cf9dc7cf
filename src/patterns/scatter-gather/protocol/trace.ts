// What the nodes put in the trace. All three roles are shared.
import type { TimerName } from '../../../pattern-parts/node/timers.ts'
import type { ClientTimer } from '../../../pattern-parts/roles/client.ts'
import type { GathererTimer, GatherTrace } from '../../../pattern-parts/roles/gatherTrace.ts'
import type { ServerTimer } from '../../../pattern-parts/roles/server.ts'

export interface ScatterGatherTrace extends GatherTrace {
  readonly timer: TimerName<GathererTimer | ClientTimer | ServerTimer>
  readonly operation: { readonly type: 'request' }
}
