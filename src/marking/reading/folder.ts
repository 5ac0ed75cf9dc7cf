// Loads the files of a ZIP archive or of a folder, within limits. Students choose what is inside, so a file that is too
// large or of no use for marking is listed by name and never loaded, and each student has a limit of their own.
import { InputError } from '../inputError.ts'
import * as texts from '../texts.ts'
import type { FolderFile } from './inputFile.ts'
import { sortByStudent } from './studentFolders.ts'
import { isZip, listZip, type ZipEntry } from './unzip.ts'

export interface Folder {
  readonly name: string
  /** Sorted by path. An archive that a student attached is replaced by its files. */
  readonly files: readonly FolderFile[]
}

/** The bytes that may still be read of one student's texts and programs, and of the archives that they attached. */
interface Allowance {
  text: number
  archives: number
}

const STUDENT_ALLOWANCE: Readonly<Allowance> = { text: 5_000_000, archives: 50_000_000 }
const MAX_ATTACHED_ARCHIVE_FILES = 200
/** The texts and programs of a whole class. They stay in memory, and a saved marking holds them all. */
const MAX_CLASS_BYTES = 300_000_000

/** Matches the files that can hold a link or a program: text, source code, and files without an extension. */
const TEXT_FILE = /(?:\.(?:html?|txt|md|json|url|[cm]?[jt]sx?)|(?:^|\/)[^./]+)$/i
const ARCHIVE_FILE = /\.zip$/i
/** The files and folders that operating systems and tools leave among a user's own. */
const CLUTTER = /^(?:\..*|__MACOSX|node_modules|Thumbs\.db|desktop\.ini)$/

export function isClutter(name: string): boolean {
  return CLUTTER.test(name)
}

/** Presents a file of a folder like one of an archive. `file` is null if it could not be opened. */
export function toEntry(path: string, file: File | null): ZipEntry {
  return {
    path,
    size: file?.size ?? Number.POSITIVE_INFINITY,
    read: async (onChunk) => onChunk(new Uint8Array((await file?.arrayBuffer()) ?? [])),
  }
}

/** Rejects with an InputError if the class is too large. */
export async function loadFolder(name: string, entries: readonly ZipEntry[]): Promise<Folder> {
  const ownEntries = entries.filter(isOwnFile)
  const files = new Map<string, FolderFile[]>(ownEntries.map((entry) => [entry.path, [leaveUnloaded(entry)]]))
  let total = 0
  for (const group of groupByAllowance(ownEntries)) {
    const allowance = { ...STUDENT_ALLOWANCE }
    for (const entry of smallestFirst(group)) files.set(entry.path, await loadAttachment(entry, allowance))
    total += STUDENT_ALLOWANCE.text - allowance.text
    if (total > MAX_CLASS_BYTES) throw new InputError(texts.classTooLarge(name, MAX_CLASS_BYTES))
  }
  return { name, files: [...files.values()].flat().sort((a, b) => (a.path < b.path ? -1 : 1)) }
}

/** An archive that belongs to no student may be a later download from Moodle, left beside the extracted folders. */
function groupByAllowance(entries: readonly ZipEntry[]): (readonly ZipEntry[])[] {
  const students = sortByStudent(entries).map(({ files }) => files)
  const owned = new Set(students.flat().map(({ path }) => path))
  const archives = entries.filter(({ path }) => ARCHIVE_FILE.test(path) && !owned.has(path))
  return [...students, ...archives.map((archive) => [archive])]
}

/** Only one level of archives is expanded. One that is not expanded stays in the list, as a file that was not loaded. */
async function loadAttachment(entry: ZipEntry, allowance: Allowance): Promise<FolderFile[]> {
  const { path } = entry
  const file = await load(entry, ARCHIVE_FILE.test(path) ? 'archives' : 'text', allowance)
  const isArchive = file.bytes && (ARCHIVE_FILE.test(path) || isZip(file.bytes))
  if (!isArchive) return [file]
  const listed = await listZip(file.bytes).catch((error: unknown) => {
    if (!(error instanceof InputError)) throw error
  })
  if (!listed) return [{ ...leaveUnloaded(entry), isDamaged: true }]
  const entries = listed.filter(isOwnFile)
  if (entries.length === 0 || entries.length > MAX_ATTACHED_ARCHIVE_FILES) return [leaveUnloaded(entry)]
  const files: FolderFile[] = []
  for (const inner of smallestFirst(entries))
    files.push(await load({ ...inner, path: `${path}/${inner.path}` }, 'text', allowance))
  return files
}

async function load(entry: ZipEntry, kind: keyof Allowance, allowance: Allowance): Promise<FolderFile> {
  const { path, size, read } = entry
  if ((kind === 'text' && !TEXT_FILE.test(path)) || size > allowance[kind]) return leaveUnloaded(entry)
  allowance[kind] -= size
  const bytes = new Uint8Array(size)
  let length = 0
  try {
    await read((chunk) => {
      bytes.set(chunk, length)
      length += chunk.length
    })
    return { path, bytes }
  } catch {
    return { ...leaveUnloaded(entry), isDamaged: true }
  }
}

function leaveUnloaded({ path, size, checksum }: ZipEntry): FolderFile {
  return { path, bytes: null, ...(Number.isFinite(size) && { size }), ...(checksum !== undefined && { checksum }) }
}

/** In this order, a large file cannot crowd out a program. */
function smallestFirst(entries: readonly ZipEntry[]): ZipEntry[] {
  return entries.toSorted((a, b) => a.size - b.size)
}

function isOwnFile({ path }: ZipEntry): boolean {
  return !path.split('/').some(isClutter)
}
