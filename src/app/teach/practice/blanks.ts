// Lays an answer out as Moodle's blanks, which are only menus and boxes for numbers. A typed text would depend on its spelling,
// and checkboxes either reward ticking them all or show a negative mark.
import { range } from '../../../practice/numbers.ts'
import type { Answer, Field, Label, Option, Value } from '../../../practice/question.ts'
import { labelText, toOptions } from '../../../practice/wording.ts'
import type { Language } from '../../../text/localizedText.ts'
import { handoutTexts } from './texts.ts'

export interface Blank {
  /** Null for a number box. */
  readonly options: readonly string[] | null
  readonly response: string
  /** Every way to type the response, for a box that must accept more than Moodle can read as a number. */
  readonly spellings?: readonly string[]
  /** Shown before the blank. */
  readonly caption?: string
}

interface Line {
  readonly label: Label
  readonly hint?: string
  readonly blanks: readonly Blank[]
}

/** The option for an empty position or an empty set. */
const DASH = '–'

/** A menu offers every subset of its members, so five members make 32 options. */
const MAX_MEMBERS = 5

/** The lines that are marked together. */
export type Part = readonly Line[]

/** Only the responses depend on the answer, so nothing that a student sees can give it away. */
export function toParts(fields: readonly Field[], answer: Answer, lang: Language): Part[] {
  const parts: Line[][] = []
  for (const [at, field] of fields.entries()) {
    const line = findLine(fields.slice(at), answer.slice(at), lang)
    if (line) parts.push([...((field.continuesPart && parts.pop()) || []), line])
  }
  return parts
}

/** Returns the line of the first field, unless it is not asked for, or is asked for in the line before. */
function findLine([field, next]: readonly Field[], [value = '', nextValue = '']: Answer, lang: Language): Line | null {
  if (!field || field.isCopied || (field.type === 'number' && field.joined)) return null
  if (field.type !== 'choice' || !next || !('joined' in next) || !next.joined) return toLine(field, value, lang)
  const number = typeof nextValue === 'object' ? nextValue.length : nextValue
  const menus = [toMenu(field.options, value, lang), toMenu(next.joined.options, number, lang)] as const
  return { label: next.joined.label, blanks: [joinMenus(...menus)] }
}

function toLine(field: Field, value: Value, lang: Language): Line {
  const { label } = field
  const items = [value].flat().map(String)
  const texts = handoutTexts[lang]
  const numbers = 'max' in field ? range(field.min, field.max).map(String) : []
  switch (field.type) {
    case 'number': {
      const box = { options: null, response: String(value) }
      if (!field.isTime) return { label, blanks: [box] }
      return { label, hint: texts.timeHint, blanks: [{ ...box, spellings: spellTime(Number(value)) }] }
    }
    case 'tuple':
      return { label, blanks: items.map((response) => ({ options: null, response })) }
    case 'choice':
      return { label, blanks: [toMenu(field.options, value, lang)] }
    case 'several':
    case 'set': {
      const blanks = toSubsetMenus('options' in field ? field.options : toOptions(numbers), items, lang)
      return blanks.length > 1 ? { label, hint: texts.setHint(DASH), blanks } : { label, blanks }
    }
    case 'list': {
      const options = [DASH, ...numbers]
      const blanks = range(0, field.maxLength - 1).map((at) => ({ options, response: items[at] ?? DASH }))
      return { label, hint: texts.listHint(DASH), blanks }
    }
  }
}

/** Moodle's numbers have no “−” or “±”, and no unit. Students copy these from our feedback, or get them from their keyboard. */
function spellTime(ms: number): string[] {
  const signs = (ms < 0 ? ['-', '−', '–'] : ['+', '±', '+/-', '+/−', '+-', '-/+']).flatMap((sign) => [sign, `${sign} `])
  return [...(ms < 0 ? [] : ['']), ...signs].flatMap((sign) =>
    ['', 'ms', ' ms', '\u00a0ms'].map((unit) => `${sign}${Math.abs(ms)}${unit}`),
  )
}

interface Menu extends Blank {
  readonly options: readonly string[]
}

function toMenu(options: readonly Option[], value: Value, lang: Language): Menu {
  const chosen = options.find((option) => option.value === String(value))
  return {
    options: options.map(({ label }) => labelText(label, lang)),
    response: labelText(chosen?.label ?? '', lang),
  }
}

function joinMenus(first: Menu, second: Menu): Menu {
  return {
    options: first.options.flatMap((one) => second.options.map((other) => `${one}, ${other}`)),
    response: `${first.response}, ${second.response}`,
  }
}

function subsetsOf([first, ...rest]: readonly Option[]): Option[][] {
  if (!first) return [[]]
  const others = subsetsOf(rest)
  return [...others.map((subset) => [first, ...subset]), ...others]
}

/** With a yes or a no for each member, a constant answer would earn at least half the marks. */
function toSubsetMenus(members: readonly Option[], chosen: readonly string[], lang: Language): Menu[] {
  const count = Math.ceil(members.length / MAX_MEMBERS)
  const startOf = (menu: number) => Math.ceil((menu * members.length) / count)
  const nameOf = (subset: readonly Option[]) => subset.map(({ label }) => labelText(label, lang)).join(', ') || DASH
  return range(0, count - 1).map((menu) => {
    const group = members.slice(startOf(menu), startOf(menu + 1))
    return {
      options: subsetsOf(group)
        .sort((first, second) => first.length - second.length)
        .map(nameOf),
      response: nameOf(group.filter(({ value }) => chosen.includes(value))),
      ...(count > 1 && { caption: handoutTexts[lang].among(nameOf(group)) }),
    }
  })
}
