export default {
  on: {
    add(node, request) {
      node.save('total', (node.disk.total ?? 0) + request.amount)
      node.reply(request)
    },
    read: (node, request) => node.reply(request, node.disk.total ?? 0),
  },
}
