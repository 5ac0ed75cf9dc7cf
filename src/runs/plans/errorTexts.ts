// Error messages about a course plan's file or link, in both languages.
import { quote } from '../../sim/interventions/syntax/errorTexts.ts'
import type { LocalizedText } from '../../text/localizedText.ts'

export const notAPlan: LocalizedText = {
  en: 'This is not a Faultline course plan. A plan file is a JSON object that contains "faultlinePlan": 3.',
  fr: 'Ce fichier n’est pas un plan de cours Faultline. Un plan est un objet JSON qui contient "faultlinePlan": 3.',
}

export const newerFormat: LocalizedText = {
  en: 'This course plan was made with a newer version of Faultline. Open it in that version.',
  fr: 'Ce plan de cours a été créé avec une version plus récente de Faultline. Ouvrez-le dans cette version.',
}

export const brokenLink: LocalizedText = {
  en: 'The link to this course plan is damaged or incomplete: it should end with “&end”. Copy the whole link again, or ask the sender for the plan as a file.',
  fr: 'Le lien de ce plan de cours est endommagé ou incomplet : il doit se terminer par « &end ». Copiez de nouveau le lien entier, ou demandez le plan sous forme de fichier.',
}

export const tooLarge: LocalizedText = {
  en: 'This course plan is too large: it cannot exceed 1 MB. Ask the sender to split it.',
  fr: 'Ce plan de cours est trop volumineux : il ne peut pas dépasser 1 Mo. Demandez à son auteur de le scinder.',
}

export const lessonInsteadOfRun: LocalizedText = {
  en: 'This is a link to a lesson, not to a run. In a plan’s file, name a lesson with the “lesson” field.',
  fr: 'Ce lien mène à une leçon, et non à une exécution. Dans le fichier d’un plan, une leçon se désigne par le champ « lesson ».',
}

export const invalidLesson: LocalizedText = {
  en: 'The “lesson” field must be a lesson’s id, such as “retry”. For one of its sections, add a slash and the section’s id.',
  fr: 'Le champ « lesson » doit contenir l’identifiant d’une leçon, par exemple « retry ». Pour une section, ajoutez une barre oblique et son identifiant.',
}

export const invalidStep: LocalizedText = {
  en: 'The “step” field must be a step’s id, not its number. The step’s link has that id after “step=”.',
  fr: 'Le champ « step » doit contenir l’identifiant d’une étape, et non son numéro. Il figure dans le lien de l’étape, après « step= ».',
}

export function invalidParts(max: number): LocalizedText {
  return {
    en: `The “parts” field must be a list of at most ${max} parts.`,
    fr: `Le champ « parts » doit être une liste de ${max} parties au plus.`,
  }
}

export function invalidKind(kinds: readonly string[]): LocalizedText {
  return {
    en: `A part needs exactly one of these fields: ${kinds.join(', ')}.`,
    fr: `Une partie doit avoir un seul de ces champs : ${kinds.join(', ')}.`,
  }
}

export function invalidPath(field: string): LocalizedText {
  return {
    en: `The “${field}” field must be a pattern’s id and the ${field}’s id, separated by a slash.`,
    fr: `Le champ « ${field} » doit contenir deux identifiants séparés par une barre oblique, dont le premier est celui d’un pattern.`,
  }
}

export function missingText(field: string): LocalizedText {
  return {
    en: `The “${field}” field is missing or empty. Write a text in quotation marks.`,
    fr: `Le champ « ${field} » est absent ou vide. Écrivez un texte entre guillemets.`,
  }
}

export function invalidText(field: string, max: number): LocalizedText {
  return {
    en: `The “${field}” field must be a text of at most ${max} characters, or one such text for each of “en” and “fr”.`,
    fr: `Le champ « ${field} » doit contenir un texte de ${max} caractères au plus, ou un tel texte pour « en » et un pour « fr ».`,
  }
}

export function invalidMinutes(value: unknown, max: number): LocalizedText {
  const { en, fr } = quote(typeof value === 'string' ? value : JSON.stringify(value))
  return {
    en: `The “minutes” field is ${en}, but must be a whole number from 1 to ${max}.`,
    fr: `Le champ « minutes » vaut ${fr}, mais doit être un nombre entier de 1 à ${max}.`,
  }
}

/** Says which part has the problem. `index` counts from 0. */
export function inPart(index: number, why: LocalizedText): LocalizedText {
  return {
    en: `Part ${index + 1} of this course plan cannot be opened. ${why.en}`,
    fr: `Impossible d’ouvrir la partie ${index + 1} de ce plan de cours. ${why.fr}`,
  }
}
