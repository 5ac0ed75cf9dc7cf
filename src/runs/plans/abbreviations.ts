// Shortens a plan for its link, by referring to what Faultline already contains. The teacher's own texts are kept.
//
// - A built-in part becomes its code, `"k3f9a1"`, or `{ "is": "k3f9a1", … }` with the fields that differ.
// - A text of a built-in plan becomes `{ "of": "queues" }`: the same field of that plan, or of that part in that plan.
import { PATTERN_NOT_LOADED } from '../../patterns/loadPattern.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { asFields, type Fields } from '../files/runFile.ts'
import { digest } from './digest.ts'
import * as errorTexts from './errorTexts.ts'
import { type BuiltInPlan, isSimulation, type PlanContent, type PlanPart, type SimulationPart } from './plan.ts'
import { toPlanFile, writePart, writeText } from './planFile.ts'

/** What a link may refer to. */
export interface BuiltIns {
  readonly plans: readonly BuiltInPlan[]
  readonly patternIds: readonly string[]
  /** Returns the pattern's ready-made parts, without notes. Rejects if the pattern cannot be fetched. */
  loadParts(patternId: string): Promise<readonly SimulationPart[]>
}

const PLAN_TEXTS = ['title', 'objectives', 'notes'] as const
const HALF_CODE_LENGTH = 3

/**
 * A code depends only on ids, which never change, so a link survives new parts and new releases. Its first half names the
 * pattern, so that reading a link loads only the patterns that it uses.
 */
export function codeOf(part: SimulationPart): string {
  return halfCode(part.pattern) + halfCode(`${part.kind}:${writePart(part)[part.kind]}`)
}

function halfCode(text: string): string {
  return digest(text).padStart(HALF_CODE_LENGTH, '0').slice(-HALF_CODE_LENGTH)
}

/** Returns the plan's file, abbreviated. A part whose pattern cannot be fetched is written in full. */
export async function abbreviate(plan: PlanContent, builtIns: BuiltIns): Promise<Fields> {
  const texts = PLAN_TEXTS.map((field) => [field, referTo(plan[field], builtIns, (other) => other[field])])
  const parts = await Promise.all(plan.parts.map((part) => abbreviatePart(part, builtIns)))
  return { ...toPlanFile(plan), ...Object.fromEntries(texts), parts }
}

async function abbreviatePart(part: PlanPart, builtIns: BuiltIns): Promise<Fields | string> {
  const written = writePart(part)
  if (!isSimulation(part)) return written
  const candidates = await builtIns.loadParts(part.pattern).catch(() => [])
  const original = candidates.map(writePart).find((candidate) => candidate[part.kind] === written[part.kind])
  if (!original) return written
  const code = codeOf(part)
  const notes = referTo(part.notes, builtIns, (plan) => notesIn(plan, code))
  const changes = Object.entries({ ...written, notes }).filter(([field, value]) => !isSame(value, original[field]))
  return changes.length === 0 ? code : { is: code, ...Object.fromEntries(changes) }
}

type TextInPlan = (plan: BuiltInPlan) => LocalizedText | undefined

function referTo(text: LocalizedText | undefined, { plans }: BuiltIns, textIn: TextInPlan): unknown {
  const source = text && plans.find((plan) => isSame(textIn(plan), text))
  return source ? { of: source.id } : writeText(text)
}

function notesIn({ parts }: BuiltInPlan, code: string): LocalizedText | undefined {
  return parts.find((part) => codeOf(part) === code)?.notes
}

function isSame(first: unknown, second: unknown): boolean {
  return JSON.stringify(first) === JSON.stringify(second)
}

/** The inverse of `abbreviate`. Whatever is not an abbreviation is left for the file's parser to check. */
export async function expand(file: Fields, builtIns: BuiltIns): Promise<{ file: Fields } | { why: LocalizedText }> {
  if (!Array.isArray(file.parts)) return { file }
  const texts = PLAN_TEXTS.map((field) => [field, resolve(file[field], builtIns, (plan) => plan[field])])
  const parts = await Promise.all(file.parts.map((part) => expandPart(part, builtIns))).catch(() => null)
  if (!parts) return { why: PATTERN_NOT_LOADED }
  // Codes never disappear, so an unknown one names a part of a later release.
  if (parts.includes(undefined)) return { why: errorTexts.newerFormat }
  return { file: { ...file, ...Object.fromEntries(texts), parts } }
}

/** Returns undefined if the part's code is unknown. */
async function expandPart(part: unknown, builtIns: BuiltIns): Promise<unknown> {
  const { is: code, ...changes }: Fields = asFields(part) ?? { is: part }
  if (typeof code !== 'string') return part
  const patternIds = builtIns.patternIds.filter((id) => code.startsWith(halfCode(id)))
  const candidates = (await Promise.all(patternIds.map(builtIns.loadParts))).flat()
  const original = candidates.find((candidate) => codeOf(candidate) === code)
  const notes = resolve(changes.notes, builtIns, (plan) => notesIn(plan, code))
  return original && { ...writePart(original), ...changes, notes }
}

/** A reference to an unknown plan is left as it is, and so is refused by the parser. */
function resolve(value: unknown, { plans }: BuiltIns, textIn: TextInPlan): unknown {
  const source = plans.find(({ id }) => id === asFields(value)?.of)
  return source ? writeText(textIn(source)) : value
}
