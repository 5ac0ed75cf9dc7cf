export default {
  on: {
    add: (node, request) => node.reply(request),
    read: (node, request) => node.reply(request, 1000),
  },
}
