// An operation-based counter: each node numbers its additions, and the others apply them once each, in order.
interface Node {
  /** How many of this node's additions each peer has acknowledged. */
  acknowledged: Record<string, number>
  readonly id: string
  readonly others: string[]
  /** By node, the amounts that its client added. */
  readonly disk: Record<string, number[]>
  save(key: string, value: number[]): void
  send(to: string, type: string, fields: object): void
  reply(request: object, value?: number): void
  after(ms: number, name: string): void
}

const logOf = (node: Node, id: string) => node.disk[id] ?? []

function replicate(node: Node) {
  for (const peer of node.others) {
    const offset = node.acknowledged[peer] ?? 0
    const amounts = logOf(node, node.id).slice(offset)
    if (amounts.length === 0) continue
    node.send(peer, 'Append', { offset, amounts })
    node.after(600, 'retry')
  }
}

export default {
  memory: { acknowledged: {} },
  start: replicate,
  on: {
    retry: replicate,
    add(node: Node, request: { amount: number }) {
      node.save(node.id, [...logOf(node, node.id), request.amount])
      replicate(node)
      node.reply(request)
    },
    read(node: Node, request: object) {
      let total = 0
      for (const amount of Object.values(node.disk).flat()) total += amount
      node.reply(request, total)
    },
    Append(node: Node, { from, offset, amounts }: { from: string; offset: number; amounts: number[] }) {
      const known = logOf(node, from)
      const log = [...known, ...amounts.slice(known.length - offset)]
      node.save(from, log)
      node.send(from, 'Ack', { length: log.length })
    },
    Ack(node: Node, { from, length }: { from: string; length: number }) {
      node.acknowledged[from] = length
    },
  },
}
