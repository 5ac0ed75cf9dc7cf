import type { Json } from '../../sim/json.ts'
import { eventsOfType } from '../../sim/testing.ts'
import type { TraceEvent } from '../../sim/trace.ts'

/** The last value that each proposer returned. */
export function returnedValues(trace: readonly TraceEvent[]): Record<string, Json> {
  const successes = eventsOfType(trace, 'operation.completed').filter(({ outcome }) => outcome === 'ok')
  return Object.fromEntries(successes.map(({ client, value }) => [client, value]))
}
