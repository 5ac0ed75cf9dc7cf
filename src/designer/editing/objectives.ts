import type { Component, Design, Objective } from '../design.ts'
import { OBJECTIVES_MAX } from '../document/limits.ts'
import * as schema from '../document/schema.ts'
import { routesOf, targetsOf } from '../document/wiring.ts'

/** Shorter than the faults of the weak-points table, which a dead worker would otherwise sit out. */
const BACKLOG_LIMIT_MS = 6000

/** Returns one objective of each kind that the design can still be given. */
export function newObjectives(design: Design): Objective[] {
  if (design.objectives.length >= OBJECTIVES_MAX) return []
  const present = design.objectives.map((objective) => JSON.stringify(objective))
  // The format refuses two identical objectives, so a second one starts with a longer limit.
  const distinct = (objective: Objective): Objective[] => {
    if (!present.includes(JSON.stringify(objective))) return [objective]
    return 'withinMs' in objective ? distinct({ ...objective, withinMs: objective.withinMs + 1000 }) : []
  }
  return schema.objective.options
    .map(({ shape }) => schema.objective.parse({ kind: shape.kind.value }))
    .filter((objective) => hasSubject(design, objective))
    .flatMap(distinct)
}

/** Adds a `backlog` objective when a queue gets its first worker, because no request fails when a worker dies. */
export function watchNewBacklog(design: Design, before: Design): Design {
  const { components, objectives } = design
  const isWatched = (id: string) =>
    objectives.some((objective) => objective.kind === 'backlog' && id === (objective.queue ?? id))
  const hasFirstWorker = (id: string) => targetsOf(before, id).length === 0 && targetsOf(design, id).length > 0
  const queues = components.filter(({ kind }) => kind === 'queue')
  const queue = queues.find(({ id }) => hasFirstWorker(id) && !isWatched(id))
  if (!queue || objectives.length >= OBJECTIVES_MAX) return design
  const backlog = schema.objective.parse({
    kind: 'backlog',
    withinMs: BACKLOG_LIMIT_MS,
    ...(queues.length > 1 && { queue: queue.id }),
  })
  return { ...design, objectives: [...objectives, backlog] }
}

/** True if the design has the client, route, queue or store that the objective is about. */
export function hasSubject({ components }: Design, objective: Objective): boolean {
  const matching = (kind: Component['kind'], id?: string) =>
    components.filter((component) => component.kind === kind && component.id === (id ?? component.id))
  if (objective.kind === 'no-duplicate-write' && matching('third-party').length > 0) return true
  if (objective.kind === 'no-lost-message') return matching('queue').length > 0
  if (objective.kind === 'backlog') return matching('queue', objective.queue).length > 0
  if (objective.kind !== 'success' && objective.kind !== 'recovery') return matching('database').length > 0
  const { client, route } = objective
  return matching('client', client).some((sender) => route === undefined || routesOf(sender).includes(route))
}
