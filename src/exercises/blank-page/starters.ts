// The code with which each workload opens on the blank page. It is correct only as long as nothing fails.
import { localizeTemplate } from '../template.ts'

export const broadcast = localizeTemplate`// ${{ en: 'Sends each value once. What if it is lost?', fr: 'Un seul envoi par valeur. Et s’il se perd ?' }}
export default {
  memory: { values: [] },
  show: ['values'],
  on: {
    broadcast(node, request) {
      const { value } = request
      node.values.push(value)
      node.send(node.others, 'Share', { value })
      node.reply(request)
    },
    Share(node, { value }) {
      node.values.push(value)
    },
    read(node, request) {
      node.reply(request, node.values)
    },
  },
  // ${{ en: 'No node has the same value twice.', fr: 'Aucun nœud n’a deux fois la même valeur.' }}
  invariant(nodes) {
    return nodes.every(({ values }) =>
      new Set(values).size === values.length)
  },
}
`

export const uniqueIds = localizeTemplate`// ${{ en: 'n1 numbers all the ids. What if it restarts?', fr: 'n1 numérote tout. Et s’il redémarre ?' }}
export default {
  memory: { issued: 0, last: 0 },
  show: ['last'],
  on: {
    generate(node, request) {
      node.send('n1', 'Next', { request })
    },
    Next(node, { from, request }) {
      const number = ++node.issued
      node.send(from, 'Issued', { request, number })
    },
    Issued(node, { request, number }) {
      node.last = number
      node.reply(request, String(number))
    },
  },
  // ${{ en: 'No node is ahead of n1.', fr: 'Aucun nœud n’est en avance sur n1.' }}
  invariant(nodes) {
    const n1 = nodes.find(({ id }) => id === 'n1')
    return !n1 || nodes.every((n) => n.last <= n1.issued)
  },
}
`

export const counter = localizeTemplate`// ${{ en: 'Sends each addition once. What if it is lost?', fr: 'Un seul envoi par ajout. Et s’il se perd ?' }}
export default {
  memory: { total: 0 },
  show: ['total'],
  on: {
    add(node, request) {
      const { amount } = request
      node.total += amount
      node.send(node.others, 'Added', { amount })
      node.reply(request)
    },
    Added(node, { amount }) {
      node.total += amount
    },
    read(node, request) {
      node.reply(request, node.total)
    },
  },
  // ${{ en: 'No total is negative.', fr: 'Aucun total n’est négatif.' }}
  invariant(nodes) {
    return nodes.every(({ total }) => total >= 0)
  },
}
`

export const lock = localizeTemplate`// ${{ en: 'One token goes round. What if it is lost?', fr: 'Un seul jeton circule. Et s’il se perd ?' }}
export default {
  memory: { waiting: null, locked: false },
  show: ['locked'],
  start(node) {
    if (node.id === 'n1') node.after(10, 'pass')
  },
  on: {
    acquire(node, request) {
      if (!node.locked) node.waiting = request
    },
    Token(node) {
      if (!node.waiting) return node.after(10, 'pass')
      node.locked = true
      node.reply(node.waiting)
      node.waiting = null
    },
    release(node, request) {
      if (node.locked) node.after(10, 'pass')
      node.locked = false
      node.reply(request)
    },
    pass(node) {
      const { nodes } = node.settings
      const next = nodes[nodes.indexOf(node.id) + 1]
      node.send(next ?? 'n1', 'Token', {})
    },
  },
  // ${{ en: 'At most one node has the lock.', fr: 'Au plus un nœud détient le verrou.' }}
  invariant(nodes) {
    return nodes.filter((n) => n.locked).length <= 1
  },
}
`

export const register = localizeTemplate`// ${{ en: 'n1 has the only copy. What if it crashes?', fr: 'n1 détient la seule copie. Et s’il plante ?' }}
export default {
  memory: { value: null },
  show: ['value'],
  on: {
    write(node, request) {
      node.send('n1', 'Set', { request })
    },
    read(node, request) {
      node.send('n1', 'Get', { request })
    },
    Set(node, { from, request }) {
      node.value = request.value
      node.send(from, 'Done', { request })
    },
    Get(node, { from, request }) {
      const { value } = node
      node.send(from, 'Done', { request, value })
    },
    Done(node, { request, value }) {
      node.reply(request, value)
    },
  },
  // ${{ en: 'There is at most one copy.', fr: 'Il existe au plus une copie.' }}
  invariant(nodes) {
    return nodes.filter((n) => n.value !== null).length <= 1
  },
}
`
