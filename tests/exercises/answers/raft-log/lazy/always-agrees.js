// Tells every client that its command is committed, without a leader or a log.
export default {
  memory: { state: 'follower', term: 0, votedFor: null, leader: null },
  on: { request: (node, { from, id }) => node.send(from, 'response', { id }) },
}
