export default {
  on: {
    broadcast: (node, request) => node.reply(request),
    read: (node, request) => node.reply(request, [...Array(60).keys()]),
  },
}
