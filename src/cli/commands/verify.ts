// The `verify` command: replays the links that a class handed in, and reports which challenges and exercises each student solved.

import { exerciseCards, unknownExercise } from '../../exercises/registry.ts'
import { describeDoubts } from '../../marking/doubts.ts'
import { writeFeedback } from '../../marking/feedback.ts'
import { InputError } from '../../marking/inputError.ts'
import { loadItemsOf } from '../../marking/items.ts'
import { type Marks, markClass } from '../../marking/marks.ts'
import { marksAsCsv, namesAndMarksAsCsv } from '../../marking/marksAsCsv.ts'
import { countedMarkOf, isMissing } from '../../marking/missing.ts'
import { moodleGradeOf } from '../../marking/moodleGrade.ts'
import { feedbackUpload, gradesUpload, type Upload } from '../../marking/moodleWorksheet.ts'
import { DEFAULT_POINTS, type Points, parsePoints, totalPoints } from '../../marking/points.ts'
import type { ClassFile } from '../../marking/reading/classFile.ts'
import { readClass, toClassSource } from '../../marking/reading/classSource.ts'
import type { Columns } from '../../marking/reading/columns.ts'
import { findWorksheet, type Worksheet } from '../../marking/reading/worksheet.ts'
import { describeOtherRows } from '../../marking/remarks.ts'
import { scoreOf } from '../../marking/score.ts'
import type { Student } from '../../marking/student.ts'
import { asWarning, noFeedbackColumn, noPoints, notAWorksheet } from '../../marking/texts.ts'
import { challengesAndTasks } from '../../pattern-api/challenge.ts'
import { unknownPattern } from '../../patterns/loadPattern.ts'
import { savedMarking } from '../../runs/files/fileErrorTexts.ts'
import { isMarkingFile } from '../../runs/files/isMarkingFile.ts'
import { findLinks } from '../../runs/links/findLinks.ts'
import { loadChallenges } from '../../runs/subjects/loadChallenges.ts'
import { unknownName } from '../../sim/interventions/syntax/unknownName.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { openFileOrFolder } from '../files.ts'
import { formatMissing, formatResults, formatSummary } from '../homework/print.ts'
import * as texts from '../homework/texts.ts'
import { workersFor } from '../homework/workers.ts'
import { type Io, printToStderr, UsageError } from '../io.ts'
import { type Options, parseOptions } from '../options.ts'
import { reserveOutputs, writeOutput } from '../outputs.ts'

type Paths = Readonly<Record<'csv' | 'marks' | 'moodle' | 'feedback', string | undefined>>

type InternalField =
  'keys' | 'doubts' | 'chosenIds' | 'sameStudent' | 'lookalikes' | 'lacksIdentifier' | 'written' | 'otherCells'

interface ReportedStudent extends Omit<Student, InternalField> {
  /** The mark for each challenge or exercise, from 0 to 1, or null if the teacher must decide. */
  readonly marks: Readonly<Record<string, number | null>>
  /** The assigned items at which the student has no attempt, and whose mark is not doubtful. */
  readonly missing: readonly string[]
  /** Why other marks are null, apart from the links that could not be judged. */
  readonly doubts: readonly LocalizedText[]
  /** Names the other rows that are, or may be, this student's. */
  readonly remarks: readonly LocalizedText[]
}

/** The report that `verify --json` prints. */
export interface VerifyReport extends Omit<Marks, 'students'> {
  readonly students: readonly ReportedStudent[]
  /** The number of the heading row, starting at 1. Null if there are no headings. */
  readonly headingRow: number | null
  /** The columns that were read, or null if the file was read line by line or is a folder. */
  readonly columns: Columns | null
  /** The name of the sheet that was read, or null if the file is not a workbook. */
  readonly sheet: string | null
  readonly warnings: readonly LocalizedText[]
}

/** Runs the command. The exit code is 0 regardless of what the students solved. */
export async function verify(args: readonly string[], io: Io): Promise<number> {
  const options = parseOptions(args, {
    challenge: 'values',
    exercise: 'values',
    name: 'values',
    link: 'values',
    id: 'values',
    sheet: 'value',
    points: 'values',
    'no-attachments': 'flag',
    'missing-as-zero': 'flag',
    'replace-grades': 'flag',
    json: 'flag',
    csv: 'value',
    marks: 'value',
    moodle: 'value',
    feedback: 'value',
  })
  try {
    await verifyFile(options, io)
    return 0
  } catch (error) {
    throw error instanceof InputError ? new UsageError(texts.withOption(error.text)) : error
  }
}

async function verifyFile(options: Options, io: Io): Promise<void> {
  const inputs = options.positionals
  if (inputs.length === 0 || inputs.length > 2) throw new UsageError(texts.oneInputFileRequired)
  const paths: Paths = {
    csv: options.value('csv'),
    marks: options.value('marks'),
    moodle: options.value('moodle'),
    feedback: options.value('feedback'),
  }
  const reader = reserveOutputs(paths, io)
  const challenges = await Promise.all(options.values('challenge').map(resolveChallenges))
  const assigned = [...new Set([...challenges.flat(), ...options.values('exercise').map(resolveExercise)])]
  const isForMoodle = paths.moodle !== undefined || paths.feedback !== undefined
  const isGraded = isForMoodle || paths.marks !== undefined || options.values('points').length > 0
  const points = isGraded ? resolvePoints(options.values('points'), assigned) : undefined

  const choice = {
    names: options.values('name'),
    links: options.values('link'),
    ids: options.values('id'),
    sheet: options.value('sheet'),
    noAttachments: options.flag('no-attachments'),
  }
  const source = await toClassSource(await Promise.all(inputs.map((path) => openFileOrFolder(path, reader))))
  if (source.table && isMarkingFile(source.table.bytes)) throw new UsageError(savedMarking)
  const file = await readClass(source, choice, assigned)
  if (file.sheetRequired) throw new InputError(file.sheetRequired)
  if (isForMoodle && !source.table) throw new UsageError(texts.worksheetRequired)
  const worksheet = isForMoodle ? requireWorksheet(file, paths) : null
  const warnings = file.warnings.map(texts.withOption)
  for (const warning of warnings) printToStderr(io, asWarning(warning))

  const json = options.flag('json')
  // With nothing assigned, no answer is owed.
  const missingAsZero = options.flag('missing-as-zero') || choice.noAttachments || assigned.length === 0
  const marks = await markAndPrint(file, assigned, missingAsZero, json ? { ...io, out: () => {} } : io)
  const { headingRow, columns, sheet } = file
  const students = marks.students.map((student) => reportStudent(student, marks.challenges, assigned, missingAsZero))
  const report: VerifyReport = { ...marks, students, headingRow, columns, sheet, warnings }
  if (json) io.out(`${JSON.stringify(report, null, 2)}\n`)
  if (paths.csv !== undefined)
    await writeTable(paths.csv, marksAsCsv(marks, io.language, { missingAsZero, points }), io)
  if (paths.marks !== undefined && points)
    await writeTable(paths.marks, namesAndMarksAsCsv(marks.students, io.language, { missingAsZero, points }), io)
  const replacesGrades = options.flag('replace-grades')
  if (worksheet && points) await writeUploads(worksheet, marks, { points, missingAsZero, replacesGrades }, paths, io)
}

function writeTable(path: string, csv: string, io: Io): Promise<void> {
  return writeOutput(path, [csv], io, { keepsFormer: true })
}

function requireWorksheet(file: ClassFile, { feedback }: Paths): Worksheet {
  const worksheet = findWorksheet(file) ?? { why: notAWorksheet }
  if ('why' in worksheet) throw new UsageError(worksheet.why)
  if (feedback !== undefined && worksheet.feedbackIndex < 0) throw new UsageError(noFeedbackColumn)
  return worksheet
}

/** Marks the class. The rows that are finished are printed before any long replay starts. */
async function markAndPrint(
  file: ClassFile,
  assigned: readonly string[],
  missingAsZero: boolean,
  io: Io,
): Promise<Marks> {
  const printed = new Set<number>()
  const marks = await markClass(file.submissions, {
    ...workersFor(io),
    assigned: assigned.length > 0 ? assigned : null,
    onLongReplays(finished, pendingRows) {
      io.out(formatResults(finished, assigned, io.language))
      for (const { row } of finished) printed.add(row)
      printToStderr(io, texts.longReplaysPending(pendingRows))
    },
  })
  const unprinted = marks.students.filter(({ row }) => !printed.has(row))
  const missing = formatMissing(marks.students, assigned, missingAsZero, io.language)
  io.out(formatResults(unprinted, marks.challenges, io.language) + formatSummary(marks, file, missing, io.language))
  return marks
}

function reportStudent(
  student: Student,
  items: readonly string[],
  assigned: readonly string[],
  missingAsZero: boolean,
): ReportedStudent {
  const { keys, chosenIds, sameStudent, lookalikes, lacksIdentifier, written, otherCells, ...fields } = student
  return {
    ...fields,
    links: student.links.map(({ source, ...link }) => link),
    doubts: describeDoubts(student, items).map(texts.withOption),
    remarks: describeOtherRows(student, items, null).map(texts.withOption),
    marks: Object.fromEntries(items.map((item) => [item, countedMarkOf(student, item, missingAsZero)])),
    missing: assigned.filter((item) => isMissing(student, item)),
  }
}

interface UploadChoices {
  readonly points: Points
  readonly missingAsZero: boolean
  readonly replacesGrades: boolean
}

async function writeUploads(
  worksheet: Worksheet,
  marks: Marks,
  { points, missingAsZero, replacesGrades }: UploadChoices,
  paths: Paths,
  io: Io,
): Promise<void> {
  const items = await loadItemsOf(marks.challenges)
  const outcomes = marks.students.map((student) => {
    const score = scoreOf(student, points, missingAsZero)
    const grade = moodleGradeOf(score, student.row, worksheet, () => replacesGrades)
    const feedback = writeFeedback(student, score, items, io.language, grade)
    return { row: student.row, name: student.name, grade, feedback }
  })

  async function write(path: string | undefined, { summary, toCsv }: Upload): Promise<void> {
    if (path !== undefined) await writeTable(path, toCsv(), io)
    for (const line of summary) printToStderr(io, texts.withOption(line))
  }

  // The feedback carries grades too, so the summary of the grades is printed in any case.
  await write(paths.moodle, gradesUpload(worksheet, outcomes))
  if (paths.feedback !== undefined) await write(paths.feedback, feedbackUpload(worksheet, outcomes))
  else if (outcomes.some(({ feedback }) => feedback !== '')) printToStderr(io, texts.feedbackAvailable)
}

/** Returns the points of every assigned item. Each value is `ITEM=POINTS`, where the item may omit its pattern. */
function resolvePoints(values: readonly string[], assigned: readonly string[]): Points {
  if (assigned.length === 0) throw new UsageError(texts.assignmentRequired)
  const points = new Map(assigned.map((item) => [item, DEFAULT_POINTS]))
  for (const value of values) {
    const [, name, amount = ''] = /^(.*)=(.*)$/.exec(value) ?? []
    const [item, ...namesakes] = assigned.filter((candidate) => candidate === name || candidate.endsWith(`/${name}`))
    const parsed = parsePoints(amount)
    if (!item || namesakes.length > 0 || parsed === null) throw new UsageError(texts.invalidPoints(value, assigned))
    points.set(item, parsed)
  }
  if (totalPoints(points) === 0) throw new UsageError(noPoints)
  return points
}

/**
 * Returns the challenges that a `--challenge` value names, as `pattern/challenge`. The value may have that form, be a
 * challenge's link, or be a pattern id, which stands for all of its challenges.
 */
async function resolveChallenges(reference: string): Promise<string[]> {
  const [link] = findLinks(reference)
  const [id = '', challenge] = link ? [link.id, Object.fromEntries(link.params).challenge] : reference.split('/')
  const pattern = await loadChallenges(id)
  if (!pattern) throw new UsageError(unknownPattern(id))
  // A pattern's id stands for its challenges alone, so a task has to be named.
  const challengeIds = (challenge ? challengesAndTasks(pattern) : pattern.challenges).map((candidate) => candidate.id)
  if (challenge && !challengeIds.includes(challenge))
    throw new UsageError(unknownName({ en: 'challenge', fr: 'de défi' }, challenge, challengeIds))
  return (challenge ? [challenge] : challengeIds).map((challengeId) => `${pattern.card.id}/${challengeId}`)
}

/** Returns the exercise that an `--exercise` value names, as `pattern/exercise`. The value is its id or its link. */
function resolveExercise(reference: string): string {
  const [link] = findLinks(reference)
  const id = Object.fromEntries(link?.params ?? []).exercise ?? reference
  const card = exerciseCards.find((candidate) => candidate.id === id)
  if (!card) throw new UsageError(unknownExercise(id))
  return `${card.pattern}/${id}`
}
