// Error messages for links and files that cannot be opened, in both languages. Each says what is wrong and what to do.

import { didYouMean, quote } from '../sim/interventions/syntax/errorTexts.ts'
import { findNearestWord } from '../sim/interventions/syntax/nearestWord.ts'
import { ENGINE } from '../sim/run.ts'
import type { LocalizedText } from '../text/localizedText.ts'

export const linkTooLarge: LocalizedText = {
  en: 'This link is too large to open. Ask the sender for the run as a file.',
  fr: 'Ce lien est trop long pour être ouvert. Demandez à l’expéditeur le fichier de l’exécution.',
}

export const fileTooLarge: LocalizedText = {
  en: 'This file is too large: a run file cannot exceed 1 MB. Choose another file.',
  fr: 'Ce fichier est trop volumineux : un fichier d’exécution ne dépasse pas 1 Mo. Choisissez-en un autre.',
}

export const notALink: LocalizedText = {
  en: 'This is not a link to a run. Paste a link that contains “#/” and a pattern, such as “#/leader-election?seed=42”.',
  fr: 'Ce n’est pas un lien vers une exécution. Collez un lien qui contient « #/ » suivi d’un pattern, par exemple « #/leader-election?seed=42 ».',
}

export const brokenLink: LocalizedText = {
  en: 'This link is damaged or incomplete. Copy the whole link again, or ask the sender for the run as a file.',
  fr: 'Ce lien est endommagé ou incomplet. Copiez-le de nouveau en entier, ou demandez à l’expéditeur le fichier de l’exécution.',
}

export const truncatedLink: LocalizedText = {
  en: 'This link is incomplete: it should end with “&end”. Copy the whole link again.',
  fr: 'Ce lien est incomplet : il devrait se terminer par « &end ». Copiez-le de nouveau en entier.',
}

export const linkInCapitals: LocalizedText = {
  en: 'This link is written in capital letters, but links are case-sensitive. Ask the sender for the original link.',
  fr: 'Ce lien est écrit en majuscules, or les liens sont sensibles à la casse. Demandez le lien d’origine à l’expéditeur.',
}

export const severalLinks: LocalizedText = {
  en: 'This text contains more than one link. Paste only one.',
  fr: 'Ce texte contient plusieurs liens. N’en collez qu’un seul.',
}

export const notARunFile: LocalizedText = {
  en: 'This is not a valid Faultline run file. Choose a file that was saved from the Share dialog.',
  fr: 'Ce fichier n’est pas une exécution Faultline valide. Choisissez un fichier enregistré depuis la fenêtre Partager.',
}

export const planInsteadOfRun: LocalizedText = {
  en: 'This is a course plan, not a run. To open it, use the Open dialog of the Faultline page.',
  fr: 'Il s’agit d’un plan de cours et non d’une exécution. Pour le consulter, utilisez la fenêtre Ouvrir de la page Faultline.',
}

export const savedMarking: LocalizedText = {
  en: 'This file is a saved marking. Open it in Faultline’s “Mark homework” page.',
  fr: 'Ce fichier est une correction enregistrée. Ouvrez-le dans la page « Corriger un devoir » de Faultline.',
}

export const progressInsteadOfRun: LocalizedText = {
  en: 'This is a learner’s progress, not a run. To import it, use the Open dialog of the Faultline page.',
  fr: 'Il s’agit d’une progression et non d’une exécution. Pour l’importer, utilisez la fenêtre Ouvrir de la page Faultline.',
}

export const notText: LocalizedText = {
  en: 'This file cannot be read as text. Choose another file, or save this one with the UTF-8 encoding.',
  fr: 'Ce fichier n’est pas lisible comme du texte. Choisissez-en un autre, ou enregistrez-le avec l’encodage UTF-8.',
}

export const scriptReaderNotLoaded: LocalizedText = {
  en: 'The part of Faultline that reads fault scripts could not be loaded. Reload the page and try again.',
  fr: 'Le module qui lit les scripts de pannes n’a pas pu être chargé. Rechargez la page et réessayez.',
}

/** `line` counts from 1. */
export function notUtf8(line: number): LocalizedText {
  return {
    en: `Line ${line} of this file is not valid UTF-8. Save the file with the UTF-8 encoding and try again.`,
    fr: `La ligne ${line} de ce fichier n’est pas en UTF-8. Enregistrez le fichier avec l’encodage UTF-8, puis réessayez.`,
  }
}

export function unterminatedJson(line: number): LocalizedText {
  return {
    en: `This file is incomplete: a bracket or quotation mark on line ${line} is never closed. Close it, or get a new copy of the file.`,
    fr: `Ce fichier est incomplet : une accolade, un crochet ou un guillemet de la ligne ${line} n’est jamais refermé. Refermez-le, ou récupérez une nouvelle copie du fichier.`,
  }
}

export function invalidJson(line: number, text: string): LocalizedText {
  const quotedText = quote(text)
  return {
    en: `Line ${line} of this file has a JSON syntax error at ${quotedText.en}. Check the commas, colons, quotation marks and brackets around it.`,
    fr: `La ligne ${line} de ce fichier contient une erreur de syntaxe JSON près de ${quotedText.fr}. Vérifiez les virgules, les deux-points, les guillemets et les crochets à cet endroit.`,
  }
}

export function duplicateField(name: string, line: number): LocalizedText {
  const quotedText = quote(name)
  return {
    en: `Line ${line} of this file repeats the field ${quotedText.en}. Remove one of them.`,
    fr: `La ligne ${line} de ce fichier répète le champ ${quotedText.fr}. N’en gardez qu’un.`,
  }
}

export const unsupportedPrograms: LocalizedText = {
  en: 'This run contains custom node programs (“programs”), which this version of Faultline does not support. Open it in the version that created it.',
  fr: 'Cette exécution contient des programmes personnalisés (« programs »), que cette version de Faultline ne prend pas en charge. Ouvrez-la dans la version qui l’a créée.',
}

export const invalidNotes: LocalizedText = {
  en: 'The “notes” field must be a list such as [{"at": "5s", "text": "Who leads now?"}], with at most 100 notes of up to 500 characters.',
  fr: 'Le champ « notes » doit être une liste comme [{"at": "5s", "text": "Qui est leader ?"}], d’au plus 100 notes de 500 caractères.',
}

const NOTE_PROBLEMS = {
  noText: { en: 'has no text', fr: 'n’a pas de texte' },
  tooLong: { en: 'is too long', fr: 'est trop longue' },
  unknownField: { en: 'has a field other than “at” and “text”', fr: 'a un champ autre que « at » et « text »' },
  invalidTime: { en: 'has an invalid time in “at”', fr: 'indique un instant non valide dans « at »' },
}

/** `index` counts from 0. */
export function invalidNote(index: number, problem: keyof typeof NOTE_PROBLEMS): LocalizedText {
  const { en, fr } = NOTE_PROBLEMS[problem]
  return { en: `Note ${index + 1} ${en}. ${invalidNotes.en}`, fr: `La note ${index + 1} ${fr}. ${invalidNotes.fr}` }
}

export const invalidEngine: LocalizedText = {
  en: `The engine version is not valid. In a run file it is a string, such as "engine": "${ENGINE}". Remove it to use the current engine.`,
  fr: `La version du moteur n’est pas valide. Dans un fichier, c’est une chaîne, par exemple "engine": "${ENGINE}". Supprimez-la pour utiliser le moteur actuel.`,
}

export const invalidParameters: LocalizedText = {
  en: 'The “parameters” field must be an object of names and values, such as {"requestRate": 20}.',
  fr: 'Le champ « parameters » doit être un objet qui associe des noms à des valeurs, par exemple {"requestRate": 20}.',
}

export const invalidInterventions: LocalizedText = {
  en: 'The “interventions” field must be a list of strings, such as ["crash n1 at 5s"].',
  fr: 'Le champ « interventions » doit être une liste de chaînes, par exemple ["crash n1 at 5s"].',
}

export function duplicateName(name: string): LocalizedText {
  const quotedText = quote(name)
  return {
    en: `This link sets ${quotedText.en} twice. Remove one of them.`,
    fr: `Le paramètre ${quotedText.fr} figure deux fois dans ce lien. N’en gardez qu’un.`,
  }
}

/** The error for a setting that was added to a link whose run is compressed (`z=`). */
export function notAllowedInPackedLink(name: string): LocalizedText {
  const quotedName = quote(name)
  return {
    en: `This link holds a compressed run, so ${quotedName.en} cannot be added to it. Remove it from the link, open the run, and then make your change.`,
    fr: `Ce lien contient une exécution compressée, à laquelle on ne peut pas ajouter ${quotedName.fr}. Retirez ce paramètre du lien, ouvrez l’exécution, puis faites votre modification.`,
  }
}

/** `line` is the invalid value of a link's `compare` parameter, or the invalid entry in a run file's `compare` list. */
export function invalidComparison(line: string): LocalizedText {
  const quotedText = quote(line)
  return {
    en: `${quotedText.en} is not a valid value for “compare”. Give a parameter and the value to compare with, as in “requestRate 20” (“compare=requestRate+20” in a link).`,
    fr: `La valeur ${quotedText.fr} de « compare » n’est pas valide. Indiquez un paramètre et la valeur à comparer, par exemple « requestRate 20 » (« compare=requestRate+20 » dans un lien).`,
  }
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

export function notAString(field: string): LocalizedText {
  return {
    en: `The “${field}” field is missing or is not a string. Write its value in quotation marks.`,
    fr: `Le champ « ${field} » est absent ou n’est pas une chaîne. Écrivez sa valeur entre guillemets.`,
  }
}

export function invalidParameterValue(id: string): LocalizedText {
  const name = quote(id)
  return {
    en: `The parameter ${name.en} must be a number, a string, true or false.`,
    fr: `Le paramètre ${name.fr} doit être un nombre, une chaîne, true ou false.`,
  }
}

/**
 * Prefixes the error `why` with the intervention's number and text. `index` counts from 0, but the message counts from
 * 1.
 */
export function interventionError(
  index: number,
  line: string,
  why: LocalizedText,
  suggestions: readonly string[] = [],
): LocalizedText {
  const name = quote(line)
  const hint = didYouMean(...suggestions)
  return {
    en: `Intervention ${index + 1}, ${name.en}: ${why.en}${hint.en}`,
    fr: `Intervention ${index + 1}, ${name.fr} : ${why.fr}${hint.fr}`,
  }
}

/**
 * The error for an intervention that came with a situation, link or file and does not fit the settings that the user
 * changed.
 */
export function inheritedInterventionError(line: string, why: LocalizedText): LocalizedText {
  const name = quote(line)
  return {
    en: `The original run contains the line ${name.en}, which is no longer valid after your changes. ${why.en}`,
    fr: `L’exécution d’origine contient la ligne ${name.fr}, qui n’est plus valide après vos modifications. ${why.fr}`,
  }
}

export function notAllowedInWalkthroughLink(name: string): LocalizedText {
  return {
    en: `A link to a story cannot set “${name}”, because the story defines its own run. Remove it from the link.`,
    fr: `Un lien vers une histoire ne peut pas définir « ${name} », car l’histoire a sa propre exécution. Retirez ce paramètre du lien.`,
  }
}

export const missingDesign: LocalizedText = {
  en: 'This run has no design to simulate. Use a design file, or the whole link to one.',
  fr: 'Cette exécution ne contient aucune architecture à simuler. Utilisez un fichier d’architecture, ou son lien complet.',
}

export const designWithPattern: LocalizedText = {
  en: 'A run cannot have both a built-in pattern and a “design”. Remove one of the two.',
  fr: 'Une exécution ne peut pas avoir à la fois un pattern intégré et un champ « design ». Supprimez l’un des deux.',
}
