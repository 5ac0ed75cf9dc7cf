// An id is the node's name and a counter, which is on disk before the id leaves.
export default {
  start(node) {
    node.count = node.disk.count ?? 0
  },

  on: {
    generate(node, request) {
      node.count += 1
      node.save('count', node.count)
      node.reply(request, `${node.id}-${node.count}`)
    },
  },
}
