// Reads the files that a command is given. One that cannot be read, is too large, or is also one of the command's
// outputs causes a UsageError.
import { join, relative, sep } from 'node:path'
import { type Folder, isClutter, loadFolder, toEntry } from '../marking/reading/folder.ts'
import { decodeText } from '../runs/files/decodeText.ts'
import { overSizeLimit } from '../runs/files/fileErrorTexts.ts'
import { FILE_READ_MAX } from '../runs/files/runFile.ts'
import { cannotRead, outputIsInput } from './fileErrors.ts'
import { type Io, UsageError } from './io.ts'
import { originalOf } from './replaceFile.ts'

const TABLE = /\.[ct]sv$/i

export function readBytes(path: string, io: Io): Uint8Array {
  refuseOutput(path, io)
  const bytes = read(path, () => io.readFile(path, FILE_READ_MAX))
  if (bytes.length > FILE_READ_MAX) throw new UsageError(overSizeLimit(path, FILE_READ_MAX))
  return bytes
}

export function readTextFile(path: string, io: Io): string {
  const decoded = decodeText(readBytes(path, io))
  if ('text' in decoded) return decoded.text
  const { en, fr } = decoded.why
  throw new UsageError({ en: `${path}: ${en}`, fr: `${path} : ${fr}` })
}

/**
 * Returns the path itself if it is a file, and otherwise the files in that folder and its subfolders, sorted by name. At
 * the top of the folder, the command's own tables and their kept copies are left out.
 */
export function listFiles(path: string, io: Io): string[] {
  const names = read(path, () => io.readFolder(path))
  const isOwnTable = (file: string) => TABLE.test(file) && findOption(originalOf(file), io) !== undefined
  const files = names
    ? toPaths(path, names).flatMap((entry) => (isOwnTable(entry) ? [] : listEntry(entry, io)))
    : [path]
  for (const file of files) refuseOutput(file, io)
  return files
}

function listEntry(path: string, io: Io): string[] {
  try {
    const names = io.readFolder(path)
    return names ? toPaths(path, names).flatMap((entry) => listEntry(entry, io)) : [path]
  } catch {
    // List an unreadable entry as a file, so that its error is reported with it and does not hide the others.
    return [path]
  }
}

function toPaths(folder: string, names: readonly string[]): string[] {
  const ownNames = names.filter((name) => !isClutter(name))
  return ownNames.sort().map((name) => join(folder, name))
}

/** Opens a class's file, or reads the useful files of a folder. */
export async function openFileOrFolder(path: string, io: Io): Promise<File | Folder> {
  const files = listFiles(path, io)
  if (files[0] === path)
    return io.openFile(path).catch((error: unknown) => {
      throw new UsageError(cannotRead(path, error))
    })
  const entries = files.map(async (file) =>
    toEntry(relative(path, file).replaceAll(sep, '/'), await io.openFile(file).catch(() => null)),
  )
  return loadFolder(path, await Promise.all(entries))
}

function refuseOutput(path: string, io: Io): void {
  const option = findOption(path, io)
  if (option !== undefined) throw new UsageError(outputIsInput(option, path))
}

/** Returns the option that names this file as an output. */
function findOption(path: string, io: Io): string | undefined {
  try {
    return io.outputs?.get(io.identify(path) ?? '')
  } catch {
    // Reading it will fail too, and give the cause.
    return undefined
  }
}

function read<T>(path: string, action: () => T): T {
  try {
    return action()
  } catch (error) {
    throw new UsageError(cannotRead(path, error))
  }
}
