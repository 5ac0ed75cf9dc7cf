// What each part of a homework is worth.

/** The points for each assigned challenge or exercise and, if the teacher marks it, for the `EXPLANATION`. */
export type Points = ReadonlyMap<string, number>

/** The id of the written explanation, as a part of the homework. Only the teacher can mark it. */
export const EXPLANATION = 'explanation'

export const DEFAULT_POINTS = 1

/** Parses a number that is not negative, with a decimal point or comma. Returns null for anything else. */
export function parsePoints(text: string): number | null {
  return /^(?:\d{1,6}(?:[.,]\d*)?|[.,]\d+)$/.test(text.trim()) ? Number(text.replace(',', '.')) : null
}

export function totalPoints(points: Points): number {
  return [...points.values()].reduce((sum, value) => sum + value, 0)
}

export function toHundredths(value: number): number {
  return Math.round(100 * value) / 100
}
