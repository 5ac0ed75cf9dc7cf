// Decides what becomes of one student's grade in Moodle. A grade that is already there may be the teacher's own decision.
import { parsePoints, toHundredths } from './points.ts'
import { isFilled } from './reading/findTable.ts'
import { isResubmitted } from './reading/rowDoubts.ts'
import type { Worksheet } from './reading/worksheet.ts'
import type { Score } from './score.ts'

export interface MoodleGrade {
  /** The points scaled to the maximum grade, or null if the student is absent or the teacher must decide. */
  readonly computed: number | null
  /** The grade in the worksheet, as it is written there, if it differs from the computed one. */
  readonly earlier: string | null
  /** True if Moodle says that the student has submitted again since that grade, which is then replaced. */
  readonly isResubmitted: boolean
  /** True if the earlier grade stays. */
  readonly isKept: boolean
}

/** `mayReplace` tells whether the teacher agreed to replace this earlier grade. */
export function moodleGradeOf(
  { earned, maximum, isAbsent }: Score,
  row: number,
  { rows, columns, gradeIndex, maximumGrade }: Worksheet,
  mayReplace: (earlier: string) => boolean,
): MoodleGrade {
  const cells = rows.find((candidate) => candidate.row === row)?.cells
  if (!cells || maximum === 0 || earned === null || isAbsent)
    return { computed: null, earlier: null, isResubmitted: false, isKept: false }
  const computed = Math.min(maximumGrade, toHundredths((maximumGrade * earned) / maximum))
  const cell = cells[gradeIndex]?.trim() ?? ''
  const earlier = isFilled(cell) && !isGrade(cell, computed) ? cell : null
  const resubmitted = isResubmitted(cells, columns)
  return {
    computed,
    earlier,
    isResubmitted: resubmitted,
    isKept: earlier !== null && !resubmitted && !mayReplace(earlier),
  }
}

/** Whether a cell of the worksheet has this grade, to the nearest hundredth. */
export function isGrade(cell: string, grade: number): boolean {
  return toHundredths(parsePoints(cell) ?? Number.NaN) === grade
}
