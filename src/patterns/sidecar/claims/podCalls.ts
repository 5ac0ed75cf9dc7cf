// Decides which calls must succeed, from the pod's lifecycle. Starting the pod earns no grace period, and a pod that was
// told to stop only has to finish the calls that it has begun.

import type { OperationScope } from '../../../pattern-parts/claims/operationsSucceed.ts'
import { SortedMap } from '../../../sim/sortedMap.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import type { SidecarTrace } from '../protocol/trace.ts'

interface PodState {
  /** When each container last restarted, in µs. */
  readonly restarted: { readonly app?: number; readonly sidecar?: number }
  readonly isStopping: boolean
  /** The covered calls in progress, by operation id. The value is true once the app has sent the call to its sidecar. */
  readonly calls: SortedMap<boolean>
}

export const podCalls: OperationScope<PodState> = {
  start: { restarted: {}, isStopping: false, calls: SortedMap.EMPTY },
  next: (pod, event: TraceEvent<SidecarTrace>) => {
    const { calls } = pod
    switch (event.type) {
      case 'operation.invoked':
        // A call that bypasses the app does not go through its sidecar.
        return event.operation.type !== 'request' || pod.isStopping
          ? pod
          : { ...pod, calls: calls.set(event.id, false) }
      case 'message.sent': {
        const { from, message } = event
        const isBegun = from === 'app' && message.type === 'request' && calls.has(message.call)
        return isBegun ? { ...pod, calls: calls.set(message.call, true) } : pod
      }
      case 'operation.completed':
        return { ...pod, calls: calls.delete(event.id) }
      case 'intervention': {
        if (!/^do app (stop|finish) /.test(event.text)) return pod
        const begun = [...calls].reduce((rest, [call, isBegun]) => (isBegun ? rest : rest.delete(call)), calls)
        return { ...pod, isStopping: true, calls: begun }
      }
      case 'node.restarted': {
        const isStopping = pod.isStopping && event.node !== 'app'
        return { ...pod, isStopping, restarted: { ...pod.restarted, [event.node]: event.t } }
      }
      default:
        return pod
    }
  },
  covers: ({ calls }, id) => calls.has(id),
  waivesGrace: ({ restarted }, faultFreeAt) => restarted.app === faultFreeAt && restarted.sidecar === faultFreeAt,
}
