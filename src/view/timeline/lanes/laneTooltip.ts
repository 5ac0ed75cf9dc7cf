import { operationTitle, type Wording } from '../../../sim/interventions/wording/wording.ts'
import { isAlive } from '../../../sim/replay/nodeSnapshot.ts'
import { formatInstant } from '../../../text/axisTime.ts'
import type { TimelineTexts } from '../texts.ts'
import type { LaneRow } from './lanePaths.ts'
import { type Band, type Lanes, lastIndexAt, type OperationBar } from './lanes.ts'

interface Locale {
  readonly wording: Wording
  readonly texts: TimelineTexts
}

/**
 * Returns the node's name, its state or operation at `t`, and when that starts and ends. An operation matches if it is
 * within `toleranceUs` of `t`.
 */
export function describeLaneAt(
  lanes: Lanes,
  row: LaneRow,
  t: number,
  { frontierUs, toleranceUs }: { readonly frontierUs: number; readonly toleranceUs: number },
  { wording, texts }: Locale,
): string {
  const { name } = row
  const { lang } = wording
  if (t > frontierUs) return `${name} · ${texts.notSimulated}`
  const time = (us: number) => formatInstant(us, lang)
  const downsampledNote = ({ index }: { readonly index: number }) =>
    index < lanes.downsampledCount ? [texts.downsampled] : []
  const bands = lanes.bands[row.id] ?? []
  const bandIndex = lastIndexAt(bands, t)
  const band = bands[bandIndex]
  const bar =
    row.isClient && (!band || isAlive(band.status)) ? operationAt(lanes.operations[row.id] ?? [], t, toleranceUs) : null
  if (bar) {
    const until = bar.end ? ` – ${time(bar.end.t)}` : ''
    const outcome = texts.outcomes[bar.end?.outcome ?? 'open']
    return [name, operationTitle(bar.type, wording), outcome, `${time(bar.t)}${until}`, ...downsampledNote(bar)].join(
      ' · ',
    )
  }
  if (!band) return name
  const state = stateTitle(row, band, lang, texts)
  const end = bands[bandIndex + 1]?.t ?? frontierUs
  return [name, ...(state ? [state] : []), `${time(band.t)} – ${time(end)}`, ...downsampledNote(band)].join(' · ')
}

export function stateTitle(row: LaneRow, band: Band, lang: 'en' | 'fr', texts: TimelineTexts): string {
  if (band.status !== 'up') return texts[band.status]
  return row.stateStyles[band.state]?.title[lang] ?? band.state
}

// Returns the operation at `t`, or null. If several overlap, it picks the shortest, which is the hardest to point at.
function operationAt(bars: readonly OperationBar[], t: number, toleranceUs: number): OperationBar | null {
  let best: OperationBar | null = null
  for (const bar of bars) {
    if (bar.t > t + toleranceUs) break
    if ((bar.end?.t ?? t) < t - toleranceUs) continue
    if (!best || durationOf(bar) < durationOf(best)) best = bar
  }
  return best
}

function durationOf(bar: OperationBar): number {
  return bar.end ? bar.end.t - bar.t : Number.POSITIVE_INFINITY
}
