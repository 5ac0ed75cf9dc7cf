import type { LinkSelector } from '../../../../sim/intervention.ts'
import { linksFromNode, linksOfNode } from '../../../../sim/interventions/nodeLinks.ts'
import { allLinks, type Topology } from '../../../../sim/model.ts'

const EVERY_LINK: LinkSelector = { a: '*', b: '*', way: 'both' }

/** The same for any two selectors of the same links. */
export function keyOfLink({ a, b, way }: LinkSelector): string {
  return way === 'one' ? `${a}->${b}` : [a, b].sort().join('--')
}

/**
 * Returns the links to which a fault can be moved: either direction, the links of either end, or every link. A fault on
 * several links can be narrowed to any one of them.
 */
export function linkChoicesOf(link: LinkSelector, topology: Topology): LinkSelector[] {
  const { a, b } = link
  const ends = [a, b].filter((end) => end !== '*')
  const single: LinkSelector[] =
    ends.length === 2
      ? [
          { a, b, way: 'both' },
          { a, b, way: 'one' },
          { a: b, b: a, way: 'one' },
        ]
      : allLinks(topology)
          .filter((other) => ends.every((end) => other.a === end || other.b === end))
          .map((other) => ({ a: other.a, b: other.b, way: 'both' }))
  const ofEnds = ends.flatMap((end): LinkSelector[] => [
    linksFromNode(end),
    { a: '*', b: end, way: 'one' },
    linksOfNode(end),
  ])
  // The link itself comes last, so that it replaces its equal and is never missing.
  return [...new Map([...single, ...ofEnds, EVERY_LINK, link].map((choice) => [keyOfLink(choice), choice])).values()]
}
