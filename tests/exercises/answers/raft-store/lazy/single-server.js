// One server keeps the data and the sessions on its disk, and the others send the clients to it.
export default {
  memory: { state: 'follower', term: 0, votedFor: null, leader: 's1' },
  on: {
    request(node, { from, id, attempt, command: { does, key, value } }) {
      if (node.id !== 's1') return node.send(from, 'redirect', { id, attempt, leader: 's1' })
      const { data = {}, seen = [] } = node.disk
      const request = `${from} ${id}`
      if (does !== 'get' && !seen.includes(request))
        node.save({ data: { ...data, [key]: value }, seen: [...seen, request] })
      node.send(from, 'response', { id, value: data[key] ?? null })
    },
  },
}
