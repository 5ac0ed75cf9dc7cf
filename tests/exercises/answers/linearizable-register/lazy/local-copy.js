export default {
  on: {
    read: (node, request) => node.reply(request, node.disk.value ?? null),
    write(node, request) {
      node.save('value', request.value)
      node.reply(request)
    },
  },
}
