// The result of verifying one link. It is kept apart from the replay, which the page leaves to its workers.

import type { Answer } from '../runs/grading/answer.ts'
import { describeGrade, type Grade } from '../runs/grading/gradeResult.ts'
import { findLinks } from '../runs/links/findLinks.ts'
import type { Language, LocalizedText } from '../text/localizedText.ts'
import { describeStartFailure, formatMark } from './explainGrade.ts'
import type { Doubt } from './reading/submission.ts'
import * as texts from './texts.ts'

export type Status = keyof typeof texts.CSV_STATUSES

export interface LinkResult {
  readonly status: Status
  /**
   * The status that the link gets when it is replayed with the current engine. Only set for a link from another engine
   * (status `old`) that could be replayed.
   */
  readonly replayStatus?: Status
  readonly solved: readonly string[]
  /** Why the link does not count, or a remark about its engine version. Null if the status is `solved`. */
  readonly why: LocalizedText | null
  /** The normalized link, from `#` on, or null if it could not be read. */
  readonly link: string | null
  readonly interventions: readonly string[]
  /** Only in a link that answers a task: the settings that the student changed, such as `R=2`. */
  readonly settings?: readonly string[]
  /** What the student added to a challenge or a task, in words, and the status in which a failed attempt ended. */
  readonly attempt?: LocalizedText
  /** The name of the attached file that the run or the program came from. */
  readonly file?: string
  /** The link as the student handed it in, without its site. Marking adds it, like `file`. */
  readonly source?: string
  /** Set if the link is that of a challenge or an exercise, to which the student added nothing. */
  readonly isUntouched?: true
  /** Set if the answer leaves so little choice that students who work alone are bound to share it. */
  readonly isCommon?: true
  /** Only in a link that answers an exercise. `item` is the exercise's name, as in `solved`. */
  readonly answer?: Required<Answer> & { readonly item: string }
  /** The result of that answer's checks, which `withGrade` adds. */
  readonly grade?: Grade
  /** Set if the link does not count, but may have been a solution. Marking moves it to the student's doubts. */
  readonly doubt?: Doubt
  /** Only in a link that answers a design challenge. `wiring` is its components and connections as JSON, without names. */
  readonly design?: { readonly item: string; readonly wiring: string }
}

export function withGrade(result: LinkResult, grade: Grade): LinkResult {
  if (grade.passed && result.answer) return { ...result, grade, status: 'solved', solved: [result.answer.item] }
  if (grade.error) return { ...result, grade, status: 'too-long', why: grade.error }
  const summary = describeStartFailure(grade) ?? describeGrade(grade)
  return { ...result, grade, status: 'unsolved', why: texts.partialMark(formatMark(grade), summary) }
}

export function resultWithoutRun(status: Status, why: LocalizedText): LinkResult {
  return { status, solved: [], why, link: null, interventions: [] }
}

/** The statuses of links that could not be judged, and which may therefore be correct. */
const NOT_JUDGED: readonly Status[] = ['cut', 'unreadable', 'too-long']

export function isJudged({ status, replayStatus }: LinkResult): boolean {
  return !NOT_JUDGED.includes(status === 'old' ? (replayStatus ?? 'unreadable') : status)
}

/** The link of an assignment, as it was set, is no attempt at it. */
export function isAttempt({ status, isUntouched }: LinkResult): boolean {
  return status !== 'foreign' && !isUntouched
}

/** Returns the items that a link solves or, failing that, the one that it attempts. */
export function itemsOf({ solved, answer, design, link }: LinkResult): readonly string[] {
  if (solved.length > 0) return solved
  if (answer) return [answer.item]
  if (design) return [design.item]
  return findLinks(link ?? '').flatMap(({ id, params }) => {
    const { challenge, exercise = challenge } = Object.fromEntries(params)
    return exercise ? [`${id}/${exercise}`] : []
  })
}

/**
 * Returns the label for a link's status. For a link from an older engine it also says whether the challenge is solved,
 * because after an upgrade a whole class has such links.
 */
export function statusLabel({ status, replayStatus, design }: LinkResult, language: Language): string {
  if (design && status === 'altered') return texts.againstTheRules[language]
  const label = texts.STATUS_LABELS[status][language]
  return replayStatus === 'solved' || replayStatus === 'unsolved'
    ? `${texts.STATUS_LABELS[replayStatus][language]} (${label})`
    : label
}
