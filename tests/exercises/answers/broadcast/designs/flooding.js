// Every node relays each new value to all the others, until they acknowledge it.
function relay(node, value, peers) {
  for (const peer of peers) {
    node.send(peer, 'Value', { value })
    node.after(500, 'retry', `${peer} ${value}`)
  }
}

function learn(node, { value, from }) {
  if (node.values.includes(value)) return
  node.values.push(value)
  node.save('values', node.values)
  relay(
    node,
    value,
    node.others.filter((peer) => peer !== from),
  )
}

export default {
  memory: { values: [] },
  start(node) {
    node.values = node.disk.values ?? []
    for (const value of node.values) relay(node, value, node.others)
  },
  on: {
    broadcast(node, request) {
      learn(node, request)
      node.reply(request)
    },
    read: (node, request) => node.reply(request, node.values),
    Value(node, message) {
      learn(node, message)
      node.send(message.from, 'Ack', { value: message.value })
    },
    Ack: (node, { from, value }) => node.cancel('retry', `${from} ${value}`),
    retry(node, { about }) {
      const [peer, value] = about.split(' ')
      relay(node, Number(value), [peer])
    },
  },
}
