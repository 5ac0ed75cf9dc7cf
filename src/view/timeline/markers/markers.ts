// Converts interventions to markers on the time axis, and applies the edits that dragging a marker makes.

import { type Intervention, startTime } from '../../../sim/intervention.ts'
import { categoryOf, isRequestOrAction } from '../../../sim/interventionCategory.ts'
import { endTime } from '../../../sim/interventions/activeFaults.ts'
import { shownKindOf } from '../../../sim/interventions/nodeLinks.ts'
import { describeIntervention, describeInterventionWithTime } from '../../../sim/interventions/wording/describe.ts'
import { KIND_WORDING } from '../../../sim/interventions/wording/kinds.ts'
import { interventionTitle, type Wording } from '../../../sim/interventions/wording/wording.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import type { MarkerKind } from './markerShapes.ts'

export interface Marker {
  /** The index in the run's list of interventions or notes. */
  readonly index: number
  readonly kind: MarkerKind
  /** The full description, including the time. */
  readonly text: string
  /** The description without the time, which the marker's position already shows. */
  readonly label: string
  /** A word or two, for when `label` does not fit. */
  readonly shortLabel: string
  /** When it starts, in µs. */
  readonly from: number
  /** When its effect ends, in µs. Null if it is instantaneous. */
  readonly to: number | null
}

/** Returns one marker per intervention, in the same order, with times clamped to the end of the run. */
export function interventionMarkers(
  interventions: readonly Intervention[],
  untilUs: number,
  wording: Wording,
): readonly Marker[] {
  return interventions.map((intervention, index) => {
    const to = endOf(intervention, interventions)
    return {
      index,
      kind: categoryOf(intervention),
      text: describeInterventionWithTime(intervention, wording),
      label: describeIntervention(intervention, wording),
      shortLabel:
        interventionTitle(intervention, wording) ?? KIND_WORDING[shownKindOf(intervention)].shortName[wording.lang],
      from: Math.min(startTime(intervention), untilUs),
      to: to === null ? null : Math.min(to, untilUs),
    }
  })
}

/** Requests and operator actions have their own row, so that they never hide a fault or take the room for its label. */
export function isInRequestRow({ kind }: Pick<Marker, 'kind'>): boolean {
  return kind !== 'note' && isRequestOrAction(kind)
}

export function hasRequestRow(interventions: readonly Intervention[]): boolean {
  return interventions.some((intervention) => isRequestOrAction(categoryOf(intervention)))
}

/** Returns the labels for a pin that stands for these markers, from the longest to the shortest. */
export function labelsOf(markers: readonly Marker[]): readonly string[] {
  const join = (labels: readonly string[]) => [...new Set(labels)].join(' · ')
  return [join(markers.map(({ label }) => label)), join(markers.map(({ shortLabel }) => shortLabel))]
}

/** Returns the kind of pin that stands for these markers. A fault is never hidden behind a repair. */
export function leadingKind(markers: readonly Marker[]): MarkerKind {
  return markers.some(({ kind }) => kind === 'fault') ? 'fault' : (markers[0] as Marker).kind
}

/** When the intervention's effect ends (µs), or null if it is instantaneous. */
function endOf(intervention: Intervention, all: readonly Intervention[]): number | null {
  return 'from' in intervention || intervention.kind === 'partition' ? endTime(intervention, all) : null
}

/** Returns a copy that ends at `t` µs, but at least 1 ms after it starts. */
export function withEndTime(intervention: Extract<Intervention, { from: number }>, t: number): Intervention {
  return { ...intervention, to: Math.max(t, intervention.from + US_PER_MS) }
}
