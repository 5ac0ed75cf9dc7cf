// Periodic gossip: every node regularly sends all its values to all the others.
function learn(node, values) {
  node.values = [...new Set([...node.values, ...values])]
  node.save('values', node.values)
}

const scheduleRound = (node) => node.after(700, 'round')

export default {
  memory: { values: [] },
  start(node) {
    node.values = node.disk.values ?? []
    scheduleRound(node)
  },
  on: {
    broadcast(node, request) {
      learn(node, [request.value])
      node.reply(request)
    },
    read(node, request) {
      node.reply(request, node.values)
    },
    round(node) {
      node.send(node.others, 'Gossip', { values: node.values })
      scheduleRound(node)
    },
    Gossip(node, { values }) {
      learn(node, values)
    },
  },
}
