// The node that gets a value from its client sends it to each of the others, until that one acknowledges it.
interface Node {
  /** By value, the nodes that have not acknowledged it. */
  waiting: Map<number, string[]>
  readonly others: string[]
  /** One record per value. */
  readonly disk: Record<string, number>
  save(key: string, value: number): void
  send(to: string | string[], type: string, fields: object): void
  reply(request: object, value?: number[]): void
  after(ms: number, name: string, about: number): void
}

type Carrier = { from: string; value: number }

function transmit(node: Node, value: number) {
  const peers = node.waiting.get(value) ?? []
  if (peers.length === 0) return
  node.send(peers, 'Value', { value })
  node.after(600, 'retry', value)
}

function spread(node: Node, value: number) {
  node.waiting.set(value, node.others)
  transmit(node, value)
}

export default {
  memory: { waiting: new Map() },
  start(node: Node) {
    for (const value of Object.values(node.disk)) spread(node, value)
  },
  on: {
    broadcast(node: Node, request: Carrier) {
      node.save(`value${request.value}`, request.value)
      spread(node, request.value)
      node.reply(request)
    },
    read: (node: Node, request: object) => node.reply(request, Object.values(node.disk)),
    retry: (node: Node, { about }: { about: number }) => transmit(node, about),
    Value(node: Node, { from, value }: Carrier) {
      node.save(`value${value}`, value)
      node.send(from, 'Ack', { value })
    },
    Ack(node: Node, { from, value }: Carrier) {
      node.waiting.set(value, node.waiting.get(value)?.filter((peer) => peer !== from) ?? [])
    },
  },
}
