// Lays out the branch tree on the time axis: one row per branch, from its fork to its end.
import { clamp } from '../../../sim/clamp.ts'

export interface BranchSpan {
  readonly id: number
  /** Null for the root branch. */
  readonly parent: number | null
  /** The time at which the branch diverges from its parent. */
  readonly forkUs: number
  readonly endUs: number
}

export interface BranchRow extends BranchSpan {
  /** 0 for the root branch. */
  readonly depth: number
  /** The index of the row from which this branch's line descends. The root branch has its own index here. */
  readonly fromRow: number
}

/**
 * Orders the branches depth first, latest fork first, so that no lines cross. If a branch forks before its parent
 * starts, it descends from the nearest ancestor that exists at that time.
 */
export function layOutBranches(spans: readonly BranchSpan[]): readonly BranchRow[] {
  const rows: BranchRow[] = []
  function addRow(span: BranchSpan, ancestorRows: readonly number[]): void {
    const row = rows.length
    const fromRow =
      ancestorRows.findLast((index) => (rows[index]?.forkUs ?? 0) <= span.forkUs) ?? ancestorRows[0] ?? row
    rows.push({ ...span, depth: ancestorRows.length, fromRow })
    const children = spans.filter(({ parent }) => parent === span.id)
    for (const child of children.sort((a, b) => b.forkUs - a.forkUs || a.id - b.id))
      addRow(child, [...ancestorRows, row])
  }
  for (const span of spans) if (span.parent === null) addRow(span, [])
  return rows
}

export interface BranchScale {
  readonly untilUs: number
  readonly width: number
  readonly rowPx: number
}

/** Horizontal padding, which leaves space for a fork's dot at either end of the graph. */
const PADDING_PX = 6
const BEND_PX = 6

export function branchX({ untilUs, width }: BranchScale, t: number): number {
  // `|| 0` replaces the NaN that results when `t` and `untilUs` are both 0.
  return PADDING_PX + (clamp(t / untilUs, 0, 1) || 0) * (width - 2 * PADDING_PX)
}

export function branchY({ rowPx }: BranchScale, row: number): number {
  return (row + 0.5) * rowPx
}

/** Returns the SVG path of the branch in `row`: down from its fork, then across to its end. */
export function branchPath(scale: BranchScale, { forkUs, endUs, fromRow }: BranchRow, row: number): string {
  const x = branchX(scale, forkUs)
  const y = branchY(scale, row)
  // A branch that forks at the very end still gets a visible line.
  const end = Math.max(branchX(scale, endUs), x + BEND_PX)
  if (fromRow === row) return `M${x} ${y}H${end}`
  const bend = Math.min(BEND_PX, end - x)
  return `M${x} ${branchY(scale, fromRow)}V${y - bend}q0 ${bend} ${bend} ${bend}H${end}`
}
