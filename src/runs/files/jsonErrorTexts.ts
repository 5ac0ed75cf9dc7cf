// The errors of a file that is not valid JSON, in both languages.
import { quote } from '../../sim/interventions/syntax/errorTexts.ts'
import type { LocalizedText } from '../../text/localizedText.ts'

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

export function invalidJsonValue(line: number, word: string): LocalizedText {
  const quotedText = quote(word)
  return {
    en: `Line ${line} of this file has the value ${quotedText.en}, which is not valid JSON. Write a number, true, false, or text in quotation marks.`,
    fr: `La ligne ${line} de ce fichier contient la valeur ${quotedText.fr}, qui n’est pas du JSON valide. Écrivez un nombre, true, false ou un texte entre guillemets.`,
  }
}

export function duplicateField(name: string, line: number): LocalizedText {
  const quotedText = quote(name)
  return {
    en: `Line ${line} of this file repeats the field ${quotedText.en}. Remove one of them.`,
    fr: `La ligne ${line} de ce fichier répète le champ ${quotedText.fr}. N’en gardez qu’un.`,
  }
}
