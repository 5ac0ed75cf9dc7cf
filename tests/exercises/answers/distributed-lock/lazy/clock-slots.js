// Each node grants the lock at the start of its own time slot, and hopes that the previous holder has finished.
const SLOT_MS = 700

export default {
  start(node) {
    node.after(SLOT_MS - (node.elapsed % SLOT_MS), 'slot')
  },
  on: {
    acquire(node, request) {
      node.waiting = request
    },
    release: (node, request) => node.reply(request),
    slot(node) {
      const turn = Math.round(node.elapsed / SLOT_MS) % (node.others.length + 1)
      if (node.waiting && node.id === `n${turn + 1}`) node.reply(node.waiting)
      node.after(SLOT_MS, 'slot')
    },
  },
}
