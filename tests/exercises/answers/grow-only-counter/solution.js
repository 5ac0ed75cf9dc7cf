// A state-based G-Counter: one count per node, merged by taking the maximum of each.
const countOf = (node, id) => node.counts[id] ?? 0

const scheduleRound = (node) => node.after(700, 'round')

export default {
  memory: { counts: {} },
  start(node) {
    node.counts = node.disk.counts ?? {}
    scheduleRound(node)
  },
  on: {
    add(node, request) {
      node.counts[node.id] = countOf(node, node.id) + request.amount
      node.save('counts', node.counts)
      node.reply(request)
    },
    read(node, request) {
      const total = Object.values(node.counts).reduce((sum, count) => sum + count, 0)
      node.reply(request, total)
    },
    round(node) {
      node.send(node.others, 'Gossip', { counts: node.counts })
      scheduleRound(node)
    },
    Gossip(node, { counts }) {
      for (const id in counts) node.counts[id] = Math.max(countOf(node, id), counts[id])
      node.save({ counts: node.counts })
    },
  },
}
