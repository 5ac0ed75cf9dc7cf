export default {
  memory: { state: 'idle', request: null, voters: [] },
  on: {
    invoke(node, { id, value }) {
      Object.assign(node, { request: id, voters: [] })
      node.send(node.others, 'Accept', { ballot: 1, value })
    },
    Accept: (node, { from, ballot, value }) => node.send([from, 'learner'], 'Accepted', { ballot, value }),
    Accepted(node, { from, value }) {
      if (!node.voters.includes(from)) node.voters.push(from)
      if (node.request === null || node.voters.length <= node.others.length / 2) return
      node.complete(node.request, 'ok', value)
      node.request = null
    },
  },
}
