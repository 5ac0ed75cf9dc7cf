// Lists what the components of a design say about each other. It works on a design before and after its completion.
import type { CallStep, Client, Component, Connection, Design, PublishStep, Step } from '../design.ts'
import type { Path } from './problem.ts'
import type { ParsedComponent, ParsedDesign } from './schema.ts'

type DeepReadonly<T> = { readonly [Key in keyof T]: DeepReadonly<T[Key]> }
export type AnyDesign = DeepReadonly<ParsedDesign>
export type AnyComponent = DeepReadonly<ParsedComponent>

/** A call or a publication. `path` starts at its component, and `chance` (0 to 1) includes that of a parallel step. */
export interface PlacedStep {
  readonly step: CallStep | PublishStep
  readonly path: Path
  readonly chance: number
  /** True if the step or its parallel step is optional. Likewise for `isEssential`. */
  readonly isOptional: boolean
  readonly isEssential: boolean
}

/** A component's mention of another, in a step or in a gateway's route. `path` starts at the document. */
export interface Reference {
  readonly from: string
  readonly to: string
  readonly use: 'call' | 'cache' | 'publish' | 'forward'
  readonly path: Path
}

export function flattenSteps(steps: readonly Step[], base: Path = [], group?: Step): PlacedStep[] {
  return steps.flatMap((step, index) => {
    const path = [...base, index]
    if ('parallel' in step) return flattenSteps(step.parallel, [...path, 'parallel'], step)
    const chance = (((group?.percent ?? 100) / 100) * step.percent) / 100
    const is = (option: 'optional' | 'essential') => Boolean(step[option] || group?.[option])
    return [{ step, path, chance, isOptional: is('optional'), isEssential: is('essential') }]
  })
}

export function stepsOf(component: AnyComponent): PlacedStep[] {
  if (component.kind === 'worker') return flattenSteps(component.steps, ['steps'])
  if (component.kind !== 'service') return []
  return Object.entries(component.routes).flatMap(([route, steps]) => flattenSteps(steps, ['routes', route]))
}

export function routesOf(component: AnyComponent): string[] {
  return 'routes' in component ? Object.keys(component.routes ?? {}) : []
}

export function referencesOf({ components }: AnyDesign): Reference[] {
  return components.flatMap((component, index) => {
    const reference = (use: Reference['use'], to: string, path: Path): Reference => ({
      from: component.id,
      to,
      use,
      path: ['components', index, ...path],
    })
    if (component.kind === 'gateway')
      return Object.entries(component.routes ?? {}).map(([route, to]) => reference('forward', to, ['routes', route]))
    return stepsOf(component).flatMap(({ step, path }) => {
      if ('publish' in step) return [reference('publish', step.publish, [...path, 'publish'])]
      const call = reference('call', step.call, [...path, 'call'])
      return step.cache === undefined ? [call] : [call, reference('cache', step.cache, [...path, 'cache'])]
    })
  })
}

/** Returns the components to which `id` has a listed connection. */
export function targetsOf({ connections }: AnyDesign, id: string): string[] {
  return connections.filter(({ from }) => from === id).map(({ to }) => to)
}

export function findComponent<C extends AnyComponent>(
  { components }: { readonly components: readonly C[] },
  id: string | undefined,
): C | undefined {
  return components.find((component) => component.id === id)
}

export function kindOf(design: Design, id: string): Component['kind'] {
  return (findComponent(design, id) as Component).kind
}

/** Returns the components that have a listed connection to `id`. */
export function sourcesOf({ connections }: AnyDesign, id: string): string[] {
  return connections.filter(({ to }) => to === id).map(({ from }) => from)
}

export function clientsOf({ components }: Design): Client[] {
  return components.filter((component) => component.kind === 'client')
}

/** Returns the name that users see. */
export function displayName(design: AnyDesign, id: string): string {
  return findComponent(design, id)?.name ?? id
}

export function connectionName(design: AnyDesign, { from, to }: Pick<Connection, 'from' | 'to'>): string {
  return `${displayName(design, from)} → ${displayName(design, to)}`
}
