export default {
  on: {
    acquire: (node, request) => node.id === 'n1' && node.reply(request),
    release: (node, request) => node.reply(request),
  },
}
