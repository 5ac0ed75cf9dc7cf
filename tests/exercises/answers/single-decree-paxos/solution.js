function startPhase(node, state, type, fields) {
  node.state = state
  node.responders = new Set()
  node.send(node.others, type, fields)
  node.after(node.settings.timeout, 'timeout')
}

function startBallot(node) {
  node.save('round', (node.disk.round ?? 0) + 1)
  node.ballot = 10 * node.disk.round + node.settings.number
  node.highest = { ballot: 0, value: node.request.value }
  startPhase(node, 'preparing', 'Prepare', { ballot: node.ballot })
}

function completesMajority(node, from) {
  node.responders.add(from)
  return node.responders.size > node.others.length / 2
}

function backOff(node) {
  node.state = 'backingOff'
  node.after(node.random() * node.settings.timeout, 'backoff')
}

function reject(node, to, ballot) {
  node.send(to, 'Nack', { ballot, promised: node.promised })
}

function remember(node, changes) {
  const { promised, acceptedBallot, acceptedValue } = Object.assign(node, changes)
  node.save('state', { promised, acceptedBallot, acceptedValue })
}

export default {
  memory: { state: 'idle', promised: 0, acceptedBallot: 0, acceptedValue: null },

  start(node) {
    Object.assign(node, node.disk.state)
  },

  on: {
    Prepare(node, { from, ballot }) {
      if (ballot < node.promised) return reject(node, from, ballot)
      remember(node, { promised: ballot })
      node.send(from, 'Promise', { ballot, acceptedBallot: node.acceptedBallot, acceptedValue: node.acceptedValue })
    },

    Accept(node, { from, ballot, value }) {
      if (node.promised > ballot) return reject(node, from, ballot)
      remember(node, { promised: ballot, acceptedBallot: ballot, acceptedValue: value })
      node.send([from, 'learner'], 'Accepted', { ballot, value })
    },

    invoke(node, { id, value }) {
      if (node.state !== 'idle') return node.complete(id, 'fail')
      node.request = { id, value }
      startBallot(node)
    },

    Promise(node, { from, ballot, acceptedBallot, acceptedValue }) {
      if (node.state !== 'preparing' || ballot !== node.ballot) return
      if (acceptedBallot > node.highest.ballot) node.highest = { ballot: acceptedBallot, value: acceptedValue }
      if (completesMajority(node, from)) startPhase(node, 'accepting', 'Accept', { ballot, value: node.highest.value })
    },

    Accepted(node, { from, ballot, value }) {
      if (node.state !== 'accepting' || ballot !== node.ballot) return
      if (!completesMajority(node, from)) return
      node.state = 'idle'
      node.complete(node.request.id, 'ok', value)
    },

    Nack(node, { ballot }) {
      if (node.state !== 'idle' && ballot === node.ballot) backOff(node)
    },

    timeout: backOff,
    backoff: startBallot,
  },
}
