// Tells faults apart from the other interventions. Only faults are drawn in red or counted as faults.
import type { Intervention, InterventionKind } from './intervention.ts'

/** A `repair` ends a fault, a `request` is a client's operation (`ask`), and an `action` is an operator's (`do`). */
export type InterventionCategory = 'fault' | 'repair' | 'request' | 'action'

const NON_FAULTS: Partial<Record<InterventionKind, InterventionCategory>> = {
  heal: 'repair',
  restart: 'repair',
  ask: 'request',
  do: 'action',
}

export function categoryOf({ kind }: Pick<Intervention, 'kind'>): InterventionCategory {
  return NON_FAULTS[kind] ?? 'fault'
}

export function isFault(intervention: Pick<Intervention, 'kind'>): boolean {
  return categoryOf(intervention) === 'fault'
}

/** The faults that take a node down until it restarts. */
const CRASHING: readonly InterventionKind[] = ['crash', 'kill']
/** Those that keep a node from being reached at all. */
export const BLOCKING: readonly InterventionKind[] = [...CRASHING, 'pause', 'partition', 'cut']

export function isCrash(line: Intervention): line is Intervention & { readonly kind: 'crash' | 'kill' } {
  return CRASHING.includes(line.kind)
}

/** True for the normal use of a system, as opposed to faults and their repairs. */
export function isRequestOrAction(category: InterventionCategory): boolean {
  return category === 'request' || category === 'action'
}
