// The contract between the layout and the arrangements in lines.ts and ellipse.ts.
import type { Box } from '../../geometry/boxes.ts'
import type { MinGap } from './footprint.ts'
import type { Layout } from './geometry.ts'
import type { SizedNode } from './sizeNodes.ts'

export interface Placement {
  readonly nodes: readonly SizedNode[]
  readonly ringPoint?: Layout['ringPoint']
}

/** One way to arrange a topology, such as "in columns, with labels beside the nodes". */
export interface Arrangement {
  /** How much worse it is than the best way, on the same scale as the cost of a style. */
  readonly cost: number
  /** Places the nodes inside `area`, or returns null if they do not fit. The caller checks for collisions. */
  place(nodes: readonly SizedNode[], area: Box, minGap: MinGap): Placement | null
}
