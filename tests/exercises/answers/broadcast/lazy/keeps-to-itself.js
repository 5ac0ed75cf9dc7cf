export default {
  on: {
    broadcast(node, request) {
      node.save(`value${request.value}`, request.value)
      node.reply(request)
    },
    read: (node, request) => node.reply(request, Object.values(node.disk)),
  },
}
