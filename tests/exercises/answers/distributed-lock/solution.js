// A coordinator keeps the queue on its disk, and the first client in it holds the lock. The other nodes only relay.
// Clients repeat their requests, which also makes up for lost messages.
const COORDINATOR = 'n1'

const relay = (node, request, wants) => node.send(COORDINATOR, 'Request', { request, wants })

const answer = (node, { from, request }) => node.send(from, 'Answer', { request })

function coordinate(node, { from, request, wants }) {
  const { queue = [], latest = {} } = node.disk
  const isRepeated = request.id <= latest[from]
  if (!isRepeated)
    node.save({
      queue: wants ? [...queue, { from, request }] : queue.slice(1),
      latest: { ...latest, [from]: request.id },
    })
  if (!wants) answer(node, { from, request })
  const [holder] = node.disk.queue
  if (holder) answer(node, holder)
}

export default {
  on: {
    acquire: (node, request) => relay(node, request, true),
    release: (node, request) => relay(node, request, false),
    Request: coordinate,
    Answer: (node, { request }) => node.reply(request),
  },
}
