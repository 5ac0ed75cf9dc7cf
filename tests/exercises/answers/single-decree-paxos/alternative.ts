// No rejections, and one timer for a whole attempt. Accept goes only to the acceptors that promised, which keep nothing
// in memory. Requests wait together for the result, and acceptances count even after their ballot has timed out.
type Report = { acceptedBallot: number; acceptedValue: string | null }

const stored = (node) => node.disk.state ?? { promised: 0, acceptedBallot: 0, acceptedValue: null }

const isQuorum = (node, responses: object) =>
  Object.keys(responses).length === Math.floor(node.settings.acceptors / 2) + 1

function attempt(node) {
  const { number, proposers, timeout } = node.settings
  const ballot: number = node.disk.last ? node.disk.last + proposers : number
  node.save({ last: ballot })
  node.reports = {}
  for (const acceptor of node.others.toReversed()) node.send(acceptor, 'Prepare', { ballot })
  node.after(timeout + timeout * node.random(), 'attempt')
}

const proposer = {
  attempt,
  invoke(node, { id, value }) {
    node.waiting = [...node.waiting, id]
    node.wanted = value
    attempt(node)
  },
  Promise(node, { from, ballot, ...report }) {
    if (!node.reports || ballot !== node.disk.last) return
    node.reports[from] = report
    if (!isQuorum(node, node.reports)) return
    const [latest] = Object.values<Report>(node.reports).sort((a, b) => b.acceptedBallot - a.acceptedBallot)
    node.send(Object.keys(node.reports), 'Accept', { ballot, value: latest.acceptedValue ?? node.wanted })
    node.reports = null
  },
  Accepted(node, { from, ballot, value }) {
    node.votes[ballot] = { ...node.votes[ballot], [from]: value }
    if (!isQuorum(node, node.votes[ballot])) return
    for (const id of node.waiting) node.complete(id, 'ok', value)
    node.waiting = []
    node.cancel('attempt')
  },
}

const acceptor = {
  Prepare(node, { from, ballot }) {
    const { promised, ...report } = stored(node)
    if (ballot <= promised) return
    node.save('state', { ...report, promised: ballot })
    node.send(from, 'Promise', { ballot, ...report })
  },
  Accept(node, { from, ballot, value }) {
    if (ballot !== stored(node).promised) return
    node.save('state', { promised: ballot, acceptedBallot: ballot, acceptedValue: value })
    node.send(['learner', from], 'Accepted', { ballot, value })
  },
}

export default { memory: { state: 'idle', waiting: [], votes: {} }, on: { ...proposer, ...acceptor } }
