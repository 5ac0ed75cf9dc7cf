// Push-pull gossip with one random peer per round. The disk has one count per node.
function merge(node, { counts }) {
  for (const id in counts) if (counts[id] > (node.disk[id] ?? 0)) node.save(id, counts[id])
}

export default {
  start: (node) => node.after(250, 'round'),
  on: {
    add(node, request) {
      node.save(node.id, (node.disk[node.id] ?? 0) + request.amount)
      node.reply(request)
    },
    read: (node, request) =>
      node.reply(
        request,
        Object.values(node.disk).reduce((a, b) => a + b, 0),
      ),
    round(node) {
      node.send(node.others[Math.floor(node.random() * node.others.length)] ?? [], 'Push', { counts: node.disk })
      node.after(250, 'round')
    },
    Push(node, message) {
      merge(node, message)
      node.send(message.from, 'Pull', { counts: node.disk })
    },
    Pull: merge,
  },
}
