// Turns a student's marks into points, with the teacher's own decisions on top.
import { describeDoubts, trustedMarkOf } from './doubts.ts'
import { COMMENT } from './hashAnswer.ts'
import { isJudged } from './linkResult.ts'
import { isMissing } from './missing.ts'
import { EXPLANATION, type Points, parsePoints, totalPoints } from './points.ts'
import type { Student } from './student.ts'
import { adjustmentOf, type StudentAdjustment } from './studentAdjustment.ts'

/** The points for a challenge, an exercise or the explanation. */
export interface PartScore {
  readonly id: string
  readonly maximum: number
  /** The points without the teacher's entry, or null if the teacher must decide. */
  readonly computed: number | null
  /** Null if the teacher must decide, or typed something that is not a number from 0 to `maximum`. */
  readonly earned: number | null
  readonly isAdjusted: boolean
  /** True if no answer was found, and the teacher entered no points. */
  readonly isMissing: boolean
  /** True if the answer changed after the teacher entered the points. */
  readonly isOutdated: boolean
  /** The teacher's points, scaled to `maximum`, if they were entered when the part had another weight. */
  readonly rescaled: number | null
}

export interface Score {
  readonly parts: readonly PartScore[]
  /** Null if one of the parts is, or if the score is outdated. */
  readonly earned: number | null
  readonly maximum: number
  /** True if the total waits for more than a decision about the missing answers. */
  readonly needsMarking: boolean
  /** True if the student handed in nothing and the teacher entered no points. */
  readonly isAbsent: boolean
  /** True if the answer changed after the teacher entered points or a comment, which they must confirm or clear. */
  readonly isOutdated: boolean
  /** Empty while the score is outdated. */
  readonly comment: string
}

export function scoreOf(
  student: Student,
  points: Points,
  missingAsZero: boolean,
  adjustment: StudentAdjustment = adjustmentOf(student, {}),
): Score {
  const isEmpty =
    !student.sameStudent &&
    student.links.every((link) => link.link === null && isJudged(link)) &&
    describeDoubts(student, []).length === 0
  const { outdated } = adjustment
  const parts = [...points].map(([id, maximum]): PartScore => {
    const hasConflict = adjustment.conflicts[id] !== undefined
    const lacksAnswer = maximum > 0 && !hasConflict && (id === EXPLANATION ? isEmpty : isMissing(student, id))
    const foundMark = id === EXPLANATION ? (isEmpty ? 0 : null) : trustedMarkOf(student, id)
    const mark = hasConflict || (lacksAnswer && !missingAsZero) ? null : foundMark
    const computed = maximum === 0 ? 0 : mark === null ? null : mark * maximum
    const typed = adjustment.points[id]?.trim() ?? ''
    const outOf = adjustment.bases?.[id]?.maximum ?? maximum
    const part = { id, maximum, computed, earned: computed, isAdjusted: false, isOutdated: false, rescaled: null }
    // Points out of zero say nothing about the answer.
    if (typed === '' || (outOf === 0 && maximum > 0)) return { ...part, isMissing: lacksAnswer }
    const parsed = parsePoints(typed)
    const rescaled = parsed === null || outOf === maximum ? null : (parsed / outOf) * maximum
    const isOutdated = outdated.includes(id)
    const earned = parsed === null || parsed > outOf || isOutdated ? null : (rescaled ?? parsed)
    return { ...part, earned, isAdjusted: true, isMissing: false, isOutdated, rescaled }
  })
  const isOutdated = outdated.includes(COMMENT) || parts.some((part) => part.isOutdated)
  const isDecided = !isOutdated && parts.every(({ earned }) => earned !== null)
  return {
    parts,
    earned: isDecided ? parts.reduce((sum, { earned }) => sum + (earned ?? 0), 0) : null,
    maximum: totalPoints(points),
    needsMarking: isOutdated || parts.some((part) => part.earned === null && !part.isMissing),
    isAbsent: isEmpty && !parts.some(({ isAdjusted }) => isAdjusted),
    isOutdated,
    comment: isOutdated ? '' : adjustment.comment.trim(),
  }
}
