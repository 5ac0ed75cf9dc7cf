export default {
  on: {
    read: (node, request) => node.id === 'n1' && node.reply(request, node.disk.value ?? null),
    write(node, request) {
      if (node.id !== 'n1') return
      node.save('value', request.value)
      node.reply(request)
    },
  },
}
