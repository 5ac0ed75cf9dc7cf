// The file format of a learner's progress, which is also how the browser's storage holds it. Parsing checks the
// structure only, so that the records of stories that this version lacks are kept.
// It is written by hand because the start page reads the stored progress, and zod would enlarge a first visit’s download.
import { unknownName } from '../../sim/interventions/syntax/unknownName.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { parseLenientJson } from '../files/lenientJson.ts'
import { asFields, type Fields } from '../files/runFile.ts'
import * as errorTexts from './errorTexts.ts'
import { isProgressFile } from './isProgressFile.ts'
import type { Answer, Dated, Place, Progress, ProgressKey, Records, Score } from './progress.ts'

/** Version 1 had no `scores`. */
const FORMAT_VERSION = 2
const FILE_FIELDS = ['faultlineProgress', 'done', 'places', 'answers', 'scores']
const KEY = /^[a-z]+:[\w/-]+$/

export function writeProgressFile({ done, places, answers, scores }: Progress): string {
  return `${JSON.stringify({ faultlineProgress: FORMAT_VERSION, done, places, answers, scores }, null, 2)}\n`
}

interface Refusal {
  readonly why: LocalizedText
}

/** Reads all of the file or none of it. Only the first problem is reported. */
export function parseProgressFile(text: string): { readonly progress: Progress } | Refusal {
  if (!isProgressFile(text)) return { why: errorTexts.notProgress }
  const parsed = parseLenientJson(text)
  if ('why' in parsed) return parsed
  const file = asFields(parsed.value) ?? {}
  const version = Number(file.faultlineProgress)
  if (version > FORMAT_VERSION) return { why: errorTexts.newerFormat }
  if (!Number.isInteger(version) || version < 1) return { why: errorTexts.notProgress }
  // An unknown field is probably a typo, and ignoring it would silently lose its records.
  const unknown = Object.keys(file).find((field) => !FILE_FIELDS.includes(field))
  if (unknown !== undefined) return { why: unknownName({ en: 'field', fr: 'de champ' }, unknown, FILE_FIELDS) }
  const done = parseRecords(file, 'done', (dated) => dated)
  if ('why' in done) return done
  const places = parseRecords(file, 'places', parsePlace)
  if ('why' in places) return places
  const answers = parseRecords(file, 'answers', parseAnswer)
  if ('why' in answers) return answers
  const scores = parseRecords(file, 'scores', parseScore)
  if ('why' in scores) return scores
  return { progress: { done: done.records, places: places.records, answers: answers.records, scores: scores.records } }
}

function parseRecords<T extends Dated>(
  file: Fields,
  field: keyof Progress,
  parseRecord: (dated: Dated, fields: Fields) => T | null,
): { readonly records: Records<T> } | Refusal {
  const entries = asFields(file[field] ?? {})
  if (!entries) return { why: errorTexts.invalidField(field) }
  const records: Record<ProgressKey, T> = {}
  for (const [key, value] of Object.entries(entries)) {
    const fields = asFields(value) ?? {}
    const { at } = fields
    const isDated = typeof at === 'number' && Number.isSafeInteger(at + 1) && at >= 0
    const record = isDated && KEY.test(key) ? parseRecord({ at }, fields) : null
    if (!record) return { why: errorTexts.invalidRecord(field, key) }
    records[key as ProgressKey] = record
  }
  return { records }
}

function parsePlace({ at }: Dated, { part, plan }: Fields): Place | null {
  if (typeof part !== 'string') return null
  if (plan === undefined) return { at, part }
  return typeof plan === 'string' ? { at, part, plan } : null
}

function parseAnswer({ at }: Dated, { right }: Fields): Answer | null {
  return typeof right === 'boolean' ? { at, right } : null
}

export function parseScore({ at }: Dated, { right, count }: Fields): Score | null {
  if (typeof right !== 'number' || typeof count !== 'number') return null
  const isScore = Number.isInteger(right) && Number.isInteger(count) && right >= 0 && right <= count
  return isScore ? { at, right, count } : null
}
