// Nothing is sent until a client reads. Its node then asks the others, and waits a while for their counts.
export default {
  memory: { reads: {} },
  on: {
    add(node, request) {
      node.save(node.id, (node.disk[node.id] ?? 0) + request.amount)
      node.reply(request)
    },
    read(node, request) {
      node.reads[request.id] = request
      node.send(node.others, 'Ask', {})
      node.after(450, 'answer', request.id)
    },
    Ask: (node, { from }) => node.send(from, 'Count', { count: node.disk[node.id] ?? 0 }),
    Count(node, { from, count }) {
      if (count > (node.disk[from] ?? 0)) node.save(from, count)
    },
    answer(node, { about }) {
      node.reply(
        node.reads[about],
        Object.values(node.disk).reduce((a, b) => a + b, 0),
      )
      delete node.reads[about]
    },
  },
}
