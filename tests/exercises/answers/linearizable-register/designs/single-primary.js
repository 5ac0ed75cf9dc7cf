// Forwards every request to n1, which applies each one once. It is linearizable, but stops whenever n1 is out of reach.
function forward(node, request) {
  node.open[request.id] = request
  node.send('n1', 'Forward', { request })
  node.after(400, 'retry', request.id)
}

export default {
  memory: { open: {} },
  on: {
    read: forward,
    write: forward,
    retry: (node, { about }) => node.open[about] && forward(node, node.open[about]),
    Forward(node, { from, request: { id, operation, value } }) {
      const { applied = [] } = node.disk
      if (operation === 'write' && !applied.includes(id)) node.save({ value, applied: [...applied, id] })
      node.send(from, 'Result', { call: id, value: node.disk.value ?? null })
    },
    Result(node, { call, value }) {
      if (node.open[call]) node.reply(node.open[call], value)
      delete node.open[call]
    },
  },
}
