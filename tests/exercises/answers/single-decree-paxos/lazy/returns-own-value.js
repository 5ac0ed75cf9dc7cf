export default {
  memory: { state: 'idle' },
  on: { invoke: (node, { id, value }) => node.complete(id, 'ok', value) },
}
