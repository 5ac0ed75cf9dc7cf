// Consensus with Raft's elections, in which the leader replicates its whole state instead of a log. The state has the
// result of every request, so that a request that is forwarded twice is applied once.
const HEARTBEAT_MS = 100

const termOf = (node) => node.disk.term ?? 0
const dataOf = (node) => node.disk.data ?? { term: 0, index: 0, value: null, results: {} }
const compare = (a, b) => a.term - b.term || a.index - b.index
const isMajority = (node, others) => 2 * (others + 1) > node.others.length + 1
const awaitLeader = (node) => node.after(300 + 300 * node.random(), 'campaign')

function isCurrent(node, term) {
  if (term > termOf(node)) {
    node.save({ term, vote: null })
    Object.assign(node, { leader: null, votes: null })
  }
  return term === termOf(node)
}

function leadIfElected(node) {
  if (!isMajority(node, node.votes.size)) return
  Object.assign(node, { leader: node.id, votes: null, matched: {} })
  node.save('data', { ...dataOf(node), term: termOf(node) })
  replicate(node)
}

function replicate(node) {
  if (node.leader !== node.id) return
  node.send(node.others, 'Replicate', { data: dataOf(node) })
  node.after(HEARTBEAT_MS, 'replicate')
  commit(node)
}

function commit(node) {
  for (const [call, from] of node.owed) {
    const [index, value] = dataOf(node).results[call] ?? []
    if (!isMajority(node, Object.values(node.matched).filter((match) => match >= index).length)) continue
    node.owed.delete(call)
    if (from === node.id) finish(node, { call, value })
    else node.send(from, 'Result', { call, value })
  }
}

function apply(node, { from, request }) {
  if (node.leader !== node.id) return
  const { term, index, results, value: before } = dataOf(node)
  node.owed.set(request.id, from)
  if (results[request.id]) return
  const value = request.value ?? before
  node.save('data', { term, index: index + 1, value, results: { ...results, [request.id]: [index + 1, value] } })
  replicate(node)
}

function finish(node, { call, value }) {
  if (node.open[call]) node.reply(node.open[call], value)
  delete node.open[call]
}

function submit(node, request) {
  node.open[request.id] = request
  node.after(200, 'retry', request.id)
  if (node.leader === node.id) apply(node, { from: node.id, request })
  else if (node.leader) node.send(node.leader, 'Forward', { request })
}

export default {
  memory: { leader: null, votes: null, matched: {}, owed: new Map(), open: {} },
  start: awaitLeader,
  on: {
    read: submit,
    write: submit,
    retry: (node, { about }) => node.open[about] && submit(node, node.open[about]),
    replicate,
    Forward: apply,
    Result: finish,
    campaign(node) {
      awaitLeader(node)
      if (node.leader === node.id) return
      node.save({ term: termOf(node) + 1, vote: node.id })
      Object.assign(node, { leader: null, votes: new Set() })
      const { term, index } = dataOf(node)
      node.send(node.others, 'RequestVote', { term: termOf(node), last: { term, index } })
      leadIfElected(node)
    },
    RequestVote(node, { from, term, last }) {
      if (!isCurrent(node, term) || node.disk.vote || compare(last, dataOf(node)) < 0) return
      node.save('vote', from)
      node.send(from, 'Vote', { term })
      awaitLeader(node)
    },
    Vote(node, { from, term }) {
      if (!isCurrent(node, term) || !node.votes) return
      node.votes.add(from)
      leadIfElected(node)
    },
    Replicate(node, { from, data }) {
      if (!isCurrent(node, data.term)) return
      Object.assign(node, { leader: from, votes: null })
      awaitLeader(node)
      if (compare(data, dataOf(node)) > 0) node.save('data', data)
      node.send(from, 'Replicated', { term: data.term, index: data.index })
    },
    Replicated(node, { from, term, index }) {
      if (!isCurrent(node, term) || node.leader !== node.id) return
      node.matched[from] = Math.max(index, node.matched[from] ?? 0)
      commit(node)
    },
  },
}
