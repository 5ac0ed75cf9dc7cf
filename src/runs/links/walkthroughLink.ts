// Links to a step of a walkthrough, such as `#/leader-election?story=one-leader-or-two&step=partition`. The step
// determines the run. `&plan=copies` names the course plan that the walkthrough was opened from, so that the page can
// offer the plan's next item.

import type { Step, Walkthrough } from '../../pattern-api/walkthrough.ts'
import { PATTERN_NOT_LOADED } from '../../patterns/loadPattern.ts'
import { unknownName } from '../../sim/interventions/syntax/unknownName.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import * as errorTexts from '../reading/errorTexts.ts'
import { END_MARKER, type ExtractedLink } from './findLinks.ts'

/** Identifies a step of a walkthrough. `id` is the walkthrough's id, and `step` counts from 0. */
export interface StepRef {
  readonly id: string
  readonly step: number
  /**
   * The id of the course plan being followed. It is not validated here, because plans are defined by the start page.
   */
  readonly plan?: string
}

/** What a link to a walkthrough contains. It names its step, because an index changes when steps are added. */
export interface WalkthroughLink extends Omit<StepRef, 'step'> {
  /** Null for a link to the walkthrough as a whole, which opens whichever step comes first. */
  readonly stepId: string | null
}

/** Returns the link's fragment, including the `#`. */
export function writeWalkthroughLink(pattern: string, { id, stepId, plan }: WalkthroughLink): string {
  const query = new URLSearchParams({ story: id })
  if (stepId !== null) query.append('step', stepId)
  if (plan !== undefined) query.append('plan', plan)
  return `#/${pattern}?${query}`
}

/** Returns the step's id for the page's own address. At the first step, that address stands for the whole walkthrough. */
export function stepIdInAddress({ steps }: Walkthrough, index: number): string | null {
  return index === 0 ? null : (steps[index]?.id ?? null)
}

type LinkedStep =
  | { readonly walkthrough: Walkthrough; readonly step: Step; readonly ref: StepRef }
  /** `firstStep` is set if the walkthrough exists but the step does not. */
  | { readonly why: LocalizedText; readonly firstStep?: StepRef }

/** Finds the walkthrough and step that a link's parameters name. */
export async function findLinkedStep(
  params: ExtractedLink['params'],
  walkthroughs: readonly Walkthrough[],
): Promise<LinkedStep> {
  const { story = '', step: name, plan, ...otherParams } = Object.fromEntries(params)
  const [unexpected] = Object.keys(otherParams).filter((param) => param !== END_MARKER)
  if (unexpected !== undefined) return { why: errorTexts.notAllowedInWalkthroughLink(unexpected) }
  const walkthrough = walkthroughs.find(({ id }) => id === story)
  if (!walkthrough) return { why: unknownName(STORY_NOUN, story, idsOf(walkthroughs)) }
  const firstStep = { id: walkthrough.id, step: 0, ...(plan !== undefined && { plan }) }
  const index = name === undefined ? 0 : await findStepIndex(walkthrough, name)
  if (index === null) return { why: PATTERN_NOT_LOADED }
  const step = walkthrough.steps[index]
  if (!step) return { why: unknownName(STEP_NOUN, name ?? '', idsOf(walkthrough.steps)), firstStep }
  return { walkthrough, step, ref: { ...firstStep, step: index } }
}

/**
 * `name` is a step's id, or its number in an older link. A number that was never released counts the current steps.
 * Returns null if the table of released numbers could not be downloaded.
 */
async function findStepIndex(walkthrough: Walkthrough, name: string): Promise<number | null> {
  if (!/^\d+$/.test(name)) return indexOfStep(walkthrough, name)
  const table = await import('./numberedSteps.ts').catch(() => null)
  if (!table) return null
  const position = Number(name) - 1
  const releasedId = table.NUMBERED_STEPS.get(walkthrough.id)?.split(' ')[position]
  return releasedId === undefined ? position : indexOfStep(walkthrough, releasedId)
}

/** Also finds a step by an id that it used to have. Returns -1 if there is none. */
export function indexOfStep({ steps }: Pick<Walkthrough, 'steps'>, id: string): number {
  return steps.findIndex((step) => step.id === id || step.formerIds?.includes(id))
}

const idsOf = (list: readonly { readonly id: string }[]) => list.map(({ id }) => id)

const STORY_NOUN: LocalizedText = { en: 'story', fr: 'd’histoire' }
const STEP_NOUN: LocalizedText = { en: 'story step', fr: 'd’étape' }
