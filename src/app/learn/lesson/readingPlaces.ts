// Where the reader was in each lesson page of this tab's history. A place is relative to a section, so that it survives
// a change of language or of window size.
import { createStoredValue } from '../../../session/persistence/storedValue.ts'
import { type Fields, versionedFormat } from '../../../session/persistence/versionedFormat.ts'

export interface Place {
  /** The id of a section, or '' for what precedes the first one. */
  readonly section: string
  /** How far through the section the reader is, from 0 to 1. */
  readonly fraction: number
}

interface SavedPlace extends Place {
  readonly lesson: string
  readonly entryId: number
}

const MAX_PLACES = 50

/** The latest place comes first. */
const stored = createStoredValue(
  'faultline.reading',
  versionedFormat({ version: 1, scope: 'tab', parse: (fields) => ({ places: parsePlaces(fields) }) }),
)

/** Leaves out whatever it cannot read. */
export function parsePlaces({ places }: Fields): readonly SavedPlace[] {
  return Array.isArray(places) ? places.filter(isPlace) : []
}

function isPlace(place: Partial<SavedPlace> | null): boolean {
  return typeof place?.section === 'string' && Number.isFinite(place.fraction)
}

export function savePlace(place: SavedPlace): void {
  stored.update(({ places }) => ({
    places: [place, ...places.filter(({ entryId }) => entryId !== place.entryId)].slice(0, MAX_PLACES),
  }))
}

/** Returns the place saved for a history entry or, without `entryId`, the latest place in the lesson. */
export function findPlace(lesson: string, entryId?: number): Place | undefined {
  const { places } = stored.read()
  return places.find((place) => place.lesson === lesson && (entryId === undefined || place.entryId === entryId))
}
