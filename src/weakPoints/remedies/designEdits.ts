// Small changes to a design, from which remedies are made. Each returns a new design.
import type { CallStep, Component, Connection, Design } from '../../designer/design.ts'
import { isCaller, mapRoutes, mapSteps, type SingleStep } from '../../designer/editing/changes.ts'

/** Changes the connections that lead to `to`, or all of them. A queue's connection to a worker has no policies. */
export function editConnections(
  design: Design,
  to: string | null,
  changesFor: (connection: Connection, caller: Component) => Partial<Connection>,
): Design {
  const edit = (connection: Connection): Connection => {
    const caller = design.components.find(({ id }) => id === connection.from) as Component
    if (caller.kind === 'queue' || (to !== null && connection.to !== to)) return connection
    return { ...connection, ...changesFor(connection, caller) }
  }
  return { ...design, connections: design.connections.map(edit) }
}

/** Changes the calls that read through a cache. */
export function editCachedCalls(design: Design, changesFor: (call: CallStep) => Partial<CallStep>): Design {
  const edit = (step: SingleStep) => ('call' in step && step.cache ? { ...step, ...changesFor(step) } : step)
  const components = design.components.map((one) =>
    isCaller(one) ? mapRoutes(one, (steps) => mapSteps(steps, edit)) : one,
  )
  return { ...design, components }
}
