// One row per component, worst first, and one column per fault. The table is a single tab stop, and the arrow keys move within it.
import { type KeyboardEvent, useState } from 'react'
import { nameComponents } from '../../../designer/causes/componentNames.ts'
import { isReplicated } from '../../../designer/control/configuration.ts'
import type { Design } from '../../../designer/design.ts'
import { displayName, findComponent } from '../../../designer/document/wiring.ts'
import { FAULT_NAMES } from '../../../designer/faultNames.ts'
import { accessibleName } from '../../../text/accessibleName.ts'
import { Icon } from '../../../view/icons.tsx'
import type { CaseResult } from '../../../weakPoints/cases/table.ts'
import { isMinor } from '../../../weakPoints/damage/severity.ts'
import { findingsOf, shownWarnings } from '../../../weakPoints/report/findings.ts'
import { harmOf, isSameRow, layOut, type Row } from '../../../weakPoints/report/ranking.ts'
import { describeHarm, describeOutcome } from '../../../weakPoints/report/tableTexts.ts'
import { causedViolations } from '../../../weakPoints/weakPoints.ts'
import { useText, useTexts } from '../../ui/i18n/messages.ts'
import { changeOf } from './cellChanges.ts'
import { type Cell, casesOf, statusOf, systemCells } from './cells.ts'
import { StatusIcon } from './StatusIcon.tsx'
import { weakPointsTexts } from './texts.ts'
import { useCellTitle } from './useCellTitle.ts'
import css from './WeakPoints.module.css'

interface Props {
  readonly design: Design
  readonly cells: readonly Cell[]
  /** The cells before the last change of the design. */
  readonly previous: readonly Cell[]
  readonly chosen: Cell | undefined
  onChoose(cell: Cell): void
}

/** From this harm on, or this loss in the figure that it shows, a cell is filled in. */
const SEVERE_HARM = 50

function shadeOf(result: CaseResult): 'severe' | 'ordinary' | 'minor' {
  const shown = findingsOf(result).map(({ outage }) => outage?.successPercent ?? 100)
  if (Math.max(harmOf(result), 100 - Math.min(...shown)) >= SEVERE_HARM) return 'severe'
  return causedViolations(result).every(({ severity }) => isMinor(severity)) ? 'minor' : 'ordinary'
}

export function FaultTable(props: Props) {
  const { design, cells, chosen } = props
  const t = useTexts(weakPointsTexts)
  const text = useText()
  const [focusedId, setFocusedId] = useState(chosen?.id)
  const { rows, columns, shown } = layOut(casesOf(cells))
  const [normal] = cells
  const system = systemCells(cells)
  const focusable = [...shown.map(({ cell }) => cell), ...system, normal]
  const tabStop = focusable.find((cell) => cell?.id === focusedId) ?? focusable[0]
  const renderCell = (cell: Cell | undefined) =>
    cell && <CellButton {...props} cell={cell} isTabStop={cell === tabStop} onFocus={() => setFocusedId(cell.id)} />
  return (
    // biome-ignore lint/a11y/noNoninteractiveElementToInteractiveRole: ARIA allows it, and it announces the arrow keys
    <table className={css.table} role="grid" aria-label={t.table} onKeyDown={moveFocus}>
      <thead>
        <tr>
          <td className={css.corner}>{design.objectives.some((objective) => 'percent' in objective) && t.measure}</td>
          {columns.map((kind) => (
            <th key={kind} scope="col">
              {text(FAULT_NAMES[kind])}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map((row) => (
          <tr key={`${row.component} ${row.isStandby}`}>
            <RowHeader design={design} row={row} />
            {columns.map((kind) => (
              <td key={kind}>{renderCell(shown.find((one) => isSameRow(one, row) && one.fault === kind)?.cell)}</td>
            ))}
          </tr>
        ))}
      </tbody>
      <tfoot>
        {[...system, normal].map((cell) => (
          <tr key={cell?.id ?? ''}>
            <td colSpan={columns.length + 1}>{renderCell(cell)}</td>
          </tr>
        ))}
      </tfoot>
    </table>
  )
}

function RowHeader({ design, row }: { readonly design: Design; readonly row: Row }) {
  const t = useTexts(weakPointsTexts)
  const component = findComponent(design, row.component)
  const replicas = component && component.kind !== 'client' ? component.replicas : 1
  let replica = t.oneOf(replicas)
  if (component && isReplicated(component)) replica = row.isStandby ? t.standby : t.primary
  return (
    <th scope="row">
      <span>{displayName(design, row.component)}</span> {replicas > 1 && <small>{replica}</small>}
    </th>
  )
}

/** Empty cells are skipped. The rows for the whole system belong to every column. */
function moveFocus(event: KeyboardEvent): void {
  if (!event.key.startsWith('Arrow') || event.altKey || event.metaKey) return
  event.preventDefault()
  const focused = event.target as HTMLButtonElement
  const columnOf = (button: Element) => button.closest('td')?.cellIndex
  const isVertical = event.key === 'ArrowUp' || event.key === 'ArrowDown'
  const buttons = [...event.currentTarget.querySelectorAll('button')].filter(
    (button) => !isVertical || [0, columnOf(focused) || 1].includes(columnOf(button) ?? 0),
  )
  buttons[buttons.indexOf(focused) + (event.key === 'ArrowLeft' || event.key === 'ArrowUp' ? -1 : 1)]?.focus()
}

interface CellProps extends Props {
  readonly cell: Cell
  readonly isTabStop: boolean
  onFocus(): void
}

function CellButton({ design, cell, previous, chosen, isTabStop, onChoose, onFocus }: CellProps) {
  const t = useTexts(weakPointsTexts)
  const text = useText()
  const { result, fault } = cell
  const harms = result ? findingsOf(result).map((finding) => describeHarm(design, finding)) : []
  const [harm, ...lesserHarms] = harms
  const lesserLines = lesserHarms.flatMap(({ notes, short }) => [notes.route, short, notes.duration])
  const warnings = result ? shownWarnings(result) : []
  const status = statusOf(cell)
  const change = changeOf(cell, previous)
  const title = useCellTitle(design)(cell)
  const parts = [
    title,
    t.statuses[status],
    ...(result ? describeOutcome(design, result) : []).map((clause) => text(nameComponents(clause, design))),
    result?.collapse && t.staysDown,
    !cell.isRequired && t.optional,
    change && t.changes[change],
  ]
  const label = parts.filter(Boolean).join(', ')
  const lines = [
    harm?.notes.route,
    harm?.short,
    harm?.notes.duration,
    ...lesserLines,
    ...warnings.map(({ short }) => short),
  ]
  const shown = [
    ...(fault?.component === undefined ? [title] : []),
    ...lines.flatMap((line) => (line ? text(line) : [])),
  ]
  return (
    <button
      type="button"
      className={css.cell}
      data-status={status}
      data-harm={result && shadeOf(result)}
      title={label}
      aria-label={accessibleName(label, shown.join(' '))}
      aria-current={cell === chosen}
      aria-disabled={!cell.result}
      tabIndex={isTabStop ? 0 : -1}
      onFocus={onFocus}
      onClick={() => cell.result && onChoose(cell)}
    >
      {fault?.component === undefined && <span className={css.rowTitle}>{title}</span>}
      {harm?.notes.route && <span className={css.outage}>{text(harm.notes.route)}</span>}
      {harm && <span>{text(harm.short)}</span>}
      {!harm && !result?.collapse && <StatusIcon status={status} />}
      {harm && !cell.isRequired && <span>{'*'}</span>}
      {result?.collapse && <span>{' ∞'}</span>}
      {harm?.notes.duration && <span className={css.outage}>{text(harm.notes.duration)}</span>}
      {lesserLines.map(
        (line, index) =>
          line && (
            <span key={index} className={css.lesserLine}>
              {text(line)}
            </span>
          ),
      )}
      {warnings.map(({ kind, short }) => (
        <span key={kind} className={css.warningLine}>
          {status === 'unfinished' || status === 'declining' ? text(short) : `⚠ ${text(short)}`}
        </span>
      ))}
      {(change === 'better' || change === 'worse') && (
        <span className={css.change} data-change={change}>
          <Icon name="arrowRight" size={12} />
        </span>
      )}
    </button>
  )
}
