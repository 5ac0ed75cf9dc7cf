// The nodes of the ticket shop, which grows from one variant to the next.
import { ids } from '../../../pattern-parts/topologies.ts'
import { type PrimerSettings, WITH_DATABASE } from '../parameters.ts'

export const CLIENT = 'client'
export const BALANCER = 'balancer'
export const DATABASE = 'db'
export const REPLICA = 'replica'

/** The tickets are numbered from 1, and sold in that order. */
export const TICKETS = 5

export const hasBalancer = (variant: string): boolean => variant !== 'single'
export const hasDatabase = (variant: string): boolean => WITH_DATABASE.includes(variant)
export const hasReplica = (variant: string): boolean => variant === 'replicated'

export function serversOf({ servers }: PrimerSettings, variant: string): string[] {
  return ids('s', hasBalancer(variant) ? servers : 1)
}
