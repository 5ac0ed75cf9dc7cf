const termAt = (node, index) => (index === 0 ? 0 : node.raftLog[index - 1]?.term)

function resetElectionTimer(node) {
  const { electionTimeoutMin: min, electionTimeoutMax: max } = node.settings
  node.after(min + node.random() * (max - min), 'electionTimeout')
}

function setVote(node, term, votedFor) {
  Object.assign(node, { term, votedFor })
  node.save({ currentTerm: term, votedFor })
}

function observeTerm(node, term) {
  if (term <= node.term) return
  setVote(node, term, null)
  if (node.state !== 'follower') resetElectionTimer(node)
  node.state = 'follower'
  node.leader = null
}

function callElection(node) {
  if (node.state === 'leader') return
  node.state = 'candidate'
  node.votes = [node.id]
  setVote(node, node.term + 1, node.id)
  resetElectionTimer(node)
  const lastLogIndex = node.raftLog.length
  node.send(node.others, 'RequestVote', { term: node.term, lastLogIndex, lastLogTerm: termAt(node, lastLogIndex) })
}

function isUpToDate(node, lastLogIndex, lastLogTerm) {
  const ownTerm = termAt(node, node.raftLog.length)
  return lastLogTerm > ownTerm || (lastLogTerm === ownTerm && lastLogIndex >= node.raftLog.length)
}

function sendEntries(node, follower) {
  const prevLogIndex = node.nextIndex[follower] - 1
  node.send(follower, 'AppendEntries', {
    term: node.term,
    prevLogIndex,
    prevLogTerm: termAt(node, prevLogIndex),
    entries: node.raftLog.slice(prevLogIndex),
    leaderCommit: node.commitIndex,
  })
}

function sendHeartbeats(node) {
  for (const follower of node.others) sendEntries(node, follower)
  node.after(node.settings.heartbeatInterval, 'heartbeatDue')
}

function storeEntries(node, prevLogIndex, entries) {
  if (entries.every((entry, offset) => entry.term === termAt(node, prevLogIndex + offset + 1))) return
  node.raftLog = [...node.raftLog.slice(0, prevLogIndex), ...entries]
  node.save('log', node.raftLog)
}

function execute(node, { does, key, value }) {
  if (does === 'put') node.data.set(key, value)
  if (does === 'delete') node.data.delete(key)
  return node.data.get(key) ?? null
}

function apply(node, command) {
  const { client, id } = command
  node.sessions[client] ??= new Map()
  const session = node.sessions[client]
  if (!session.has(id)) session.set(id, execute(node, command))
  if (node.state === 'leader') node.send(client, 'response', { id, value: session.get(id) })
}

function commitUpTo(node, index) {
  while (node.commitIndex < index) {
    const { command } = node.raftLog[node.commitIndex]
    node.commitIndex += 1
    if (command) apply(node, command)
  }
}

function commitIfReplicated(node, index) {
  const copies = 1 + node.others.filter((follower) => node.matchIndex[follower] >= index).length
  if (2 * copies > node.others.length + 1 && termAt(node, index) === node.term) commitUpTo(node, index)
}

export default {
  memory: { state: 'follower', term: 0, votedFor: null, leader: null, votes: [], commitIndex: 0 },
  start(node) {
    node.term = node.disk.currentTerm ?? 0
    node.votedFor = node.disk.votedFor ?? null
    node.raftLog = node.disk.log ?? []
    node.data = new Map()
    node.sessions = {}
    resetElectionTimer(node)
  },
  on: {
    startElection: callElection,
    electionTimeout: callElection,
    heartbeatDue: sendHeartbeats,
    request(node, { from, id, attempt, command }) {
      if (node.state !== 'leader') return node.send(from, 'redirect', { id, attempt, leader: node.leader })
      storeEntries(node, node.raftLog.length, [{ term: node.term, command }])
      sendHeartbeats(node)
    },
    RequestVote(node, { from, term, lastLogIndex, lastLogTerm }) {
      observeTerm(node, term)
      const voteGranted =
        term === node.term && (node.votedFor ?? from) === from && isUpToDate(node, lastLogIndex, lastLogTerm)
      if (voteGranted) {
        setVote(node, node.term, from)
        resetElectionTimer(node)
      }
      node.send(from, 'RequestVoteResponse', { term: node.term, voteGranted })
    },
    RequestVoteResponse(node, { from, term, voteGranted }) {
      observeTerm(node, term)
      if (node.state !== 'candidate' || term !== node.term || !voteGranted) return
      if (!node.votes.includes(from)) node.votes.push(from)
      if (2 * node.votes.length <= node.others.length + 1) return
      node.state = 'leader'
      node.nextIndex = Object.fromEntries(node.others.map((follower) => [follower, node.raftLog.length + 1]))
      node.matchIndex = {}
      sendHeartbeats(node)
    },
    AppendEntries(node, { from, term, prevLogIndex, prevLogTerm, entries, leaderCommit }) {
      observeTerm(node, term)
      if (term === node.term) {
        node.state = 'follower'
        node.leader = from
        resetElectionTimer(node)
      }
      const success = term === node.term && termAt(node, prevLogIndex) === prevLogTerm
      const matchIndex = prevLogIndex + entries.length
      if (success) {
        storeEntries(node, prevLogIndex, entries)
        commitUpTo(node, Math.min(leaderCommit, matchIndex))
      }
      node.send(from, 'AppendEntriesResponse', { term: node.term, success, matchIndex })
    },
    AppendEntriesResponse(node, { from, term, success, matchIndex }) {
      observeTerm(node, term)
      if (node.state !== 'leader' || term !== node.term) return
      if (success) {
        node.matchIndex[from] = matchIndex
        node.nextIndex[from] = matchIndex + 1
        commitIfReplicated(node, matchIndex)
      } else if (node.nextIndex[from] > 1) {
        node.nextIndex[from] -= 1
        sendEntries(node, from)
      }
    },
  },
}
