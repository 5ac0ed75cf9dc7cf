// ABD (Attiya, Bar-Noy and Dolev, "Sharing memory robustly in message-passing systems", 1995), with several writers.
// Every operation learns the newest copy from a majority, then stores a copy on a majority.
const copyOf = (node) => node.disk.copy ?? { version: 0, value: null }

const isNewer = (a, b) => (a.version === b.version ? a.writer > b.writer : a.version > b.version)

function keep(node, copy) {
  if (isNewer(copy, copyOf(node))) node.save('copy', copy)
}

function begin(node, request) {
  startPhase(node, request.id, { request, phase: 'Query', copy: null })
}

function startPhase(node, call, fields) {
  node.calls[call] = { ...fields, heard: [] }
  resend(node, { about: call })
  count(node, call, fields.phase, node.id)
}

function resend(node, { about: call }) {
  if (!node.calls[call]) return
  const { phase, copy } = node.calls[call]
  node.send(node.others, phase, { call, copy })
  node.after(400, 'resend', call)
}

function count(node, call, phase, from) {
  if (node.calls[call]?.phase !== phase) return
  const { request, copy, heard } = node.calls[call]
  if (!heard.includes(from)) heard.push(from)
  if (heard.length <= [node.id, ...node.others].length / 2) return
  if (phase === 'Store') {
    delete node.calls[call]
    return node.reply(request, copy.value)
  }
  if ('value' in request) keep(node, { version: copyOf(node).version + 1, writer: node.id, value: request.value })
  startPhase(node, call, { request, phase: 'Store', copy: copyOf(node) })
}

export default {
  memory: { calls: {} },
  on: {
    read: begin,
    write: begin,
    resend,
    Query: (node, { from, call }) => node.send(from, 'Copy', { call, copy: copyOf(node) }),
    Copy(node, { from, call, copy }) {
      keep(node, copy)
      count(node, call, 'Query', from)
    },
    Store(node, { from, call, copy }) {
      keep(node, copy)
      node.send(from, 'Stored', { call })
    },
    Stored: (node, { from, call }) => count(node, call, 'Store', from),
  },
}
