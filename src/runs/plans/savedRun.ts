// Turns a run's link or file into a part of a course plan. Until it is given a title, the part is named after its
// situation, or else its pattern.

import { findStory } from '../../pattern-api/prediction.ts'
import { PATTERN_NOT_LOADED } from '../../patterns/loadPattern.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { decodeText } from '../files/decodeText.ts'
import { fileTooLarge } from '../files/fileErrorTexts.ts'
import { readRunFile } from '../files/readRunFile.ts'
import { FILE_READ_MAX } from '../files/runFile.ts'
import { readLessonLink } from '../links/lessonLink.ts'
import { type LinkReadResult, readLink, writeLink } from '../links/link.ts'
import { stepIdInAddress } from '../links/walkthroughLink.ts'
import { loadPatternOf } from '../patternOfRun.ts'
import type { ReadResult } from '../reading/draft.ts'
import { situationOf } from '../scripts/situationOf.ts'
import { loadStoryPattern } from '../walkthroughs/loadStoryPattern.ts'
import { lessonInsteadOfRun } from './errorTexts.ts'
import { DEFAULT_MINUTES, type SimulationPart } from './plan.ts'

export type PartResult<Part = SimulationPart> = Part | { readonly why: LocalizedText }

/** A link to a story gives that story from its step, and any other link a saved run. */
export async function partFromLink(text: string): Promise<PartResult> {
  if (readLessonLink(text.slice(text.indexOf('#')))) return { why: lessonInsteadOfRun }
  return toPart(await readLink(text))
}

export async function partFromFile(file: Blob): Promise<PartResult> {
  if (file.size > FILE_READ_MAX) return { why: fileTooLarge }
  const decoded = decodeText(new Uint8Array(await file.arrayBuffer()))
  return 'why' in decoded ? decoded : toPart(await readRunFile(decoded.text))
}

async function toPart(result: ReadResult | LinkReadResult): Promise<PartResult> {
  if (!result.ok) return { why: result.why }
  const { run, comparison = null, atUs, walkthrough } = { atUs: null, walkthrough: undefined, ...result }
  const pattern = await loadPatternOf(run)
  if (!pattern) return { why: PATTERN_NOT_LOADED }
  const common = { pattern: run.pattern, title: pattern.card.title, minutes: DEFAULT_MINUTES }
  if (walkthrough) {
    const story = findStory(await loadStoryPattern(run.pattern, walkthrough.id), walkthrough.id)
    const step = story && stepIdInAddress(story, walkthrough.step)
    return { kind: 'story', id: walkthrough.id, ...(step && { step }), ...common }
  }
  const { hash } = await writeLink(run, pattern, { atUs, comparison })
  return { kind: 'run', link: hash, ...common, title: situationOf(run, pattern)?.title ?? common.title }
}
