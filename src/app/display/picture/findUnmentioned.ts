import type { Caption } from '../../../pattern-api/caption.ts'
import type { Intervention } from '../../../sim/intervention.ts'
import type { Topology } from '../../../sim/model.ts'
import { nodeNamer } from '../../../text/nodeNames.ts'

/** Returns the nodes among `ids` that no line acts on and no caption mentions. A spare node is left for users to add. */
export function findUnmentioned(
  ids: readonly string[],
  topology: Pick<Topology, 'nodes'>,
  lines: readonly Intervention[],
  captions: readonly Caption[],
): string[] {
  const nameOf = nodeNamer(topology, 'en')
  return ids.filter((id) => {
    if (!topology.nodes.some((node) => node.id === id && node.member !== 'away')) return false
    const name = nameOf(id).toLowerCase()
    return (
      !lines.some((line) => (line.kind === 'ask' ? line.client : 'node' in line && line.node) === id) &&
      !captions.some(({ node, says }) => node === id || says.en.toLowerCase().includes(name))
    )
  })
}
