// What a learner has done. Every record has the time at which it was made, so two copies merge without a conflict.
// Keys that this version does not know are carried along like any other.

/** Names something that a learner can finish or answer, such as `lesson:saga` or `story:saga/half-done`. */
export type ProgressKey = `${string}:${string}`

export interface Dated {
  /** In ms since 1970. */
  readonly at: number
}

/** Where the learner stopped in a story or a lesson. */
export interface Place extends Dated {
  /** The id of the story's step or of the lesson's section. */
  readonly part: string
  /** The id of the course plan that the story or the section was opened from. */
  readonly plan?: string
}

/** The learner's latest answer to a story's question, or to a case of practice. A skipped question is recorded as not right. */
export interface Answer extends Dated {
  readonly right: boolean
}

/** The learner's latest score in the quiz of a textbook's chapter. */
export interface Score extends Dated {
  readonly right: number
  readonly count: number
}

export type Records<T extends Dated> = Readonly<Record<ProgressKey, T>>

export interface Progress {
  readonly done: Records<Dated>
  readonly places: Records<Place>
  readonly answers: Records<Answer>
  readonly scores: Records<Score>
}

export const NO_PROGRESS: Progress = { done: {}, places: {}, answers: {}, scores: {} }

export const lessonKey = (pattern: string): ProgressKey => `lesson:${pattern}`
export const sectionKey = (lesson: string, section: string): ProgressKey => `lesson:${lesson}/${section}`
export const storyKey = (pattern: string, story: string): ProgressKey => `story:${pattern}/${story}`
export const challengeKey = (pattern: string, challenge: string): ProgressKey => `challenge:${pattern}/${challenge}`
export const exerciseKey = (exercise: string): ProgressKey => `exercise:${exercise}`
export const practiceKey = (pattern: string, kind: string): ProgressKey => `practice:${pattern}/${kind}`
export const quizKey = (planId: string): ProgressKey => `quiz:${planId}`

export function caseKey(pattern: string, kind: string, caseId: string): ProgressKey {
  return `case:${pattern}/${kind}/${caseId}`
}

export function questionKey(pattern: string, story: string, step: string): ProgressKey {
  return `question:${pattern}/${story}/${step}`
}

export function splitKey(key: ProgressKey): { readonly kind: string; readonly ids: readonly string[] } {
  const [kind = '', ...ids] = key.split(/[:/]/)
  return { kind, ids }
}

export function listNewestFirst<T extends Dated>(records: Records<T>): readonly (readonly [ProgressKey, T])[] {
  return (Object.entries(records) as [ProgressKey, T][]).sort(([, first], [, second]) => second.at - first.at)
}

/** Keeps everything that either has, and the later of two records with the same key. Finishing ends a place. */
export function mergeProgress(first: Progress, second: Progress): Progress {
  const done = mergeRecords(first.done, second.done)
  const places = Object.entries(mergeRecords(first.places, second.places)).filter(([key]) => !(key in done))
  return {
    done,
    places: Object.fromEntries(places),
    answers: mergeRecords(first.answers, second.answers),
    scores: mergeRecords(first.scores, second.scores),
  }
}

function mergeRecords<T extends Dated>(first: Records<T>, second: Records<T>): Records<T> {
  const merged: Record<ProgressKey, T> = { ...first }
  for (const [key, record] of listNewestFirst(second)) if (record.at > (first[key]?.at ?? -1)) merged[key] = record
  return merged
}

/** Returns the time of the latest record, or null if there is none. */
export function lastActivity(progress: Progress): number | null {
  const times = Object.values(progress).flatMap((records: Records<Dated>) => listNewestFirst(records)[0]?.[1].at ?? [])
  return times.length === 0 ? null : Math.max(...times)
}

/** A chapter's plans share one quiz, so this returns the latest score of any of them. */
export function findLastScore({ scores }: Progress, planIds: readonly string[]): Score | undefined {
  return listNewestFirst(scores).find(([key]) => planIds.map(quizKey).includes(key))?.[1]
}
