export default {
  on: {
    read: (node, request) => node.reply(request, node.disk.value ?? null),
    write(node, request) {
      node.save('value', request.value)
      node.send(node.others, 'Update', { value: request.value })
      node.reply(request)
    },
    Update: (node, { value }) => node.save('value', value),
  },
}
