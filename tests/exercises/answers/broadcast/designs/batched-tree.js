// The nodes form a binary tree. At each round, a node sends its neighbours the values that they may not have.
function neighbours({ id, settings: { nodes } }) {
  const index = nodes.indexOf(id)
  return [Math.floor((index - 1) / 2), 2 * index + 1, 2 * index + 2].flatMap((other) => nodes[other] ?? [])
}

const union = (a = [], b = []) => [...new Set([...a, ...b])]

function noteKnown(node, { from, values }) {
  node.knownBy[from] = union(node.knownBy[from], values)
}

function round(node) {
  for (const peer of neighbours(node)) {
    const values = union(node.disk.values).filter((value) => !node.knownBy[peer]?.includes(value))
    if (values.length > 0) node.send(peer, 'Batch', { values })
  }
  node.after(500, 'round')
}

export default {
  memory: { knownBy: {} },
  start: round,
  on: {
    round,
    broadcast(node, request) {
      node.save('values', union(node.disk.values, [request.value]))
      node.reply(request)
    },
    read: (node, request) => node.reply(request, node.disk.values ?? []),
    Batch(node, message) {
      node.save('values', union(node.disk.values, message.values))
      noteKnown(node, message)
      node.send(message.from, 'Ack', { values: message.values })
    },
    Ack: noteKnown,
  },
}
