// File access for commands. A file that cannot be read or written causes a UsageError.
import { join, relative, sep } from 'node:path'
import type { NamedBytes } from '../marking/reading/classFile.ts'
import { type Folder, isClutter, loadFolder } from '../marking/reading/folder.ts'
import { decodeText } from '../runs/files/decodeText.ts'
import { quote } from '../sim/interventions/syntax/errorTexts.ts'
import type { LocalizedText } from '../text/localizedText.ts'
import { errorCodeOf, type Io, UsageError } from './io.ts'

const NO_SUCH_FILE = { en: 'It does not exist. Check the path.', fr: 'Il n’existe pas. Vérifiez le chemin.' }
const NO_SUCH_FOLDER = {
  en: 'Its folder does not exist. Check the path.',
  fr: 'Son dossier n’existe pas. Vérifiez le chemin.',
}
const UNKNOWN_CAUSE = { en: 'Try another file.', fr: 'Essayez un autre fichier.' }
const PERMISSION_DENIED: LocalizedText = {
  en: 'Permission was denied. Check your access rights.',
  fr: 'L’accès est refusé. Vérifiez vos droits.',
}

/** Explanations of the error codes of `Io`, for both reading and writing. */
const CAUSES: Readonly<Record<string, LocalizedText>> = {
  EISDIR: { en: 'It is a folder. Give the path of a file.', fr: 'C’est un dossier. Indiquez le chemin d’un fichier.' },
  EACCES: PERMISSION_DENIED,
  EPERM: PERMISSION_DENIED,
  EBUSY: {
    en: 'It is open in another program. Close it there first.',
    fr: 'Il est ouvert dans un autre programme. Fermez-le d’abord.',
  },
  EISTTY: {
    en: 'It stands for standard input, but nothing is piped to the command. Pipe a file to it, or give the file’s path.',
    fr: 'Il désigne l’entrée standard, mais rien n’est redirigé vers la commande. Redirigez-y un fichier, ou indiquez son chemin.',
  },
  ENOSPC: { en: 'The disk is full. Free some space.', fr: 'Le disque est plein. Libérez de l’espace.' },
}

export function readBytes(path: string, io: Io): Uint8Array {
  return read(path, () => io.readFile(path))
}

/** Returns the path itself if it is a file, and otherwise the files in that folder and its subfolders, sorted by name. */
export function listFiles(path: string, io: Io): string[] {
  const names = read(path, () => io.readFolder(path))
  if (!names) return [path]
  return names
    .filter((name) => !isClutter(name))
    .sort()
    .flatMap((name) => {
      try {
        return listFiles(join(path, name), io)
      } catch {
        // List an unreadable entry as a file, so that its error is reported with it and does not hide the others.
        return [join(path, name)]
      }
    })
}

/** Reads a file, or the useful files of a folder. */
export async function readFileOrFolder(path: string, io: Io): Promise<NamedBytes | Folder> {
  if (!read(path, () => io.readFolder(path))) return { name: path, bytes: readBytes(path, io) }
  const readOrSkip = (file: string) => {
    try {
      return io.readFile(file)
    } catch {
      return null
    }
  }
  return loadFolder(
    path,
    listFiles(path, io).map((file) => ({
      path: relative(path, file).replaceAll(sep, '/'),
      read: () => readOrSkip(file),
    })),
  )
}

function read<T>(path: string, action: () => T): T {
  try {
    return action()
  } catch (error) {
    const name = quote(path)
    const code = errorCodeOf(error)
    const cause = code === 'ENOENT' ? NO_SUCH_FILE : (CAUSES[code] ?? UNKNOWN_CAUSE)
    throw new UsageError({
      en: `The file ${name.en} cannot be read (${code}). ${cause.en}`,
      fr: `Impossible de lire le fichier ${name.fr} (${code}). ${cause.fr}`,
    })
  }
}

export function readTextFile(path: string, io: Io): string {
  const decoded = decodeText(readBytes(path, io))
  if ('text' in decoded) return decoded.text
  const { en, fr } = decoded.why
  throw new UsageError({ en: `${path}: ${en}`, fr: `${path} : ${fr}` })
}

export function writeFile(path: string, chunks: Iterable<string | Uint8Array>, io: Io): void {
  try {
    io.writeFile(path, chunks)
  } catch (error) {
    const name = quote(path)
    const code = errorCodeOf(error)
    const cause = code === 'ENOENT' ? NO_SUCH_FOLDER : (CAUSES[code] ?? UNKNOWN_CAUSE)
    throw new UsageError({
      en: `The file ${name.en} cannot be written (${code}). ${cause.en}`,
      fr: `Impossible d’écrire le fichier ${name.fr} (${code}). ${cause.fr}`,
    })
  }
}
