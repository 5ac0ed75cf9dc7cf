// A pipeline of identical rounds, in each of which a node exchanges its state with a majority. Requests go through two
// rounds in batches. A round has a random name, and concurrent writes are ordered by a random fraction.
interface State {
  stamp: number
  value: number | null
}

interface Exchange {
  from: string
  round: number
  state: State
}

interface Replica {
  round: number | null
  silent: string[]
  arrived: { value?: number }[]
  learning: { value?: number }[]
  spreading: [request: object, result: State['value']][]
  readonly others: string[]
  readonly disk: Partial<State>
  random(): number
  after(ms: number, name: string): void
  save(records: State): void
  send(to: string | string[], type: string, fields: object): void
  reply(request: object, value: State['value']): void
}

const stateOf = (node: Replica): State => ({ stamp: 0, value: null, ...node.disk })

function merge(node: Replica, state: State) {
  if (state.stamp > stateOf(node).stamp) node.save(state)
}

function push(node: Replica) {
  if (!node.round) return
  node.send(node.silent, 'Push', { round: node.round, state: stateOf(node) })
  node.after(300, 'push')
}

function advance(node: Replica) {
  if (node.round && node.silent.length > node.others.length / 2) return
  for (const [request, result] of node.spreading) node.reply(request, result)
  for (const { value } of node.learning)
    if (value !== undefined) node.save({ stamp: stateOf(node).stamp + node.random(), value })
  node.spreading = node.learning.map((request) => [request, stateOf(node).value])
  node.learning = node.arrived.splice(0)
  node.round = [...node.learning, ...node.spreading].length ? node.random() : null
  node.silent = node.others
  push(node)
  if (node.round) advance(node)
}

function enqueue(node: Replica, request: object) {
  node.arrived = [...node.arrived, request]
  advance(node)
}

export default {
  memory: { round: null, arrived: [], learning: [], spreading: [] },
  on: {
    read: enqueue,
    write: enqueue,
    push,
    Push(node: Replica, { from, round, state }: Exchange) {
      merge(node, state)
      node.send(from, 'Merged', { round, state: stateOf(node) })
    },
    Merged(node: Replica, { from, round, state }: Exchange) {
      if (round !== node.round) return
      merge(node, state)
      node.silent = node.silent.filter((other) => other !== from)
      advance(node)
    },
  },
}
