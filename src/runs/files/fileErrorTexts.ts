// Error messages about the format of a file, in both languages. They are not part of the first download.
import { quote } from '../../sim/interventions/syntax/errorTexts.ts'
import { findNearestWord } from '../../sim/interventions/syntax/nearestWord.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { formatNumber } from '../../text/numbers.ts'

/** Names the file, so that its error does not seem to be about a text on screen. */
export function aboutFile(name: string, why: LocalizedText): LocalizedText {
  return { en: `${name}: ${why.en}`, fr: `${name}\u202f: ${why.fr}` }
}

export const emptyFile: LocalizedText = {
  en: 'This file is empty. Save the run again from the Share dialog.',
  fr: 'Ce fichier est vide. Enregistrez de nouveau l’exécution depuis la fenêtre Partager.',
}

export function notJsonObject(firstLine: string): LocalizedText {
  const quotedText = quote(firstLine)
  return {
    en: `This is not a Faultline run file: it starts with ${quotedText.en} instead of “{”. Choose a file that was saved from the Share dialog.`,
    fr: `Ce fichier n’est pas une exécution Faultline : il commence par ${quotedText.fr} au lieu de « { ». Choisissez un fichier enregistré depuis la fenêtre Partager.`,
  }
}

export const linkInFile: LocalizedText = {
  en: 'This file contains a link rather than a run. Use the link itself instead of the file.',
  fr: 'Ce fichier contient un lien et non une exécution. Utilisez directement le lien à la place du fichier.',
}

export const reportAsFile: LocalizedText = {
  en: 'This file is a report from “run --json”. Save its “run” field as a separate file, or use its “link”.',
  fr: 'Ce fichier est un rapport produit par « run --json ». Enregistrez son champ « run » dans un fichier à part, ou utilisez son « link ».',
}

export const missingFormatVersion: LocalizedText = {
  en: 'This file has no format version. If it is a run file, add "faultline": 1 as its first field.',
  fr: 'Ce fichier n’indique pas sa version de format. S’il s’agit d’une exécution, ajoutez "faultline": 1 comme premier champ.',
}

export function invalidFormatVersion(value: unknown): LocalizedText {
  const quotedText = quote(typeof value === 'number' ? String(value) : JSON.stringify(value))
  return {
    en: `This file has an invalid format version, ${quotedText.en}. A run file must contain "faultline": 1.`,
    fr: `La version de format de ce fichier, ${quotedText.fr}, n’est pas valide. Un fichier d’exécution doit contenir "faultline": 1.`,
  }
}

export const fileTooLarge: LocalizedText = {
  en: 'This file is too large: a run file cannot exceed 1 MB. Choose another file.',
  fr: 'Ce fichier est trop volumineux : un fichier d’exécution ne dépasse pas 1 Mo. Choisissez-en un autre.',
}

/** Unlike `quote`, it keeps the end of a long path, which names the file. */
export function quotePath(path: string): LocalizedText {
  const shown = path.length > 100 ? `…${path.slice(-100)}` : path
  return { en: `“${shown}”`, fr: `« ${shown} »` }
}

export function formatMegabytes(bytes: number): LocalizedText {
  return { en: `${formatNumber(bytes / 1e6, 'en')} MB`, fr: `${formatNumber(bytes / 1e6, 'fr')} Mo` }
}

export function overSizeLimit(name: string, maxBytes: number): LocalizedText {
  const [file, limit] = [quotePath(name), formatMegabytes(maxBytes)]
  return {
    en: `The file ${file.en} is too large: the limit for such a file is ${limit.en}. Check that it is the right one.`,
    fr: `Le fichier ${file.fr} est trop volumineux : la limite pour ce type de fichier est de ${limit.fr}. Vérifiez qu’il s’agit du bon.`,
  }
}

export const notARunFile: LocalizedText = {
  en: 'This is not a valid Faultline run file. Choose a file that was saved from the Share dialog.',
  fr: 'Ce fichier n’est pas une exécution Faultline valide. Choisissez un fichier enregistré depuis la fenêtre Partager.',
}

export const savedMarking: LocalizedText = {
  en: 'This file is a saved marking. Open it in Faultline’s “Mark homework” page.',
  fr: 'Ce fichier est une correction enregistrée. Ouvrez-le dans la page « Corriger un devoir » de Faultline.',
}

export const progressInsteadOfRun: LocalizedText = {
  en: 'This is a learner’s progress, not a run. To import it, use the Open dialog of the Faultline page.',
  fr: 'Il s’agit d’une progression et non d’une exécution. Pour l’importer, utilisez la fenêtre Ouvrir de la page Faultline.',
}

export const notUtf8: LocalizedText = {
  en: 'This file is not text in UTF-8. In your editor, choose “Save as” and the UTF-8 encoding, and try again.',
  fr: 'Ce fichier n’est pas un texte en UTF-8. Dans votre éditeur, choisissez « Enregistrer sous » et l’encodage UTF-8, puis réessayez.',
}

export const scriptReaderNotLoaded: LocalizedText = {
  en: 'The part of Faultline that reads fault scripts could not be loaded. Reload the page and try again.',
  fr: 'Le module qui lit les scripts de pannes n’a pas pu être chargé. Rechargez la page et réessayez.',
}

export function newerFormat(version: number): LocalizedText {
  const name = quote(String(version))
  return {
    en: `This run file uses format version ${name.en}, but this version of Faultline only reads format “1”. Open it with a newer version.`,
    fr: `Ce fichier utilise le format ${name.fr}, mais cette version de Faultline ne lit que le format « 1 ». Ouvrez-le avec une version plus récente.`,
  }
}

export function unknownField(field: string, fields: readonly string[]): LocalizedText {
  const name = quote(field)
  const suggestion = findNearestWord(field, fields)
  if (suggestion !== undefined)
    return {
      en: `A run file has no field ${name.en}. Did you mean “${suggestion}”?`,
      fr: `Un fichier d’exécution n’a pas de champ ${name.fr}. Vouliez-vous dire « ${suggestion} » ?`,
    }
  return {
    en: `A run file has no field ${name.en}. The fields are ${fields.join(', ')}. A pattern’s settings belong under “parameters”, and faults under “interventions”.`,
    fr: `Un fichier d’exécution n’a pas de champ ${name.fr}. Les champs sont ${fields.join(', ')}. Les réglages du pattern vont dans « parameters », et les pannes dans « interventions ».`,
  }
}
