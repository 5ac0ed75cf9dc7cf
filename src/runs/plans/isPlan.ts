// Tells course plans from runs. It is separate from the parsers, which are only loaded once a plan has been recognised.
import { findLinks } from '../links/findLinks.ts'

/** A plan's link has this id where a run's link has a pattern's: `#/plan?z=…&end`, or `#/plan?name=…`. */
export const PLAN_LINK_ID = 'plan'

/** True if the first link in the text is a plan's, even a damaged one. */
export function isPlanLink(text: string): boolean {
  return findLinks(text.slice(0, 2000), 1)[0]?.id === PLAN_LINK_ID
}

/** True if the text has a plan file's version field, even if the rest is damaged. */
export function isPlanFile(text: string): boolean {
  return /\bfaultlinePlan\W?\s*:/.test(text)
}
