// The code with which each workload opens on the blank page. It gets through the opening run, but fails under
// faults or concurrent requests, so that handing it in earns next to nothing.

import type { LocalizedText } from '../../text/localizedText.ts'
import { localizeTemplate } from '../template.ts'

const broadcast = localizeTemplate`// ${{ en: 'The latest list replaces all the others.', fr: 'La dernière liste remplace toutes les autres.' }}
export default {
  memory: { values: [] },
  show: ['values'],
  on: {
    broadcast(node, request) {
      const { values } = node
      values.push(request.value)
      node.send(node.others, 'Share', { values })
      node.reply(request)
    },
    Share(node, { values }) {
      node.values = values
    },
    read(node, request) {
      node.reply(request, node.values)
    },
  },
  // ${{ en: 'All the lists start with the same value.', fr: 'Les listes commencent par la même valeur.' }}
  invariant(nodes) {
    const firsts = nodes.flatMap((n) => n.values[0] ?? [])
    return new Set(firsts).size <= 1
  },
}
`

const uniqueIds = localizeTemplate`// ${{ en: 'Each node announces the number that it takes.', fr: 'Chaque nœud annonce le numéro qu’il prend.' }}
export default {
  memory: { last: 0 },
  show: ['last'],
  on: {
    generate(node, request) {
      node.last += 1
      node.send(node.others, 'Taken', { last: node.last })
      node.reply(request, String(node.last))
    },
    Taken(node, { last }) {
      node.last = last
    },
  },
  // ${{ en: 'No node is more than one number behind.', fr: 'Aucun nœud n’a plus d’un numéro de retard.' }}
  invariant(nodes) {
    const all = nodes.map((n) => n.last)
    return Math.max(...all) - Math.min(...all) <= 1
  },
}
`

const counter = localizeTemplate`// ${{ en: 'The latest total replaces all the others.', fr: 'Le dernier total remplace tous les autres.' }}
export default {
  memory: { total: 0, addedHere: 0 },
  show: ['total'],
  on: {
    add(node, request) {
      node.addedHere += request.amount
      node.total += request.amount
      node.send(node.others, 'Total', { total: node.total })
      node.reply(request)
    },
    Total(node, { total }) {
      node.total = total
    },
    read(node, request) {
      node.reply(request, node.total)
    },
  },
  // ${{ en: 'A node’s total includes its own additions.', fr: 'Le total d’un nœud inclut ses propres ajouts.' }}
  invariant(nodes) {
    return nodes.every((n) => n.total >= n.addedHere)
  },
}
`

const lock = localizeTemplate`// ${{ en: 'A node takes the lock if it looks free.', fr: 'Un nœud prend le verrou s’il paraît libre.' }}
export default {
  memory: { holder: null, locked: false },
  show: ['holder'],
  on: {
    acquire(node, request) {
      if (node.holder) return
      node.holder = request.client
      node.locked = true
      node.send(node.others, 'Taken', { by: node.holder })
      node.reply(request)
    },
    Taken(node, { by }) {
      node.holder = by
    },
    release(node, request) {
      node.holder = null
      node.locked = false
      node.send(node.others, 'Free', {})
      node.reply(request)
    },
    Free(node) {
      node.holder = null
    },
  },
  // ${{ en: 'At most one node has the lock.', fr: 'Au plus un nœud détient le verrou.' }}
  invariant(nodes) {
    return nodes.filter((n) => n.locked).length <= 1
  },
}
`

const register = localizeTemplate`// ${{ en: 'Each node answers from its own copy.', fr: 'Chaque nœud répond d’après sa propre copie.' }}
export default {
  memory: { value: null },
  show: ['value'],
  on: {
    write(node, request) {
      node.value = request.value
      node.send(node.others, 'Copy', { value: node.value })
      node.reply(request)
    },
    Copy(node, { value }) {
      node.value = value
    },
    read(node, request) {
      node.reply(request, node.value)
    },
  },
  // ${{ en: 'At most two values coexist: old and new.', fr: 'Au plus deux valeurs coexistent.' }}
  invariant(nodes) {
    return new Set(nodes.map((n) => n.value)).size <= 2
  },
}
`

/** By the id of the workload. */
export const STARTERS: Readonly<Record<string, LocalizedText>> = {
  'unique-ids': uniqueIds,
  broadcast,
  'grow-only-counter': counter,
  'distributed-lock': lock,
  'linearizable-register': register,
}
