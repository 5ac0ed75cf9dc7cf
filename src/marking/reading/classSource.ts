// Reads a class from what the teacher supplied: a table, a folder of submissions, or Moodle's worksheet with its folder.
// The page, `verify` and `grade` all start here.
import { overSizeLimit } from '../../runs/files/fileErrorTexts.ts'
import { InputError } from '../inputError.ts'
import * as texts from '../texts.ts'
import { type ClassFile, type FileChoice, NO_TABLE, readClassFile } from './classFile.ts'
import { type Folder, loadFolder } from './folder.ts'
import { type NamedBytes, readStart, readWhole } from './inputFile.ts'
import { type FolderSubmission, joinWorksheet } from './joinWorksheet.ts'
import { doubtAttachments } from './rowDoubts.ts'
import { readStudentFiles } from './studentFiles.ts'
import { isMoodlePath, sortByStudent } from './studentFolders.ts'
import { isZip, listZip } from './unzip.ts'
import { isWorksheet } from './worksheet.ts'

/** At least one of the two is present. */
export interface ClassSource {
  /** A table, a workbook or a list of links. */
  readonly table?: NamedBytes
  readonly folder?: Folder
}

const MAX_TABLE_BYTES = 50_000_000
/** An archive can be large because of the students' PDF files, which are never unpacked. */
const MAX_ARCHIVE_BYTES = 2_000_000_000

/** The files that make an archive an Office or OpenDocument file. */
const DOCUMENT_PART = /^(?:xl\/workbook\.xml|\[Content_Types\]\.xml|mimetype)$/
const TABLE_FILE = /\.(?:[ct]sv|xlsx?|ods)$/i

/** Reads the inputs, and tells them apart. Rejects with an InputError if one is too large, or two are of a kind. */
export async function toClassSource(inputs: readonly (File | Folder)[]): Promise<ClassSource> {
  const loaded = await Promise.all(inputs.map((input) => ('files' in input ? input : loadFile(input))))
  const [table, ...otherTables] = loaded.filter((input) => 'bytes' in input)
  const [folder, ...otherFolders] = loaded.filter((input) => 'files' in input)
  if (otherTables.length > 0 || otherFolders.length > 0) throw new InputError(texts.tooManyInputs)
  return { ...(table && { table }), ...(folder && { folder }) }
}

async function loadFile(file: File): Promise<NamedBytes | Folder> {
  if (isZip(await readStart(file))) {
    if (file.size > MAX_ARCHIVE_BYTES) throw new InputError(overSizeLimit(file.name, MAX_ARCHIVE_BYTES))
    const entries = await listZip(file)
    if (!entries.some(({ path }) => DOCUMENT_PART.test(path))) return loadFolder(file.name, entries)
  }
  return { name: file.name, bytes: await readWhole(file, MAX_TABLE_BYTES) }
}

/**
 * Rejects with an InputError if the source cannot be read or holds no submission. `assigned` tells which exercise an
 * attached program answers.
 */
export async function readClass(
  { table, folder }: ClassSource,
  choice: FileChoice = {},
  assigned: readonly string[] | null = null,
): Promise<ClassFile> {
  const hasChosenId = Boolean(choice.ids?.length)
  if (folder && hasChosenId) throw new InputError(texts.alreadyIdentified)
  const file = table && (await readClassFile(table, choice))
  if (file?.sheetRequired) return file
  const worksheet = file?.table && isWorksheet(file.table.columns) ? file.table : null
  if (worksheet && hasChosenId) throw new InputError(texts.alreadyIdentified)
  if (file && !folder) {
    if (!worksheet || choice.noAttachments) return file
    const submissions = file.submissions.map((submission) => doubtAttachments(submission, worksheet))
    return { ...file, submissions, warnings: [...file.warnings, texts.worksheetAlone] }
  }
  if (!folder) throw new InputError(texts.noSubmissions)
  const { folders, warnings } = await readFolder(folder, assigned)
  if (!file) {
    return {
      ...NO_TABLE,
      submissions: folders.map(({ submission }) => submission),
      warnings: [...warnings, isFromMoodle({ folder }, null) ? texts.zipAlone : texts.namesFromFolders],
    }
  }
  if (!worksheet) throw new InputError(texts.notAWorksheet)
  const joined = joinWorksheet(file.submissions, worksheet, folders)
  return { ...file, submissions: joined.submissions, warnings: [...file.warnings, ...warnings, ...joined.warnings] }
}

/** Whether a class has one of Moodle's two downloads. `file` is what was read from the source. */
export function isFromMoodle({ folder }: ClassSource, file: ClassFile | null): boolean {
  return isWorksheet(file?.table?.columns ?? []) || (folder?.files.some(({ path }) => isMoodlePath(path)) ?? false)
}

async function readFolder(
  { files }: Folder,
  assigned: readonly string[] | null,
): Promise<{ readonly folders: readonly FolderSubmission[]; readonly warnings: readonly texts.Advice[] }> {
  const others = files.map(({ path }) => path).filter((path) => !isMoodlePath(path))
  const hasMoodlePaths = others.length < files.length
  // Google Forms downloads its table in an archive.
  if (!hasMoodlePaths && others.some((path) => TABLE_FILE.test(path))) throw new InputError(texts.tableInFolder)
  if (!hasMoodlePaths && files.every(({ bytes }) => bytes === null))
    throw new InputError(files.some(({ isDamaged }) => isDamaged) ? texts.damagedArchive : texts.noAnswersInFolder)
  const folders: FolderSubmission[] = []
  for (const folder of sortByStudent(files))
    folders.push({ folder, submission: await readStudentFiles(folder, folders.length + 1, assigned) })
  return { folders, warnings: hasMoodlePaths && others.length > 0 ? [texts.filesOfNoStudent(others)] : [] }
}
