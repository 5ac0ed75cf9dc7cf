// What the story and the lesson's figures measure.
import type { RunInstant } from '../../../../pattern-api/walkthrough.ts'
import { callerFields } from '../../protocol/caller.ts'
import { registryFields } from '../../protocol/registry.ts'
import type { RegistryTrace } from '../../protocol/trace.ts'

export const listed = ({ nodes }: RunInstant) => registryFields.of(nodes.registry).listed ?? []

export const cached = ({ nodes }: RunInstant) => callerFields.of(nodes.client).knows ?? []

/** Includes the requests that timed out. */
export const failedRequests = ({ metrics }: RunInstant) => Number(metrics.failed) + Number(metrics.unknown)

/** When the client sent each of its requests to an instance (µs). */
export function requestTimes({ trace }: RunInstant<RegistryTrace>, instance: string): number[] {
  return [...trace].flatMap((event) =>
    event.type === 'message.sent' && event.to === instance && event.message.type === 'request' ? event.t : [],
  )
}
