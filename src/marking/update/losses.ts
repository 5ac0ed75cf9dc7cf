// Lists what the teacher must decide or agree to before an update.
import { type Adjustment, type Adjustments, adjustmentInRow, listEntered, textOf } from '../adjustment.ts'
import { withoutLinks } from '../reading/explanation.ts'
import type { Submission } from '../reading/submission.ts'
import type { ClassUpdate, SheetUpdate } from './classUpdate.ts'
import type { Rows } from './describeRows.ts'
import { moveEntries } from './moveEntries.ts'

export interface ShownRow {
  readonly submission: Submission
  /** What it holds besides its name and its identifiers. */
  readonly contents: readonly string[]
}

export interface RemovedRow extends ShownRow {
  /** Null for the open sheet. */
  readonly sheet: string | null
  readonly adjustment: Adjustment
  /** What becomes of its entries unless they are moved. They are `kept` if they all stay in other rows of its student. */
  readonly entries: 'none' | 'kept' | 'deleted'
  /** The new rows of its sheet that have no partner. */
  readonly candidates: readonly ShownRow[]
}

export interface Losses {
  readonly removed: readonly RemovedRow[]
  /** True if some entries belong to no row, because they were made while the file was read in another way. */
  readonly hasStrayEntries: boolean
}

export function listLosses({ sheets }: ClassUpdate, adjustments: Adjustments): Losses {
  const removed = sheets
    .flatMap((sheet) => listRemoved(sheet, adjustments))
    .filter(({ sheet, entries }) => sheet === null || entries !== 'none')
  const knownKeys = new Set(sheets.flatMap(({ former }) => former.submissions.flatMap(({ keys }) => keys)))
  const strays = Object.entries(adjustments).filter(([key]) => !knownKeys.has(key))
  return { removed, hasStrayEntries: strays.some(([, adjustment]) => listEntered(adjustment).length > 0) }
}

export function needsConsent({ goneColumns, mayBeNextHomework }: ClassUpdate, losses: Losses): boolean {
  return goneColumns.length > 0 || mayBeNextHomework || losses.removed.length > 0 || losses.hasStrayEntries
}

function listRemoved(update: SheetUpdate, adjustments: Adjustments): RemovedRow[] {
  const { pairs, rowOf } = update
  const newerRows = new Map(pairs.map(({ former, newer }) => [former, newer]))
  const moved = moveEntries(pairs, rowOf, adjustments)
  const candidates = show(update.added, update.newer)
  return show(update.removed, update.former).map((shown) => {
    const { joined, hasOneName } = rowOf(shown.submission)
    const adjustment = adjustmentInRow(shown.submission, joined, adjustments)
    const remaining = joined
      .flatMap((other) => newerRows.get(other) ?? [])
      .map((newer) => adjustmentInRow(newer, rowOf(newer).joined, moved))
    const entered = listEntered(adjustment)
    const stays = (id: string) => hasOneName && remaining.some((other) => textOf(other, id) === textOf(adjustment, id))
    const entries = entered.length === 0 ? 'none' : entered.every(stays) ? 'kept' : 'deleted'
    return { ...shown, sheet: update.closedSheet, adjustment, entries, candidates }
  })
}

/** Links are long and much alike, so they are shown only in a row that has nothing else. */
function show(rows: readonly Submission[], { table, columns }: Rows): ShownRow[] {
  const cellsByRow = new Map(table?.rows.map(({ row, cells }) => [row, cells]))
  const labels = [...(columns?.names ?? []), columns?.id, ...(columns?.otherIds ?? [])].map((column) => column?.index)
  return rows.map((submission) => {
    const { row, name, explanation, files, raw } = submission
    const cells = cellsByRow.get(row)?.filter((_, index) => !labels.includes(index))
    const texts = cells?.map((cell) => withoutLinks(cell).trim()) ?? [explanation, ...files.map((file) => file.name)]
    const isBare = name === '' && !texts.some(Boolean)
    return { submission, contents: (isBare ? (cells ?? raw?.texts ?? []) : texts).filter(Boolean) }
  })
}
