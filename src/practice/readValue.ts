// Reads a field as people fill it in. What cannot be read for certain is refused with its cause, and is never marked.
import type { LocalizedText } from '../text/localizedText.ts'
import { range } from './numbers.ts'
import type { Field, Value } from './question.ts'

/** The text of a typed field, or the values of the options that are chosen. */
export type Entry = string | readonly string[]

type Reading<T> = { readonly value: T } | { readonly why: LocalizedText }

const NOTHING = /^(?:none|nothing|empty|aucune?|rien|vide|[-∅ø]|\(\s*\)|\[\s*\]|\{\s*\})$/
const SEPARATORS = /(?:[\s,;|/()[\]{}<>⟨⟩→&]|\b(?:and|then|et|puis)\b)+/
/** A number may keep the sign or the letter that it often has in writing: #3, n°3, C3, m3, n3 or T3. */
const ITEM = /^(?:#|n°|[cmnt])?(\d{1,6})$/
const PLUS_OR_MINUS = /^(?:[±∓]|\+ ?(?:\/|or|ou)? ?-|- ?\/ ?\+|plus or minus|plus ou moins)/
const TIME = /^(?:\+|(-))? ?(\d{1,6}) ?(?:ms|msec|milliseconde?s?)?$/
const SPAN = /^(\d{1,3})-(\d{1,3})$/

export function readValue(field: Field, entry: Entry): Reading<Value> {
  if ('options' in field) {
    const chosen = field.options.map(({ value }) => value).filter((value) => [entry].flat().includes(value))
    if (chosen[0] === undefined) return { why: field.type === 'choice' ? CHOOSE_ONE : CHOOSE_SOME }
    return { value: field.type === 'choice' ? chosen[0] : chosen }
  }
  const text = normalize(String(entry))
  if (text === '') return { why: 'max' in field ? TYPE_OR_NONE : TYPE_SOMETHING }
  if (field.type === 'number' && field.isTime) return readTime(text)
  const reading = readNumbers(field.type === 'tuple' ? withoutNames(text, field.names) : text, field.type === 'set')
  if ('why' in reading) return reading
  const numbers = reading.value
  if (field.type === 'number') return numbers.length === 1 ? { value: numbers[0] as number } : { why: ONE_NUMBER }
  if (field.type === 'tuple') return numbers.length === field.length ? reading : { why: wrongCount(field.length) }
  const stray = numbers.find((number) => number < field.min || number > field.max)
  if (stray !== undefined) return { why: outOfBounds(stray, field.min, field.max) }
  return field.type === 'list' ? reading : { value: [...new Set(numbers)].sort((a, b) => a - b) }
}

function normalize(text: string): string {
  return text
    .normalize('NFKC')
    .toLowerCase()
    .replace(/[\u2010-\u2015\u2212]/g, '-')
    .trim()
    .replace(/(?<=.)\.$/, '')
}

function readTime(text: string): Reading<number> {
  const [, minus, digits] = TIME.exec(text.replace(PLUS_OR_MINUS, '+')) ?? []
  return digits ? { value: minus ? -Number(digits) : Number(digits) } : { why: ONE_NUMBER }
}

/** Reads "D = 1, E = 4" as the feedback writes it. Other names, or another order, stay in the text and are refused. */
function withoutNames(text: string, names: readonly string[]): string {
  const value = names.length === 1 ? '(.+)' : '(\\d+)'
  const named = new RegExp(`^${names.map((name) => `${name} *= *${value}`).join('[ ,;]+')}$`, 'i')
  return named.exec(text)?.slice(1).join(' ') ?? text
}

/** In a set, "4-6" is a span. Where the order matters, a dash only separates. */
function readNumbers(text: string, hasSpans: boolean): Reading<number[]> {
  if (NOTHING.test(text)) return { value: [] }
  const spaced = text.replace(/[-=]+>/g, ' ')
  const joined = hasSpans
    ? spaced.replace(/(?<=\d)\s*(?:-|\.\.+|to|à)\s*(?=\d)/g, '-')
    : spaced.replace(/(?<=\d)(?:-|\s+-\s+)(?=[cmn]?\d)/g, ' ')
  const numbers: number[] = []
  for (const word of joined.split(SEPARATORS).filter(Boolean)) {
    const [, first, last = first] = ITEM.exec(word) ?? SPAN.exec(word) ?? []
    if (first === undefined || Number(last) < Number(first)) return { why: notANumber(word) }
    numbers.push(...range(Number(first), Number(last)))
  }
  return numbers.length > 0 ? { value: numbers } : { why: notANumber(text) }
}

const CHOOSE_ONE = { en: 'Choose an answer.', fr: 'Choisissez une réponse.' }
const CHOOSE_SOME = { en: 'Choose at least one answer.', fr: 'Choisissez au moins une réponse.' }
const TYPE_SOMETHING = { en: 'Type your answer.', fr: 'Saisissez votre réponse.' }
const TYPE_OR_NONE = { en: 'Type your answer, or “none”.', fr: 'Saisissez votre réponse, ou « aucun ».' }
const ONE_NUMBER = { en: 'Type a single whole number.', fr: 'Saisissez un seul nombre entier.' }

const notANumber = (word: string) => ({
  en: `“${word}” cannot be read. Type whole numbers, separated by commas or spaces.`,
  fr: `Impossible de lire « ${word} ». Saisissez des nombres entiers, séparés par des virgules ou des espaces.`,
})

const wrongCount = (length: number) => ({
  en: `Type ${length} numbers, separated by commas or spaces.`,
  fr: `Saisissez ${length} nombres, séparés par des virgules ou des espaces.`,
})

const outOfBounds = (number: number, min: number, max: number) => ({
  en: `${number} is not between ${min} and ${max}. Separate the numbers with commas or spaces, or type “none”.`,
  fr: `${number} n’est pas compris entre ${min} et ${max}. Séparez les nombres par des virgules ou des espaces, ou saisissez « aucun ».`,
})
