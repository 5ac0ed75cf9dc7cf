export default {
  on: {
    acquire: (node, request) => node.reply(request),
    release: (node, request) => node.reply(request),
  },
}
