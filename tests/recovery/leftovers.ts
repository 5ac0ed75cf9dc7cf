// Helpers for a pattern's `findLeftovers`.
import { isDeepStrictEqual } from 'node:util'
import type { NodeSnapshot } from '../../src/sim/replay/nodeSnapshot.ts'
import type { RunEnd } from './recovery.ts'

/** Returns the members that have one of these roles. An unknown role throws, since it would never have a leftover. */
export function nodesOf({ pattern, topology, nodes }: RunEnd, ...roles: string[]): NodeSnapshot[] {
  const { id: patternId } = pattern.card
  const unknown = roles.find((role) => !(role in pattern.roles))
  if (unknown) throw new Error(`tests/recovery/patterns/${patternId}.ts names the unknown role “${unknown}”.`)
  return topology.nodes
    .filter(({ role }) => roles.includes(role))
    .flatMap(({ id }) => nodes[id] ?? [])
    .filter(({ status }) => status !== 'away')
}

/** Reports the nodes' values, unless they are all equal. `read` is a shown field, or else a function of the node. */
export function findDisagreement(
  nodes: readonly NodeSnapshot[],
  read: string | ((node: NodeSnapshot) => unknown),
): string[] {
  const values = nodes.map((node) => (typeof read === 'string' ? fieldOf(node, read) : read(node)))
  if (values.every((value) => isDeepStrictEqual(value, values[0]))) return []
  return [
    `the nodes disagree: ${nodes.map(({ id }, index) => `${id} has ${JSON.stringify(values[index])}`).join(', ')}`,
  ]
}

/** Reports each of these shown fields that is not 0, null or an empty list. */
export function findBacklogs(nodes: readonly NodeSnapshot[], ...fields: string[]): string[] {
  return nodes.flatMap((node) =>
    fields.flatMap((field) => {
      const value = fieldOf(node, field)
      const isEmpty = value === 0 || value === null || (Array.isArray(value) && value.length === 0)
      return isEmpty ? [] : [`${node.id} still has ${field} ${JSON.stringify(value)}`]
    }),
  )
}

/** Reports each node that is in none of these states. */
export function findOtherStates(nodes: readonly NodeSnapshot[], ...states: string[]): string[] {
  return nodes.filter(({ state }) => !states.includes(state)).map(({ id, state }) => `${id} is still ${state}`)
}

/** Throws if the node does not show the field, so that a misspelt name cannot pass for an empty backlog. */
export function fieldOf({ id, context }: NodeSnapshot, field: string): unknown {
  if (!(field in context)) throw new Error(`${id} shows no field “${field}”.`)
  return context[field]
}
