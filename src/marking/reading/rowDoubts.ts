// Finds the reasons to doubt a row of a table: a status that says it was not submitted, or signs that the export lost a
// link.
import { looksLikeLink } from '../../runs/links/findLinks.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import * as texts from '../doubtTexts.ts'
import type { Column, Columns } from './columns.ts'
import { explanationIn, hasOtherAddress } from './explanation.ts'
import type { Row } from './findTable.ts'
import {
  asksForExplanation,
  isAnswerHeading,
  isOnlineText,
  isQuizResponse,
  isStatus,
  normalize,
  wordsOf,
} from './headings.ts'
import type { ClassTable, Doubt, Submission } from './submission.ts'
import { isWorksheet } from './worksheet.ts'

/** The statuses of an assignment or a quiz attempt that the student could still change, or never submitted. */
const NOT_SUBMITTED =
  /\b(?:draft|reopened|in progress|never submitted|brouillon|rouvert|en cours|jamais|entwurf|borrador|bozza|rascunho|concept)\b/
const LATE = /\b(?:late|overdue|retard|spat|spater|verspatet|despues|retraso|ritardo|atrasado|laat)\b/
/** Matches the status of a student who handed in nothing, and the absence of a status. */
const NOTHING_SUBMITTED = /^(?:no (?:submission|attempt)|pas de|aucune?|rien)\b|^$/

/** Moodle's string `gradedfollowupsubmit`, in its present and former English wordings, and in French. */
const RESUBMITTED = /\b(?:resubmitted|follow up submission|travail supplementaire)\b/

/** An address in an answer may lead to a better one. */
export const UNREAD_ADDRESS: Doubt = { when: 'unsolved', why: texts.otherAddress, unread: 'address' }

interface RowStatus {
  /** The row's status if it is a draft or is late, and otherwise ''. */
  readonly submissionStatus: string
  readonly doubts: readonly Doubt[]
}

export function readStatus(cells: Row, allColumns: readonly Column[]): RowStatus {
  const status = statusOf(cells, allColumns)
  // In a worksheet, a later part can be a marking workflow's state, such as « En cours d'évaluation ».
  const isDraft = NOT_SUBMITTED.test(normalize(isWorksheet(allColumns) ? status.split(' - ', 1).join() : status))
  return {
    submissionStatus: isDraft || LATE.test(normalize(status)) ? status : '',
    doubts: isDraft ? [{ when: 'always', why: texts.notSubmitted }] : [],
  }
}

/** Whether Moodle's status says that the student changed their submission after it was graded. */
export function isResubmitted(cells: Row, allColumns: readonly Column[]): boolean {
  return RESUBMITTED.test(normalize(statusOf(cells, allColumns)))
}

function statusOf(cells: Row, allColumns: readonly Column[]): string {
  const column = allColumns.find(({ heading }) => isStatus(wordsOf(heading)))
  // Moodle joins the parts of a status with dashes, even the empty ones: "Submitted for grading - 3 days late -  - ".
  return ((column && cells[column.index]) ?? '')
    .replace(/\s+/g, ' ')
    .replace(/(?: -)+ ?$/, '')
    .trim()
}

/** Whether Moodle's status says that the student handed something in. */
export function hasSubmitted(submission: Submission, { rows, columns }: ClassTable): boolean {
  const cells = rows.find(({ row }) => row === submission.row)?.cells ?? []
  return !NOTHING_SUBMITTED.test(normalize(statusOf(cells, columns)))
}

/** Moodle's worksheet does not show attachments, so any answer that a row lacks may be in one. */
export function doubtAttachments(submission: Submission, table: ClassTable): Submission {
  const isAbsent = submission.links.length === 0 && !hasSubmitted(submission, table)
  // Any other doubt already leaves those marks empty, whatever was assigned.
  if (isAbsent || submission.doubts.some(({ when }) => when !== 'missing')) return submission
  return { ...submission, doubts: [...submission.doubts, { when: 'unattempted', why: texts.mayBeAttached }] }
}

/** A link without a name may continue the row above it, or belong to a student who seems to have handed in nothing. */
export function doubtUnnamedLinks(submissions: readonly Submission[]): Submission[] {
  const isUnnamed = (submission?: Submission) => submission?.name === '' && submission.links.length > 0
  const unnamed = submissions.filter(isUnnamed).map(({ row }) => row)
  return submissions.map((submission, index) => {
    const next = submissions[index + 1]
    const rows = submission.links.length === 0 ? unnamed : next && isUnnamed(next) ? [next.row] : []
    const doubts: Doubt[] = [
      ...(rows.length > 0 ? [{ when: 'unattempted', why: texts.unnamedLinkNearby(rows) } as const] : []),
      ...(next?.name === '' && next.hasAddress && next.links.length === 0
        ? [{ when: 'missing', why: texts.unnamedLinkNearby([next.row]) } as const]
        : []),
    ]
    return submission.name === '' ? submission : { ...submission, doubts: [...submission.doubts, ...doubts] }
  })
}

/** An address that is no run may lead to an answer that the student seems to lack, such as an uploaded program. */
export function findOtherAddresses(cells: Row, searched: readonly Column[], { links }: Columns): Doubt[] {
  return searched
    .filter(({ index }) => hasOtherAddress(cells[index] ?? ''))
    .map((column) => ({
      when: 'missing',
      why: links.some(({ index }) => index === column.index) ? texts.otherAddress : texts.addressInColumn(column),
    }))
}

/** Returns the doubts about links that the student may have handed in, but that are not in the row. */
export function findLostLinks(cells: Row, { links, explanations }: Columns): Doubt[] {
  const hasLink = links.some(({ index }) => looksLikeLink(cells[index] ?? ''))
  const answerColumns = explanations.filter(
    ({ heading }) => !hasLink || (isAnswerHeading(heading) && !asksForExplanation(wordsOf(heading))),
  )
  return [...links, ...answerColumns].flatMap(({ index, heading }): Doubt[] => {
    const why = explainLostLink(cells[index] ?? '', wordsOf(heading))
    if (why === texts.otherAddress) return [UNREAD_ADDRESS]
    return why ? [{ when: 'unattempted', why }] : []
  })
}

function explainLostLink(cell: string, heading: string): LocalizedText | null {
  const words = explanationIn(cell)
  if (words === '') return null
  if (/https?:\/\//i.test(words)) return texts.otherAddress
  const hasLink = looksLikeLink(cell)
  if (isQuizResponse(heading)) return texts.lostByQuiz(hasLink)
  // The step of Moodle's export that strips the tags also turns line breaks into spaces (`format_text` in
  // lib/tablelib.php). A text that still has line breaks or anchors did not go through it.
  if (isOnlineText(heading) && !(hasLink && /\n|<a\s/i.test(cell))) return texts.lostByWorksheet(hasLink)
  return hasLink ? null : texts.lostByTable
}
