// The messages about a file that cannot be read or written.
import { quotePath } from '../runs/files/fileErrorTexts.ts'
import type { LocalizedText } from '../text/localizedText.ts'
import { errorCodeOf } from './io.ts'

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
const MAY_BE_OPEN: LocalizedText = {
  en: 'It may be open in another program. Close it there first.',
  fr: 'Il est peut-être ouvert dans un autre programme. Fermez-le d’abord.',
}

/** Explanations of the error codes of `Io`, for both reading and writing. */
const CAUSES: Readonly<Record<string, LocalizedText>> = {
  EISDIR: { en: 'It is a folder. Give the path of a file.', fr: 'C’est un dossier. Indiquez le chemin d’un fichier.' },
  EACCES: PERMISSION_DENIED,
  EPERM: PERMISSION_DENIED,
  EBUSY: MAY_BE_OPEN,
  EISTTY: {
    en: 'It stands for standard input, but nothing is piped to the command. Pipe a file to it, or give the file’s path.',
    fr: 'Il désigne l’entrée standard, mais rien n’est redirigé vers la commande. Redirigez-y un fichier, ou indiquez son chemin.',
  },
  ENOSPC: { en: 'The disk is full. Free some space.', fr: 'Le disque est plein. Libérez de l’espace.' },
  EFBIG: {
    en: 'It would be larger than this system allows.',
    fr: 'Il dépasserait la taille autorisée par le système.',
  },
}

export function cannotRead(path: string, error: unknown): LocalizedText {
  const name = quotePath(path)
  const { en, fr } = describeError(error, NO_SUCH_FILE)
  return { en: `The file ${name.en} cannot be read ${en}`, fr: `Impossible de lire le fichier ${name.fr} ${fr}` }
}

export function cannotWrite(path: string, error: unknown): LocalizedText {
  const name = quotePath(path)
  const { en, fr } = describeError(error, NO_SUCH_FOLDER)
  return { en: `The file ${name.en} cannot be written ${en}`, fr: `Impossible d’écrire le fichier ${name.fr} ${fr}` }
}

export function outputFailed(error: unknown): LocalizedText {
  const { en, fr } = describeError(error, NO_SUCH_FOLDER)
  return { en: `The output cannot be written ${en}`, fr: `Impossible d’écrire la sortie ${fr}` }
}

function describeError(error: unknown, ifMissing: LocalizedText): LocalizedText {
  const code = errorCodeOf(error)
  // This is how Windows refuses to replace a file that Excel has open.
  const isHeld = code === 'EPERM' && (error as NodeJS.ErrnoException).syscall === 'rename'
  const cause = code === 'ENOENT' ? ifMissing : isHeld ? MAY_BE_OPEN : (CAUSES[code] ?? UNKNOWN_CAUSE)
  return { en: `(${code}). ${cause.en}`, fr: `(${code}). ${cause.fr}` }
}

export function needsOwnFile(option: string): LocalizedText {
  return {
    en: `“--${option}” needs an output file of its own. Give it another name.`,
    fr: `« --${option} » attend un fichier de sortie distinct des autres. Donnez-lui un autre nom.`,
  }
}

export function outputIsInput(option: string, path: string): LocalizedText {
  const name = quotePath(path)
  return {
    en: `“--${option}” needs an output file of its own, and would replace the input ${name.en}. Give it another name.`,
    fr: `« --${option} » remplacerait le fichier d’entrée ${name.fr}. Donnez un autre nom au fichier de sortie.`,
  }
}
