// A token ring (Le Lann, "Distributed systems: towards a formal approach", 1977). The token counts its hops, so that a
// node can recognize a copy, and it is sent again until the next node has saved it.
const REST_MS = 100

function receive(node, hop) {
  node.save({ hop, owner: node.waiting?.id ?? null })
  if (node.waiting) node.reply(node.waiting)
  else node.after(REST_MS, 'pass')
  node.waiting = null
}

function pass(node) {
  const { hop, owner } = node.disk
  if (!hop || owner !== null) return
  const next = node.others.find((other) => other > node.id) ?? node.others[0]
  if (!next) return receive(node, hop + 1)
  node.send(next, 'Token', { hop: hop + 1 })
  node.after(200, 'pass')
}

export default {
  memory: { waiting: null },
  start(node) {
    if (node.id === 'n1' && !node.disk.hop) receive(node, 1)
    else pass(node)
  },
  on: {
    pass,
    acquire(node, request) {
      if (node.disk.owner === request.id) node.reply(request)
      else node.waiting = request
    },
    release(node, request) {
      node.save('owner', null)
      node.reply(request)
      pass(node)
    },
    Token(node, { from, hop }) {
      if (hop > (node.disk.hop ?? 0)) receive(node, hop)
      node.send(from, 'Saved', { hop })
    },
    Saved(node, { hop }) {
      if (hop === node.disk.hop + 1) node.cancel('pass')
    },
  },
}
