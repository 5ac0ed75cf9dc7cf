export default {
  on: {
    broadcast() {},
    read: (node, request) => node.reply(request, []),
  },
}
