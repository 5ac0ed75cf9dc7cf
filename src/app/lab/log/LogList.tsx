// The log's rows as a virtualised ARIA grid: only visible rows are rendered, and the arrow keys move between them.
import { type KeyboardEvent, type MouseEvent, useMemo, useState } from 'react'
import { captions } from '../../../session/playback/playback.ts'
import { openSide } from '../../../session/side.ts'
import { recording } from '../../../session/store.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import { Icon } from '../../../view/icons.tsx'
import { useFrame } from '../../display/playback/useFrame.ts'
import controls from '../../ui/components/controls.module.css'
import { useTexts } from '../../ui/i18n/messages.ts'
import { useUiStore } from '../../ui/state/uiStore.ts'
import { useEvidence } from '../claims/useEvidence.ts'
import { captionOfRow, describeRow } from './describeRow.ts'
import { EmptyLog } from './EmptyLog.tsx'
import { ExpandedRow } from './ExpandedRow.tsx'
import { withExtraRow } from './filtering/logIndex.ts'
import css from './Log.module.css'
import { LogRow } from './LogRow.tsx'
import { goToEvent, useLogStore } from './logStore.ts'
import { rowStartOf } from './rows.ts'
import { type Gap, type Spacing, scrollToReveal, topOf } from './scrolling/geometry.ts'
import { useViewport } from './scrolling/useViewport.ts'
import { logTexts } from './texts.ts'
import type { LogRows } from './useLogRows.ts'

interface Props extends LogRows {
  readonly id: string
}

/** Heights of a row and of the playhead line, in rem. Must match Log.module.css. */
const ROW_REM = 2.75
const PLAYHEAD_LINE_REM = 1.5

export function LogList({ id, narrationContext, scanner }: Props) {
  const { m } = narrationContext
  const texts = useTexts(logTexts)
  const { snapshot, t } = useFrame()
  const { events } = recording()
  const evidence = useEvidence(openSide)
  const evidenceRows = useMemo(() => new Set(evidence.map(({ id }) => rowStartOf(events, id))), [evidence, events])
  const selectedClaim = useUiStore(({ violation }) => violation?.claim)
  const isSelectedViolation = (event?: TraceEvent) =>
    evidenceRows.size > 0 && event?.type === 'claim.violated' && event.claim === selectedClaim
  const following = useLogStore((log) => log.following)
  const expanded = useLogStore((log) => log.expanded)
  // Ignore the expanded row if its id now refers to a different event, which can happen after the run forks.
  const expandedId = expanded && events.at(expanded.id) === expanded.event ? expanded.id : null
  const [activeId, setActiveId] = useState<number | null>(null)
  const [measured, setMeasured] = useState({ id: 0, height: 0 })
  const [pxPerRem] = useState(() => Number.parseFloat(getComputedStyle(document.documentElement).fontSize))

  const matchingRows = scanner.rows()
  const rows = expandedId === null ? matchingRows : withExtraRow(matchingRows, expandedId)
  // The index of the first row after the playhead.
  const nextIndex = rows.find(snapshot.index)
  const expandedHeight = measured.id === expandedId ? measured.height : 0
  const spacing = spacingOf(pxPerRem, nextIndex, expandedId === null ? null : [rows.find(expandedId), expandedHeight])
  const playheadY = topOf(nextIndex, spacing) - PLAYHEAD_LINE_REM * pxPerRem
  // The position of the expanded row if the playhead is at that row's time, and otherwise null. The viewport keeps this
  // position visible.
  const pinnedY = expandedId !== null && events.at(expandedId)?.t === t ? topOf(rows.find(expandedId), spacing) : null
  const viewport = useViewport(rows, spacing, playheadY, pinnedY)

  const scrollToRow = (index: number, rowHeight = spacing.rowHeight) => {
    const top = topOf(index, spacing)
    viewport.scrollTo((scrollTop, height) => scrollToReveal(top, top + rowHeight, scrollTop, height))
  }
  const handleRowHeight = (id: number, height: number) => {
    if (measured.id === id && measured.height === height) return
    setMeasured({ id, height })
    if (!following) scrollToRow(rows.find(id), height)
  }
  const activateRow = (eventId: number) => {
    setActiveId(eventId)
    if (eventId === expandedId) return useLogStore.setState({ expanded: null })
    goToEvent(eventId)
    if (!following) scrollToRow(rows.find(eventId))
  }
  const renderedIds = Array.from({ length: viewport.end - viewport.first }, (_, index) =>
    rows.at(viewport.first + index),
  )
  // Keyboard navigation starts at the active row. If that is off screen, it starts at the rendered row nearest to the
  // playhead.
  const isActiveRendered = activeId !== null && renderedIds.includes(activeId)
  const cursorIndex = isActiveRendered
    ? rows.find(activeId)
    : Math.min(Math.max(nextIndex - 1, viewport.first), viewport.end - 1)
  const onClick = ({ target }: MouseEvent) => {
    // A click on a button inside a row finds the button, which has no `data-row`, so it does not toggle the row.
    const row = (target as Element).closest('button, [data-row]')?.getAttribute('data-row')
    if (row) activateRow(Number(row))
  }
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.target !== event.currentTarget || rows.count === 0) return
    const index = indexAfterKey(event.key, cursorIndex, rows.count, viewport.pageSize)
    if (index !== null) {
      setActiveId(rows.at(index))
      scrollToRow(index)
    } else if (event.key === 'Enter') activateRow(rows.at(cursorIndex))
    else if (event.key === 'Escape' && expandedId !== null) useLogStore.setState({ expanded: null })
    else return
    event.preventDefault()
  }
  const goToCause = (causeId: number) => {
    // The clicked button disappears when its row collapses, so move the focus to the grid.
    viewport.ref.current?.focus()
    activateRow(causeId)
  }

  return (
    <div className={css.rows}>
      {/* biome-ignore lint/a11y/useSemanticElements: table rows cannot be positioned absolutely */}
      <div
        ref={viewport.ref}
        id={id}
        className={css.viewport}
        role="grid"
        aria-label={m.panels.log}
        aria-rowcount={rows.count}
        aria-activedescendant={isActiveRendered ? `${id}-${activeId}` : undefined}
        tabIndex={0}
        onFocus={() => !isActiveRendered && rows.count > 0 && setActiveId(rows.at(cursorIndex))}
        onClick={onClick}
        onKeyDown={onKeyDown}
        onScroll={viewport.onScroll}
      >
        <div className={css.content} style={{ height: viewport.height }} role="presentation">
          {renderedIds.map((eventId, offset) => {
            const index = viewport.first + offset
            const row = {
              id: `${id}-${eventId}`,
              event: events.at(eventId) as TraceEvent,
              eventId,
              index,
              top: viewport.toSegmentY(topOf(index, spacing)),
              text: describeRow(events, eventId, narrationContext),
              isFuture: index >= nextIndex,
              isCurrent: index === nextIndex - 1,
              isActive: eventId === activeId,
              isEvidence: evidenceRows.has(eventId) || isSelectedViolation(events.at(eventId)),
              caption:
                index < nextIndex ? captionOfRow(events.at(eventId) as TraceEvent, captions(), narrationContext) : null,
              narrationContext,
            }
            return eventId === expandedId ? (
              <ExpandedRow
                key={eventId}
                {...row}
                onHeight={(height) => handleRowHeight(eventId, height)}
                onGoTo={goToCause}
              />
            ) : (
              <LogRow key={eventId} {...row} />
            )
          })}
          {rows.count > 0 && (
            <div className={css.playheadLine} style={{ top: viewport.toSegmentY(playheadY) }} aria-hidden="true">
              {texts.playhead(t)}
            </div>
          )}
        </div>
      </div>
      {rows.count === 0 && <EmptyLog done={scanner.progress() === 1} />}
      {!following && rows.count > 0 && (
        <button
          type="button"
          className={`${controls.button} ${css.follow}`}
          onClick={() => useLogStore.setState({ following: true })}
        >
          <Icon name="chevronDown" size={16} />
          {texts.follow}
        </button>
      )}
    </div>
  )
}

/**
 * Returns the row height and the gaps for the playhead line and the expanded row. `nextIndex` is the first row after
 * the playhead. The height of the expanded row is in px.
 */
function spacingOf(
  pxPerRem: number,
  nextIndex: number,
  expandedRow: readonly [index: number, height: number] | null,
): Spacing {
  const rowHeight = ROW_REM * pxPerRem
  const gaps: Gap[] = [{ before: nextIndex, height: PLAYHEAD_LINE_REM * pxPerRem }]
  if (expandedRow) gaps.push({ before: expandedRow[0] + 1, height: Math.max(0, expandedRow[1] - rowHeight) })
  return { rowHeight, gaps }
}

/** Returns the row that `key` moves to from `index`, or null if it is not a navigation key. */
function indexAfterKey(key: string, index: number, count: number, pageSize: number): number | null {
  const steps: Readonly<Record<string, number>> = { ArrowUp: -1, ArrowDown: 1, PageUp: -pageSize, PageDown: pageSize }
  const to = key === 'Home' ? 0 : key === 'End' ? count - 1 : index + (steps[key] ?? Number.NaN)
  return Number.isNaN(to) ? null : Math.min(Math.max(0, to), count - 1)
}
