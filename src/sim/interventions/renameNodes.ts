import type { Intervention } from '../intervention.ts'

/** Returns the intervention with `rename` applied to every node that it names. The wildcard `*` is left as it is. */
export function renameNodes<Named extends Intervention>(intervention: Named, rename: (node: string) => string): Named {
  if ('node' in intervention) return { ...intervention, node: rename(intervention.node) }
  if ('client' in intervention) return { ...intervention, client: rename(intervention.client) }
  if ('groups' in intervention)
    return { ...intervention, groups: intervention.groups.map((group) => group.map((node) => rename(node))) }
  if (!('link' in intervention)) return intervention
  const { link } = intervention
  const renameEnd = (end: string) => (end === '*' ? end : rename(end))
  return { ...intervention, link: { ...link, a: renameEnd(link.a), b: renameEnd(link.b) } }
}
