// A course plan, either built in or assembled by a teacher. Its texts are plain text, never markup. A text that a user
// typed is the same in both languages.
import type { LocalizedText } from '../../text/localizedText.ts'

/** What a file or a link holds. It has no id, so a received plan can never replace another. */
export interface PlanContent<Part extends PlanPart = PlanPart> {
  readonly title: LocalizedText
  /** What students should be able to do afterwards, one objective per line. */
  readonly objectives?: LocalizedText | undefined
  readonly notes?: LocalizedText | undefined
  readonly parts: readonly Part[]
}

export interface Plan<Part extends PlanPart = PlanPart> extends PlanContent<Part> {
  readonly id: string
  /** In a textbook chapter's plan, the rest of the chapter's material. A copy does not keep it. */
  readonly extras?: readonly SimulationPart[]
  /** Likewise, the name of the whole chapter, which may have two plans. */
  readonly chapterName?: LocalizedText
  /** Set for the browser's copy of a hosted plan. `receivedAt` is in ms since 1970. */
  readonly hosted?: { readonly name: string; readonly receivedAt: number }
}

/** It has neither slides nor lessons. */
export type BuiltInPlan = Plan<SimulationPart>

export const PART_KINDS = [
  'story',
  'task',
  'checkedTask',
  'challenge',
  'practice',
  'exercise',
  'lesson',
  'run',
  'slide',
] as const

export type PlanPart = LinkedPart | SlidePart

/** A part that exists outside its plan, and so has a link and a progress of its own. */
export type LinkedPart = SimulationPart | LessonPart

/** A part that belongs to one pattern. */
export type SimulationPart = StoryPart | TaskPart | ChallengePart | PracticePart | ExercisePart | RunPart

interface BasePart {
  /** A single line. In a built-in plan, it is usually the question that the part answers. */
  readonly title: LocalizedText
  /** The time to allow in class, including time to think. */
  readonly minutes: number
  readonly notes?: LocalizedText | undefined
}

interface BaseSimulationPart extends BasePart {
  /** The pattern's id, or `primer` for the primer's story. */
  readonly pattern: string
}

export interface StoryPart extends BaseSimulationPart {
  readonly kind: 'story'
  readonly id: string
  /** The id of the step at which it starts, unless that is its first. */
  readonly step?: string
}

/** A situation to experiment with in the lab. Its instructions are free text, so nothing checks the result. */
export interface TaskPart extends BaseSimulationPart {
  readonly kind: 'task'
  /** The situation's id. */
  readonly id: string
  /** What to try, and what to hand in. */
  readonly instructions: LocalizedText
}

/** One of a pattern's `challenges` or `tasks`. They are opened and judged in the same way. */
interface ChallengePart extends BaseSimulationPart {
  readonly kind: 'challenge' | 'checkedTask'
  readonly id: string
}

/** One kind of the pattern's practice questions. It opens no run. */
export interface PracticePart extends BaseSimulationPart {
  readonly kind: 'practice'
  readonly id: string
}

/** A programming exercise. */
export interface ExercisePart extends BaseSimulationPart {
  readonly kind: 'exercise'
  readonly id: string
}

/** A run that the teacher prepared. */
interface RunPart extends BaseSimulationPart {
  readonly kind: 'run'
  /** The fragment of the run's link, starting with `#/`. */
  readonly link: string
}

/** A lesson, which may be a comparison, or one of its sections. */
export interface LessonPart extends BasePart {
  readonly kind: 'lesson'
  readonly id: string
  /** The id of a heading. */
  readonly section?: string
}

/** The teacher's own words. */
export interface SlidePart extends BasePart {
  readonly kind: 'slide'
  /** One point per line. A slide may have only its title. */
  readonly points?: LocalizedText | undefined
}

export function isLinked(part: PlanPart): part is LinkedPart {
  return part.kind !== 'slide'
}

export function isSection(part: PlanPart): part is LessonPart & { readonly section: string } {
  return part.kind === 'lesson' && part.section !== undefined
}

export function isSimulation(part: PlanPart): part is SimulationPart {
  return part.kind !== 'slide' && part.kind !== 'lesson'
}

/**
 * The most parts in a plan, minutes in a part, and characters in each text. A task's instructions must leave room for
 * its title in one of a run's notes.
 */
export const PLAN_LIMITS = {
  parts: 100,
  minutes: 600,
  title: 120,
  objectives: 600,
  slide: 600,
  notes: 2000,
  instructions: 450,
} as const

export const DEFAULT_MINUTES = 5

export function untranslated(text: string): LocalizedText {
  return { en: text, fr: text }
}

/** Returns the lines of a slide or of a plan's objectives, without the blank ones. */
export function listPoints(text: string = ''): string[] {
  return text.split('\n').flatMap((line) => line.trim() || [])
}

export function hasNotes(plan: PlanContent): boolean {
  return [plan, ...plan.parts].some(({ notes }) => notes)
}

/** Returns the plan as students should receive it. */
export function withoutNotes<Content extends PlanContent>(plan: Content): Content {
  return { ...plan, notes: undefined, parts: plan.parts.map((part) => ({ ...part, notes: undefined })) }
}

export function totalMinutes(parts: readonly PlanPart[]): number {
  return parts.reduce((sum, { minutes }) => sum + minutes, 0)
}
