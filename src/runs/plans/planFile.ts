// The file format of a course plan, which is also how links and the browser's storage hold one. Parsing checks the
// structure only; readPlan.ts checks that the parts exist.
// It is written by hand because the start page reads the stored plans, and zod would enlarge a first visit’s download.
import { unknownName } from '../../sim/interventions/syntax/unknownName.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { parseLenientJson } from '../files/lenientJson.ts'
import { asFields, type Fields } from '../files/runFile.ts'
import { notALink } from '../reading/errorTexts.ts'
import * as errorTexts from './errorTexts.ts'
import { DEFAULT_MINUTES, PART_KINDS, PLAN_LIMITS, type PlanContent, type PlanPart } from './plan.ts'

/**
 * Version 2 added objectives, checked tasks, practice, and abbreviations in links. Version 3 added slides, lessons and a
 * story's step.
 */
const FORMAT_VERSION = 3

export function writePlanFile(plan: PlanContent): string {
  return `${JSON.stringify(toPlanFile(plan), null, 2)}\n`
}

export function toPlanFile({ title, objectives, notes, parts }: PlanContent): Fields {
  return {
    faultlinePlan: FORMAT_VERSION,
    title: writeText(title),
    objectives: writeText(objectives),
    notes: writeText(notes),
    parts: parts.map(writePart),
  }
}

export function writePart(part: PlanPart): Fields {
  return {
    [part.kind]: writeSubject(part),
    step: part.kind === 'story' ? part.step : undefined,
    title: writeText(part.title),
    minutes: part.minutes,
    instructions: part.kind === 'task' ? writeText(part.instructions) : undefined,
    notes: writeText(part.notes),
  }
}

/** Returns the value of the field that is named after the part's kind. */
function writeSubject(part: PlanPart): LocalizedText | string {
  switch (part.kind) {
    case 'slide':
      return writeText(part.points) ?? ''
    case 'lesson':
      return part.section ? `${part.id}/${part.section}` : part.id
    case 'run':
      return part.link
    default:
      return `${part.pattern}/${part.id}`
  }
}

export function writeText(text: LocalizedText | undefined): LocalizedText | string | undefined {
  return text && (text.en === text.fr ? text.en : { en: text.en, fr: text.fr })
}

export type PlanResult = { readonly plan: PlanContent } | { readonly why: LocalizedText }

/** Parses a file that may have been edited by hand. Only the first problem is reported. */
export function parsePlanFile(text: string): PlanResult {
  const parsed = parseLenientJson(text)
  if ('why' in parsed) return parsed
  try {
    return { plan: parsePlan(asFields(parsed.value) ?? {}) }
  } catch (error) {
    if (error instanceof PlanError) return { why: error.why }
    throw error
  }
}

class PlanError extends Error {
  readonly why: LocalizedText
  constructor(why: LocalizedText) {
    super(why.en)
    this.why = why
  }
}

function fail(why: LocalizedText): never {
  throw new PlanError(why)
}

function parsePlan(file: Fields): PlanContent {
  const version = Number(file.faultlinePlan)
  if (version > FORMAT_VERSION) fail(errorTexts.newerFormat)
  if (!Number.isInteger(version) || version < 1) fail(errorTexts.notAPlan)
  rejectUnknownFields(file, ['faultlinePlan', 'title', 'objectives', 'notes', 'parts'])
  const { parts } = file
  if (!Array.isArray(parts) || parts.length > PLAN_LIMITS.parts) fail(errorTexts.invalidParts(PLAN_LIMITS.parts))
  const objectives = parseText(file, 'objectives')
  return { ...parseTitleAndNotes(file), ...(objectives && { objectives }), parts: parts.map(parseNumberedPart) }
}

function parseNumberedPart(value: unknown, index: number): PlanPart {
  try {
    return parsePart(asFields(value) ?? {})
  } catch (error) {
    throw error instanceof PlanError ? new PlanError(errorTexts.inPart(index, error.why)) : error
  }
}

const EXTRA_FIELDS: Partial<Record<PlanPart['kind'], readonly string[]>> = { story: ['step'], task: ['instructions'] }

function parsePart(fields: Fields): PlanPart {
  const [kind, secondKind] = PART_KINDS.filter((candidate) => candidate in fields)
  if (!kind || secondKind) fail(errorTexts.invalidKind(PART_KINDS))
  rejectUnknownFields(fields, [kind, 'title', 'minutes', 'notes', ...(EXTRA_FIELDS[kind] ?? [])])
  const common = { ...parseTitleAndNotes(fields), minutes: parseMinutes(fields.minutes) }
  if (kind === 'slide') {
    const points = parseText(fields, 'slide')
    return { kind, ...(points && { points }), ...common }
  }
  const target = typeof fields[kind] === 'string' ? fields[kind].trim() : ''
  if (kind === 'run') {
    // Only the fragment is kept, so a part can never lead to another site.
    const [link, pattern = ''] = /#\/([\w-]+).*/s.exec(target) ?? fail(notALink)
    return { kind, pattern, link, ...common }
  }
  if (kind === 'lesson') {
    const [, id = '', section] = /^([\w-]+)(?:\s*\/\s*([\w-]+))?$/.exec(target) ?? fail(errorTexts.invalidLesson)
    return { kind, id, ...(section && { section }), ...common }
  }
  const [, pattern = '', id = ''] = /^([\w-]+)\s*\/\s*([\w-]+)$/.exec(target) ?? fail(errorTexts.invalidPath(kind))
  if (kind === 'story') return { kind, pattern, id, ...parseStep(fields.step), ...common }
  if (kind !== 'task') return { kind, pattern, id, ...common }
  const instructions = parseText(fields, 'instructions') ?? fail(errorTexts.missingText('instructions'))
  return { kind, pattern, id, instructions, ...common }
}

/** A number is refused, because it would name another step once the story has changed. */
function parseStep(value: unknown): { readonly step?: string } {
  const step = typeof value === 'string' ? value.trim() : value
  if (step === undefined || step === null || step === '') return {}
  return typeof step === 'string' && /^(?!\d+$)[\w-]+$/.test(step) ? { step } : fail(errorTexts.invalidStep)
}

/** An unknown field is probably a typo, and ignoring it would silently lose its text. */
function rejectUnknownFields(fields: Fields, known: readonly string[]): void {
  const unknown = Object.keys(fields).find((field) => !known.includes(field))
  if (unknown !== undefined) fail(unknownName({ en: 'field', fr: 'de champ' }, unknown, known))
}

function parseTitleAndNotes(fields: Fields): Pick<PlanContent, 'title' | 'notes'> {
  const title = parseText(fields, 'title') ?? fail(errorTexts.missingText('title'))
  const notes = parseText(fields, 'notes')
  return { title, ...(notes && { notes }) }
}

/** Returns undefined if the field is absent or blank. */
function parseText(
  fields: Fields,
  field: 'title' | 'objectives' | 'notes' | 'instructions' | 'slide',
): LocalizedText | undefined {
  const value = fields[field] ?? ''
  const translations = asFields(value) ?? { en: value, fr: value }
  rejectUnknownFields(translations, ['en', 'fr'])
  const parse = (text: unknown = '') => {
    if (typeof text !== 'string' || text.length > PLAN_LIMITS[field])
      fail(errorTexts.invalidText(field, PLAN_LIMITS[field]))
    return text.replace(/\r\n?|\n/g, field === 'title' ? ' ' : '\n').trim()
  }
  const en = parse(translations.en)
  const fr = parse(translations.fr)
  return en || fr ? { en: en || fr, fr: fr || en } : undefined
}

/** Also accepts a string such as "10" or "10 min". */
function parseMinutes(value: unknown): number {
  const minutes = typeof value === 'string' ? Number(value.replace(/min(utes?)?\s*$/, '')) : (value ?? DEFAULT_MINUTES)
  const isValid = typeof minutes === 'number' && Number.isInteger(minutes) && minutes >= 1
  return isValid && minutes <= PLAN_LIMITS.minutes
    ? minutes
    : fail(errorTexts.invalidMinutes(value, PLAN_LIMITS.minutes))
}
