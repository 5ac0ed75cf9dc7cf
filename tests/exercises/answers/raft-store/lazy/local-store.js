// Each server keeps its own data, without Raft.
export default {
  memory: { state: 'follower', term: 0, votedFor: null, leader: null, data: {} },
  on: {
    request(node, { from, id, command: { does, key, value } }) {
      if (does !== 'get') node.data[key] = value
      node.send(from, 'response', { id, value: node.data[key] ?? null })
    },
  },
}
