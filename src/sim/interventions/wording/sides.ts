// A partition's groups list every node, even the spare ones that have not joined yet, which pictures do not draw.
import type { Language } from '../../../text/localizedText.ts'
import type { NameOf } from '../../../text/nodeNames.ts'
import type { NodeSpec } from '../../model.ts'

type Groups = readonly (readonly string[])[]
type Nodes = readonly Pick<NodeSpec, 'id' | 'member' | 'isAttached'>[]

const OTHERS = { en: 'the other nodes', fr: 'les autres nœuds' }

/** Returns the largest group that mixes spare nodes with others, if it is all the nodes outside the other groups. */
export function findSideWithSpares(groups: Groups, nodes: Nodes): readonly string[] | undefined {
  const listed = groups.flat()
  if (nodes.some(({ id, isAttached }) => !isAttached && !listed.includes(id))) return undefined
  const isSpare = (id: string) => nodes.some((node) => node.id === id && node.member === 'away')
  return groups.toSorted((a, b) => b.length - a.length).find((group) => group.some(isSpare) && !group.every(isSpare))
}

/** Names the nodes of each group. The one with spare nodes comes last, as "the other nodes". */
export function nameSides(groups: Groups, nodes: Nodes, nameOf: NameOf, lang: Language): string[][] {
  const rest = findSideWithSpares(groups, nodes)
  const named = groups.filter((group) => group !== rest).map((group) => group.map((id) => nameOf(id)))
  return rest ? [...named, [OTHERS[lang]]] : named
}
