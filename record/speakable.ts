// Rewrites a text for a speech program, which would spell out units, skip symbols, or obey what looks like a command.
import type { Language } from '../src/text/localizedText.ts'
import { stripBackticks, stripMarkup } from '../src/text/markup.ts'
import { pluralize } from '../src/text/pluralize.ts'

type Words = Readonly<Record<Language, string>>
type Rule = readonly [pattern: RegExp, replace: (match: string, ...groups: string[]) => string]

/** Each has its singular and its plural. */
const UNITS: Readonly<Record<string, Readonly<Record<Language, readonly [string, string]>>>> = {
  µs: { en: ['microsecond', 'microseconds'], fr: ['microseconde', 'microsecondes'] },
  ms: { en: ['millisecond', 'milliseconds'], fr: ['milliseconde', 'millisecondes'] },
  s: { en: ['second', 'seconds'], fr: ['seconde', 'secondes'] },
  min: { en: ['minute', 'minutes'], fr: ['minute', 'minutes'] },
  h: { en: ['hour', 'hours'], fr: ['heure', 'heures'] },
  kB: { en: ['kilobyte', 'kilobytes'], fr: ['kilooctet', 'kilooctets'] },
  ko: { en: ['kilobyte', 'kilobytes'], fr: ['kilooctet', 'kilooctets'] },
  '€': { en: ['euro', 'euros'], fr: ['euro', 'euros'] },
}

const SYMBOLS: Readonly<Record<string, Words>> = {
  '%': { en: 'percent', fr: 'pour cent' },
  '=': { en: 'equals', fr: 'égale' },
  '≠': { en: 'differs from', fr: 'diffère de' },
  '>': { en: 'is greater than', fr: 'est supérieur à' },
  '<': { en: 'is less than', fr: 'est inférieur à' },
  '≥': { en: 'is at least', fr: 'vaut au moins' },
  '≤': { en: 'is at most', fr: 'vaut au plus' },
  '≈': { en: 'about', fr: 'environ' },
  '+': { en: 'plus', fr: 'plus' },
  '−': { en: 'minus', fr: 'moins' },
  '±': { en: 'plus or minus', fr: 'plus ou moins' },
  '×': { en: 'times', fr: 'fois' },
  '÷': { en: 'divided by', fr: 'divisé par' },
  '→': { en: 'to', fr: 'vers' },
  '&': { en: 'and', fr: 'et' },
  '@': { en: 'at', fr: 'arobase' },
}

const WORDS = {
  en: { to: 'to', number: 'number', perSecond: 'per second', dot: 'dot' },
  fr: { to: 'à', number: 'numéro', perSecond: 'par seconde', dot: 'point' },
}

const WORD_START = "(?<![\\p{L}\\d’'])"
const WORD_END = "(?![\\p{L}\\d’'])"
const NUMBER = '\\d+(?:[.,]\\d+)*'
/** What follows the name A at the start of an English sentence, and never follows the article. */
const AFTER_NAME = "[,.:;?!’']|$| (?:and|or|is|was|has|had|will|can|must|does|equals|plus)\\b"

const compile = (source: string) => new RegExp(source, 'gu')

export function hasWords(text: string): boolean {
  return /[\p{L}\d]/u.test(text)
}

export function toSpeakable(text: string, lang: Language): string {
  const rules = [...listRules(lang), ...(lang === 'en' ? ENGLISH_RULES : FRENCH_RULES)]
  return tidy(rules.reduce((spoken, [pattern, replace]) => spoken.replace(pattern, replace), toPlain(text)))
}

/** eSpeak takes a control character for a command. */
function toPlain(text: string): string {
  return stripBackticks(stripMarkup(text))
    .replace(/(?<=\d)[\u00a0\u202f](?=\d{3}\b)/g, '')
    .replace(/\p{Cf}/gu, '')
    .replace(/[\p{Cc}\s]+/gu, ' ')
}

function tidy(text: string): string {
  return text
    .replace(/ +/g, ' ')
    .replace(/ (?=[,.](?: |$))/g, '')
    .trim()
}

function listRules(lang: Language): Rule[] {
  const { to, number, perSecond, dot } = WORDS[lang]
  return [
    // A vector, whose commas are not decimal.
    [/\[(\d+(?:,\d+)+)\]/g, (_, items = '') => items.replaceAll(',', ', ')],
    // All three programs read double brackets as phonemes or as commands.
    [/[[\]_]/g, () => ' '],
    [compile(`€(${NUMBER})`), (_, amount) => `${amount} €`],
    [/(?<=\d)–(?=\d)/g, () => ` ${to} `],
    [/(?<=^| )-(?=\d)/g, () => '−'],
    [/(?:#|\b[nN]° ?)(?=\d)/g, () => `${number} `],
    [compile(`/s${WORD_END}`), () => ` ${perSecond}`],
    [
      compile(`${WORD_START}(${NUMBER}) ?(${Object.keys(UNITS).join('|')})${WORD_END}`),
      (_, amount = '', unit = '') => sayAmount(amount, unit, lang),
    ],
    [/->/g, () => '→'],
    [/>=/g, () => '≥'],
    [/<=/g, () => '≤'],
    [compile(`[${Object.keys(SYMBOLS).join('')}]`), (symbol) => ` ${SYMBOLS[symbol]?.[lang]} `],
    [/ [·–—] /g, () => ': '],
    [/(?<=\p{L})–(?=\p{L})/gu, () => '-'],
    [/(?<=\p{L})\/(?=\p{L})/gu, () => ', '],
    [/(?<= )\/(?=\p{L})/gu, () => 'slash '],
    [/(?<=\p{Ll})\.(?=\p{Ll}{2})/gu, () => ` ${dot} `],
    // An id is a letter and a number. A capital is less likely to be taken for a word or a unit.
    [compile(`(?<![\\p{L}\\d])([a-zA-Z])(\\d+)(?![\\p{L}\\d])`), (_, letter = '', n) => `${letter.toUpperCase()} ${n}`],
    // So is “4A”, and “3f” is a product. In French, “2e” is an ordinal.
    [compile(`${WORD_START}(\\d+)([a-df-zA-Z])${WORD_END}`), (_, n, letter = '') => `${n} ${letter.toUpperCase()}`],
    // These would be read as words.
    [/\b(?:AP|ATM|AWS|EUR|IoT|ISR|QoS|RGA|US|2PC)\b/g, (initials) => [...initials.toUpperCase()].join(' ')],
  ]
}

function sayAmount(amount: string, unit: string, lang: Language): string {
  const [singular = unit, plural = unit] = UNITS[unit]?.[lang] ?? []
  const count = Number(lang === 'fr' ? amount.replace(',', '.') : amount.replaceAll(',', ''))
  return `${amount} ${pluralize(lang, count, singular, plural)}`
}

const ENGLISH_RULES: readonly Rule[] = [
  // In “Server A”, the letter would be read as the article.
  [compile(`(?<=[\\p{L}\\d,] +|\\()A(?![\\p{L}\\d])|${WORD_START}A(?=${AFTER_NAME}| +[A-Z\\d]\\b)`), () => 'eigh'],
  [compile(`${WORD_START}a(?= +equals)`), () => 'eigh'],
]

const FRENCH_RULES: readonly Rule[] = [
  // The digit would be read in the masculine.
  [/(?<![\d,])1(?= (?:(?:micro|milli)?seconde|minute|heure)\b)/g, () => 'une'],
  // Its last letter would be silent.
  [/\bcommits?\b/gi, () => 'commite'],
  // The variable would be read as the pronoun.
  [compile(`${WORD_START}y(?= *(?:[,.;:?!]|$|égale|vaut))`), () => 'i grec'],
]
