export const CLIENTS: readonly string[] = ['client', 'bot']

export const SERVICES: readonly string[] = ['users', 'products', 'orders']

/** Returns the ids of a gateway's or a service's instances: `orders`, `orders2` and so on. */
export function instanceIds(id: string, count: number): string[] {
  return Array.from({ length: count }, (_, index) => (index === 0 ? id : `${id}${index + 1}`))
}

/** Removes the instance number: `orders2` becomes `orders`. */
export const baseId = (node: string) => node.replace(/\d+$/, '')

export const isGateway = (node: string) => baseId(node) === 'gateway'
