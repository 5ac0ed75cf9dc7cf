// Draws the stills while the page is being bundled.
import { join } from 'node:path'
import type { LocalizedText } from '../../src/text/localizedText.ts'
import { runInThread } from '../runInThread.ts'

/** The SVG of each figure, in order, by the id of its lesson. */
export type FigureStills = Record<string, readonly LocalizedText[]>

export interface Stills {
  readonly figures: FigureStills
  /** What the app shows while it loads, by the ids of src/app/ui/lazy/firstStill.ts. */
  readonly firstPictures: Record<string, LocalizedText>
}

export function drawStills(): Promise<Stills> {
  return runInThread(join(import.meta.dirname, 'stills.worker.ts'))
}
