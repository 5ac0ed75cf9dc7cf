// The nodes share out the integers by their remainder. Each reserves them in blocks, so it rarely waits for its disk.
const BLOCK = 4

interface Generator {
  readonly id: string
  readonly settings: { readonly nodes: readonly string[] }
  readonly disk: { readonly reserved?: number }
  next?: number
  save(records: { reserved: number }): void
  reply(request: object, id: string): void
}

function generate(node: Generator, request: object): void {
  const { reserved = 0 } = node.disk
  const { nodes } = node.settings
  const turn = node.next ?? reserved
  if (turn === reserved) node.save({ reserved: turn + BLOCK })
  node.reply(request, String(turn * nodes.length + nodes.indexOf(node.id)))
  node.next = turn + 1
}

export default { show: ['next'], on: { generate } }
