// What the readers of tables, lists and folders return.
import type { ExtractedLink } from '../../runs/links/findLinks.ts'
import type { Advice } from '../texts.ts'
import type { Column, Columns } from './columns.ts'
import type { Row } from './findTable.ts'
import type { StudentFile } from './studentFolders.ts'

/** Something that the reader noticed about a submission. */
export interface Doubt {
  /**
   * The challenges and exercises whose marks it puts in doubt:
   * - `always`: all of them;
   * - `unsolved`: those that do not have full marks;
   * - `unattempted`: those for which nothing was found, or only the untouched link of the assignment;
   * - `missing`: the same, unless another of the student's rows has an attempt;
   * - `program-fails`: the exercises for which a program was found, but none that passes;
   * - `marks-differ`: the exercises for which programs with different marks were found.
   */
  readonly when: 'always' | 'unsolved' | 'unattempted' | 'missing' | 'program-fails' | 'marks-differ'
  /** Narrows the doubt to one item, or to the items of one pattern. */
  readonly only?: string
  readonly why: Advice
  /** Names the piece of work that could not be read. Saved markings depend on it, so it must not change. */
  readonly unread?: string
  /** Set if reading the class again with the list of assigned items may remove the doubt. */
  readonly needsAssignment?: true
}

export interface SubmittedLink extends ExtractedLink {
  /** The name of the attached program or run file that the link stands for. */
  readonly file?: string
}

/** What a student handed in, before anything is taken for an explanation. */
export interface RawWork {
  readonly texts: readonly string[]
  /** The files that gave neither a text nor an answer. */
  readonly files: readonly StudentFile[]
}

export interface Submission {
  /** The row of the table, the line of the text or the position of the folder, starting at 1. */
  readonly row: number
  readonly name: string
  /** An email address or a student number, or '' if there is none. */
  readonly id: string
  /** The student’s other identifiers, such as Moodle’s participant number. */
  readonly otherIds: readonly string[]
  /** The cell of each column that identifies students, or '' if it is blank. */
  readonly identifiers: readonly string[]
  /** The same for the columns that the teacher chose as the identifier, if any. They then decide which rows are joined. */
  readonly chosenIds?: readonly string[]
  /** What the student wrote besides the links, as plain text. */
  readonly explanation: string
  /** The texts that the explanation was taken from. */
  readonly written: readonly string[]
  /** Absent from a row whose work is in the columns of its table. */
  readonly raw?: RawWork
  /** The cells that were read neither as links nor as explanations but may be work, each after its heading. */
  readonly otherCells: readonly string[]
  readonly links: readonly SubmittedLink[]
  /** Trace hashes that were handed in beside the links. */
  readonly hashes: readonly string[]
  /** True if the submission contains any URL, whether or not it is a link to a run. */
  readonly hasAddress: boolean
  /** The student's files, if the class was read from a folder. `name` omits the part of the path that names the student. */
  readonly files: readonly { readonly path: string; readonly name: string }[]
  /** Moodle's status if the submission is a draft or is late, and otherwise ''. */
  readonly submissionStatus: string
  /** When the submission last changed, as Moodle's worksheet writes it. */
  readonly submittedAt?: string
  readonly doubts: readonly Doubt[]
  /**
   * Identifies the student across readings, so that the teacher's entries stay with them when a worksheet is added or
   * replaced. There is a key for their row and one for their folder, in that order. Outside Moodle's files, a row's key is
   * only its position, and an update gives its entries the new one.
   */
  readonly keys: readonly string[]
}

/** A table without its titles and blank rows. */
export interface ClassTable {
  readonly columns: readonly Column[]
  readonly notAnswers: readonly Column[]
  readonly rows: readonly { readonly row: number; readonly cells: Row }[]
}

export interface Submissions {
  readonly submissions: readonly Submission[]
  /** The number of the heading row, starting at 1. Null if there are no headings. */
  readonly headingRow: number | null
  /** The columns that were read, or null if the text was read line by line or is a folder. */
  readonly columns: Columns | null
  readonly table: ClassTable | null
  /** The guesses that were made, each with advice on how to correct it. */
  readonly warnings: readonly Advice[]
}
