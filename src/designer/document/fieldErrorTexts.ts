// Error messages about a single field of a design, in both languages. Each follows the field's place in the document.
import { didYouMean, quote } from '../../sim/interventions/syntax/errorTexts.ts'
import { findNearestWord } from '../../sim/interventions/syntax/nearestWord.ts'
import { unknownName } from '../../sim/interventions/syntax/unknownName.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { withDecimalComma } from '../../text/punctuation.ts'
import { kindOfName } from '../exchange/sketch/guessKind.ts'
import { COMPONENTS_MAX, STEPS_MAX } from './limits.ts'
import { connection, FORMAT_VERSION, ID_PATTERN } from './schema.ts'
import { exampleOf, millisecondsIn, suggestField } from './suggestions.ts'

export const invalidVersion: LocalizedText = {
  en: `A design must give the version of its format as a number. Write "faultlineDesign": ${FORMAT_VERSION} as its first field.`,
  fr: `Une architecture doit indiquer sa version de format par un nombre. Écrivez "faultlineDesign": ${FORMAT_VERSION} comme premier champ.`,
}

export function newerFormat(version: number): LocalizedText {
  return {
    en: `This design uses format ${version}, but this version of Faultline only reads format ${FORMAT_VERSION}. Open it with a newer version.`,
    fr: `Cette architecture utilise le format ${version}, mais cette version de Faultline ne lit que le format ${FORMAT_VERSION}. Ouvrez-la avec une version plus récente.`,
  }
}

export const tooLarge: LocalizedText = {
  en: `This design is too large. A design has at most ${COMPONENTS_MAX} components and ${STEPS_MAX} steps.`,
  fr: `Cette architecture est trop grande. Elle est limitée à ${COMPONENTS_MAX} composants et ${STEPS_MAX} étapes.`,
}

export const tooDeep: LocalizedText = {
  en: 'Lists and objects are nested too deeply here. A “parallel” step cannot contain another one.',
  fr: 'Les listes et les objets sont trop imbriqués ici. Une étape « parallel » ne peut pas en contenir une autre.',
}

export function unknownField(field: string, fields: readonly string[]): LocalizedText {
  const suggestion = suggestField(field, fields)
  const policy = suggestField(field, Object.keys(connection.shape))
  if (suggestion || !policy) return unknownName({ en: 'field', fr: 'de champ' }, field, fields, suggestion)
  const name = quote(field)
  return {
    en: `There is no field ${name.en} here. Did you mean “${policy}”, which belongs to an item of "connections"?`,
    fr: `Il n’y a pas de champ ${name.fr} ici. Vouliez-vous dire « ${policy} », qui se place dans un élément de "connections" ?`,
  }
}

export const missingField: LocalizedText = { en: 'This field is required.', fr: 'Ce champ est obligatoire.' }

export const invalidValue: LocalizedText = { en: 'This value is not valid.', fr: 'Cette valeur n’est pas valide.' }

export function missingKind(kinds: readonly string[]): LocalizedText {
  return {
    en: `This field is required. Choose from: ${kinds.join(', ')}.`,
    fr: `Ce champ est obligatoire. Choix possibles : ${kinds.join(', ')}.`,
  }
}

export function unknownChoice(value: unknown, choices: readonly string[]): LocalizedText {
  if (value === null)
    return {
      en: `This field is empty. Choose from: ${choices.join(', ')}.`,
      fr: `Ce champ est vide. Choix possibles : ${choices.join(', ')}.`,
    }
  const written = printValue(value)
  const kind = choices.find((choice) => choice === kindOfName(written))
  return unknownName({ en: 'choice', fr: 'de choix' }, written, choices, kind)
}

const LIST = { en: 'a list in square brackets', fr: 'une liste entre crochets' }
const OBJECT = { en: 'an object in braces', fr: 'un objet entre accolades' }
const TYPES: Readonly<Record<string, LocalizedText>> = {
  number: { en: 'a number, without a unit or quotation marks', fr: 'un nombre, sans unité ni guillemets' },
  int: { en: 'a whole number', fr: 'un nombre entier' },
  string: { en: 'text in quotation marks', fr: 'un texte entre guillemets' },
  boolean: { en: 'true or false, without quotation marks', fr: 'true ou false, sans guillemets' },
  array: LIST,
  tuple: LIST,
}

export function wrongType(expected: string, value: unknown, field: string): LocalizedText {
  const type = describeExpected(expected, value, field)
  if (value === null)
    return { en: `This field is empty. It needs ${type.en}.`, fr: `Ce champ est vide. Indiquez ${type.fr}.` }
  const found = quote(printValue(value))
  return { en: `Replace ${found.en} with ${type.en}.`, fr: `Remplacez ${found.fr} par ${type.fr}.` }
}

function describeExpected(expected: string, value: unknown, field: string): LocalizedText {
  if (expected === 'number' && field.endsWith('Ms')) {
    const ms = typeof value === 'string' ? Number(value) || millisecondsIn(value) : undefined
    return ms === undefined
      ? {
          en: 'a number of milliseconds, such as 2000 for 2 s',
          fr: 'un nombre de millisecondes, par exemple 2000 pour 2 s',
        }
      : {
          en: `${ms}, a number of milliseconds without quotation marks`,
          fr: `${ms}, un nombre de millisecondes sans guillemets`,
        }
  }
  const example = expected === 'object' && exampleOf(field, value)
  if (!example) return TYPES[expected] ?? OBJECT
  return { en: `${OBJECT.en}, such as ${example}`, fr: `${OBJECT.fr}, par exemple ${example}` }
}

const BOUNDS = { min: { en: 'at least', fr: 'au moins' }, max: { en: 'at most', fr: 'au plus' } }

export function outOfRange(side: 'min' | 'max', type: string, limit: number, value: unknown): LocalizedText {
  const bound = { en: `${BOUNDS[side].en} ${limit}`, fr: `${BOUNDS[side].fr} ${withDecimalComma(limit)}` }
  if (typeof value === 'number')
    return {
      en: `The value must be ${bound.en}, not ${value}.`,
      fr: `Ce champ doit valoir ${bound.fr}, et non ${withDecimalComma(value)}.`,
    }
  if (side === 'min' && limit === 1) return { en: 'This field cannot be empty.', fr: 'Ce champ ne peut pas être vide.' }
  return type === 'string'
    ? { en: `This text can have ${bound.en} characters.`, fr: `Ce texte doit compter ${bound.fr} caractères.` }
    : { en: `This list must have ${bound.en} items.`, fr: `Cette liste doit compter ${bound.fr} éléments.` }
}

export const controlCharacter: LocalizedText = {
  en: 'A name cannot contain a line break, a tab or another control character.',
  fr: 'Un nom ne peut pas contenir de saut de ligne, de tabulation ni d’autre caractère de contrôle.',
}

export function invalidId(id: string): LocalizedText {
  const name = quote(id)
  const hint = suggestName(id)
  return {
    en: `${name.en} is not a valid id. Start with a letter, and use only lower-case letters, digits, “-” and “_”.${hint.en}`,
    fr: `L’identifiant ${name.fr} n’est pas valide. Commencez par une lettre, et n’utilisez que des minuscules sans accent, des chiffres, « - » et « _ ».${hint.fr}`,
  }
}

export function invalidRoute(route: string): LocalizedText {
  const name = quote(route)
  const hint = suggestName(route)
  return {
    en: `${name.en} is not a valid name for a route. Start with a letter, and use only letters, digits, “-” and “_”.${hint.en}`,
    fr: `Le nom de route ${name.fr} n’est pas valide. Commencez par une lettre, et n’utilisez que des lettres sans accent, des chiffres, « - » et « _ ».${hint.fr}`,
  }
}

/** Turns `ordersDb`, `Orders DB` or `/orders/db` into `orders-db`. */
function suggestName(text: string): LocalizedText {
  const unaccented = text.slice(0, 30).normalize('NFD').replace(/\p{M}/gu, '')
  const words = unaccented
    .replace(/([a-z])([A-Z])/g, '$1 $2')
    .toLowerCase()
    .match(/[a-z0-9]+/g)
  const name = words?.join('-') ?? ''
  return didYouMean(ID_PATTERN.test(name) ? name : undefined)
}

export function reservedWord(word: string): LocalizedText {
  const name = quote(word)
  return {
    en: `${name.en} is a reserved word. Choose another name.`,
    fr: `Le mot ${name.fr} est réservé. Choisissez un autre nom.`,
  }
}

/** `required` are the fields of which a step must have one, and `fields` those that it has. */
export function invalidStep(required: readonly string[], fields: readonly string[]): LocalizedText {
  const hint = didYouMean(
    fields.map((field) => findNearestWord(field, required)).find((word) => !fields.includes(word ?? '') && word),
  )
  return {
    en: `A step here is an object with one of the fields ${required.join(', ')}, such as {"call": "db"}.${hint.en}`,
    fr: `Une étape est ici un objet qui a l’un des champs ${required.join(', ')}, par exemple {"call": "db"}.${hint.fr}`,
  }
}

function printValue(value: unknown): string {
  return typeof value === 'object' ? JSON.stringify(value) : String(value)
}
