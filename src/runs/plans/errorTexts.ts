// Error messages about a course plan's file or link, in both languages.
import { quote } from '../../sim/interventions/syntax/errorTexts.ts'
import type { LocalizedText } from '../../text/localizedText.ts'

export const notAPlan: LocalizedText = {
  en: 'This is not a Faultline course plan. A plan file is a JSON object that contains "faultlinePlan": 2.',
  fr: 'Ce fichier n’est pas un plan de cours Faultline. Un plan est un objet JSON qui contient "faultlinePlan": 2.',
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

export const lessonInsteadOfPart: LocalizedText = {
  en: 'This is a link to a lesson, which cannot be a part of a plan. Add one of its stories or runs, or put the link in the notes.',
  fr: 'Ce lien mène à une leçon, qui ne peut pas être une partie d’un plan. Ajoutez l’une de ses histoires ou de ses exécutions, ou mettez le lien dans les notes.',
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
