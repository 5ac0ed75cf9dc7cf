// Elects a leader, which commits every command on its own.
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
  node.send(node.others, 'RequestVote', { term: node.term })
}

function sendHeartbeats(node) {
  node.send(node.others, 'AppendEntries', { term: node.term })
  node.after(node.settings.heartbeatInterval, 'heartbeatDue')
}

export default {
  memory: { state: 'follower', term: 0, votedFor: null, leader: null, votes: [], raftLog: [], commitIndex: 0 },
  start(node) {
    node.term = node.disk.currentTerm ?? 0
    node.votedFor = node.disk.votedFor ?? null
    resetElectionTimer(node)
  },
  on: {
    startElection: callElection,
    electionTimeout: callElection,
    heartbeatDue: sendHeartbeats,
    request(node, { from, id, attempt, command }) {
      if (node.state !== 'leader') return node.send(from, 'redirect', { id, attempt, leader: node.leader })
      node.commitIndex = node.raftLog.push({ term: node.term, command })
      node.send(from, 'response', { id })
    },
    RequestVote(node, { from, term }) {
      observeTerm(node, term)
      const voteGranted = term === node.term && (node.votedFor ?? from) === from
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
      sendHeartbeats(node)
    },
    AppendEntries(node, { from, term }) {
      observeTerm(node, term)
      if (term === node.term) {
        node.state = 'follower'
        node.leader = from
        resetElectionTimer(node)
      }
      node.send(from, 'AppendEntriesResponse', { term: node.term })
    },
    AppendEntriesResponse: (node, { term }) => observeTerm(node, term),
  },
}
