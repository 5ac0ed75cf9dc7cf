// A plan whose file is hosted beside index.html, at `plans/week-3.json`, has the short address `#/plan?name=week-3`.
import { PLAN_LINK_ID } from './isPlan.ts'

export const PLAN_NAME_MAX = 60

/** A name has neither dots nor slashes, so an address can reach no other path. */
export function isPlanName(text: string): boolean {
  return /^[a-z\d-]+$/.test(text) && text.length <= PLAN_NAME_MAX
}

export function shortAddress(name: string): string {
  return `#/${PLAN_LINK_ID}?name=${name}`
}

/** Relative to the page. */
export function hostedFilePath(name: string): string {
  return `plans/${name}.json`
}

/** Returns the name in an address as Faultline writes it. `readShortAddress` also reads one that was typed or pasted. */
export function planNameFromHash(hash: string): string | undefined {
  const name = /^#\/plan\?name=([^&]*)/.exec(hash)?.[1]
  return name !== undefined && isPlanName(name) ? name : undefined
}

/** Returns the site of a page: its folder, without the number that Moodle changes at each save. */
export function siteOf(path: string): string {
  return `${path.replace(/\/([^/]*\.html?)?$/, '')}/`.replace(/(\/mod_resource\/content\/)\d+\//, '$1')
}
