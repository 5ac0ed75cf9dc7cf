// Ricart and Agrawala, "An optimal algorithm for mutual exclusion in computer networks" (1981), with the clock and the
// node's own ticket on disk. A node asks the others again whenever its client repeats its request. As in the paper,
// the clock is the highest ticket seen in the other nodes' requests.
interface Ticket {
  from: string
  ticket: number
}

interface Peer {
  request?: object
  missing: string[]
  deferred: Record<string, number>
  readonly id: string
  readonly others: string[]
  readonly disk: { clock?: number; ticket?: number | null }
  save(records: object): void
  send(to: string | string[], type: string, fields: object): void
  reply(request: object): void
}

function grantIfAllowed(node: Peer) {
  if (node.request && !node.missing.length) node.reply(node.request)
}

export default {
  start(node: Peer) {
    node.missing = node.others
    node.deferred = {}
  },
  on: {
    acquire(node: Peer, request: object) {
      const { clock = 0, ticket } = node.disk
      node.request = request
      if (!ticket) node.save({ ticket: clock + 1 })
      node.send(node.missing, 'Ask', { ticket: node.disk.ticket })
      grantIfAllowed(node)
    },
    release(node: Peer, request: object) {
      node.save({ ticket: null })
      for (const [peer, ticket] of Object.entries(node.deferred)) node.send(peer, 'Allow', { ticket })
      Object.assign(node, { missing: node.others, deferred: {} })
      node.reply(request)
    },
    Ask(node: Peer, { from, ticket }: Ticket) {
      const { clock = ticket, ticket: own } = node.disk
      node.save({ clock: Math.max(clock, ticket) })
      if (own && (own === ticket ? node.id < from : own < ticket)) node.deferred[from] = ticket
      else node.send(from, 'Allow', { ticket })
    },
    Allow(node: Peer, { from, ticket }: Ticket) {
      if (ticket !== node.disk.ticket) return
      node.missing = node.missing.filter((peer) => peer !== from)
      grantIfAllowed(node)
    },
  },
}
