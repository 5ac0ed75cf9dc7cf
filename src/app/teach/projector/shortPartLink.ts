import { partLink } from '../../../runs/plans/partLink.ts'
import type { LinkedPart } from '../../../runs/plans/plan.ts'

/** Leaves out a free-text task's instructions, which are on its slide, so that the link can be typed or scanned from afar. */
export function shortPartLink(part: LinkedPart): string {
  return part.kind === 'task' ? `#/${part.pattern}?situation=${part.id}` : partLink(part, 'en')
}
