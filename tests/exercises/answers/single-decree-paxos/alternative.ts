// No rejections, and one timer for a whole attempt. Accept goes only to the acceptors that promised, which keep nothing
// in memory. Requests wait together for the result, and acceptances count even after their ballot has timed out.
type Report = { acceptedBallot: number; acceptedValue: string | null }
type Received = { from: string; ballot: number }
type Proposal = Received & { value: string }

interface Node {
  waiting: number[]
  wanted: string
  reports: Record<string, Report> | null
  votes: Record<number, Record<string, string>>
  readonly others: string[]
  readonly settings: { number: number; proposers: number; acceptors: number; timeout: number }
  readonly disk: { last?: number; state?: Report & { promised: number } }
  send(to: string | string[], type: string, fields: object): void
  save(key: string | object, value?: object): void
  after(ms: number, name: string): void
  cancel(name: string): void
  complete(id: number, outcome: string, value: string): void
  random(): number
}

const stored = (node: Node) => node.disk.state ?? { promised: 0, acceptedBallot: 0, acceptedValue: null }

const isQuorum = (node: Node, responses: object) =>
  Object.keys(responses).length === Math.floor(node.settings.acceptors / 2) + 1

function attempt(node: Node) {
  const { number, proposers, timeout } = node.settings
  const ballot: number = node.disk.last ? node.disk.last + proposers : number
  node.save({ last: ballot })
  node.reports = {}
  for (const acceptor of node.others.toReversed()) node.send(acceptor, 'Prepare', { ballot })
  node.after(timeout + timeout * node.random(), 'attempt')
}

const proposer = {
  attempt,
  invoke(node: Node, { id, value }: { id: number; value: string }) {
    node.waiting = [...node.waiting, id]
    node.wanted = value
    attempt(node)
  },
  Promise(node: Node, { from, ballot, ...report }: Received & Report) {
    if (!node.reports || ballot !== node.disk.last) return
    node.reports[from] = report
    if (!isQuorum(node, node.reports)) return
    const [latest] = Object.values(node.reports).sort((a, b) => b.acceptedBallot - a.acceptedBallot)
    node.send(Object.keys(node.reports), 'Accept', { ballot, value: latest?.acceptedValue ?? node.wanted })
    node.reports = null
  },
  Accepted(node: Node, { from, ballot, value }: Proposal) {
    node.votes[ballot] = { ...node.votes[ballot], [from]: value }
    if (!isQuorum(node, node.votes[ballot])) return
    for (const id of node.waiting) node.complete(id, 'ok', value)
    node.waiting = []
    node.cancel('attempt')
  },
}

const acceptor = {
  Prepare(node: Node, { from, ballot }: Received) {
    const { promised, ...report } = stored(node)
    if (ballot <= promised) return
    node.save('state', { ...report, promised: ballot })
    node.send(from, 'Promise', { ballot, ...report })
  },
  Accept(node: Node, { from, ballot, value }: Proposal) {
    if (ballot !== stored(node).promised) return
    node.save('state', { promised: ballot, acceptedBallot: ballot, acceptedValue: value })
    node.send(['learner', from], 'Accepted', { ballot, value })
  },
}

export default { memory: { state: 'idle', waiting: [], votes: {} }, on: { ...proposer, ...acceptor } }
