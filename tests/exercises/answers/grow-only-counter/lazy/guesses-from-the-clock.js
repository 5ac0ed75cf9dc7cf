export default {
  on: {
    add: (node, request) => node.reply(request),
    read: (node, request) => node.reply(request, Math.floor(node.now / 10)),
  },
}
