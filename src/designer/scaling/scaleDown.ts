// Brings a design whose traffic is above the limit down to it, by dividing its traffic and its capacities by one number.
// It works on the document, because such a design cannot be read.
import type { LocalizedText } from '../../text/localizedText.ts'
import type { Design } from '../design.ts'
import { defaultMinimumCalls } from '../document/completeDesign.ts'
import { RATE_MAX } from '../document/limits.ts'
import { valueAt } from '../document/problem.ts'
import { readDesign } from '../document/readDesign.ts'
import * as schema from '../document/schema.ts'
import { tidyDocument } from '../document/tidyDocument.ts'
import { connectionName, displayName } from '../document/wiring.ts'
import { mapValues } from '../editing/changes.ts'
import { describeScaling, type Rounding, stillInvalid } from './scalingTexts.ts'

export interface Scaling {
  readonly design: Design
  readonly divisor: number
  /** What it changes, what it preserves, and what it does not. */
  readonly paragraphs: readonly LocalizedText[]
}

type Fields = Readonly<Record<string, unknown>>

/**
 * The settings that grow with the traffic, in a component, a connection or a rate limit. Keys and a cache's capacity
 * shrink too, so that each key is requested as often as before. Replicas stay, so that a fault takes the same share.
 */
export const SCALED_FIELDS = ['rate', 'rateLimit', 'burst', 'keys', 'workers', 'queue', 'capacity', 'bulkhead']
const RATE_MIN = 0.01
const TRAFFIC_MAX = 1e9
/** Rounding that changes a capacity by less than this share is neither avoided nor mentioned. */
const TOLERANCE = 0.05
const EXTRA_DIVISORS_MAX = 100

/** Returns null if the traffic is within the limit, and the reason if the scaled design has another mistake. */
export function scaleDown(written: unknown): Scaling | { readonly why: LocalizedText } | null {
  const document = tidyDocument(written)
  const components = listAt('components', document).map(withDefaults)
  const connections = listAt('connections', document)
  const traffic = trafficOf(components)
  if (!(traffic > RATE_MAX && traffic <= TRAFFIC_MAX)) return null
  const divisor = chooseDivisor(components, connections)
  const scale = (value: unknown) => scaleFields(value, divisor)
  const { guessed, ...rest } = document as Fields
  const result = readDesign({
    ...rest,
    components: components.map(scale),
    ...(connections.length > 0 && { connections: connections.map(scale) }),
    // A guess that has been divided is still a guess.
    guessed: isFields(guessed) ? mapValues(guessed, scale) : guessed,
  })
  if ('why' in result) return { why: stillInvalid(divisor, result.why) }
  const { design } = result
  const roundings = [...components, ...connections].flatMap((part): Rounding[] => {
    const change = roundingOf(part, divisor)
    if (Math.abs(change) <= TOLERANCE) return []
    const { id, from, to } = part as { id?: string; from: string; to: string }
    return [{ name: id ? displayName(design, id) : connectionName(design, { from, to }), change }]
  })
  return { design, divisor, paragraphs: describeScaling(traffic, divisor, roundings) }
}

/** Tries up to twice the smallest divisor, and takes the first with which rounding distorts the capacities least. */
function chooseDivisor(components: readonly unknown[], connections: readonly unknown[]): number {
  const smallest = Math.ceil(trafficOf(components) / RATE_MAX)
  const parts = [...components, ...connections]
  const distortion = (divisor: number) =>
    parts.reduce((worst: number, part) => Math.max(worst, Math.abs(roundingOf(part, divisor))), TOLERANCE)
  const [best = smallest] = Array.from({ length: Math.min(smallest, EXTRA_DIVISORS_MAX) + 1 }, (_, n) => smallest + n)
    .filter((divisor) => trafficOf(components.map((component) => scaleFields(component, divisor))) <= RATE_MAX)
    .sort((a, b) => distortion(a) - distortion(b))
  return best
}

/** The share by which rounding changes the workers of a component, or the bulkhead of a connection. */
function roundingOf(part: unknown, divisor: number): number {
  const count = valueAt(['workers'], part) ?? valueAt(['bulkhead'], part)
  return isCount(count) ? (divideCount(count, divisor) * divisor) / count - 1 : 0
}

/** An invalid value is left as it is, so that the user's own mistake is reported. */
function scaleFields(fields: unknown, divisor: number): unknown {
  if (!isFields(fields)) return fields
  return mapValues(fields, (value, name) => {
    if (name === 'rateLimit' && isFields(value)) return scaleFields(value, divisor)
    if (name === 'breaker') return scaleBreaker(value, divisor)
    if (name === 'rate' || name === 'rateLimit')
      return typeof value === 'number' && value > 0 ? divideRate(value, divisor) : value
    return SCALED_FIELDS.includes(name) && isCount(value) ? divideCount(value, divisor) : value
  })
}

/** Over a period, the minimum number of calls is a rate. A window of calls is a sample, which keeps its size. */
function scaleBreaker(value: unknown, divisor: number): unknown {
  if (!isFields(value) || value.windowMs === undefined) return value
  const { minimumCalls = defaultMinimumCalls(schema.breaker.safeParse(value).data?.window ?? 1) } = value
  return isCount(minimumCalls) ? { ...value, minimumCalls: divideCount(minimumCalls, divisor) } : value
}

const divideCount = (count: number, divisor: number): number => Math.max(1, Math.round(count / divisor))
const divideRate = (rate: number, divisor: number): number =>
  Math.max(RATE_MIN, Math.floor((100 * rate) / divisor) / 100)

/** A setting that has its default must be divided like any other. */
function withDefaults(component: unknown): unknown {
  if (!isFields(component)) return component
  const defaults = schema.component.safeParse({ id: 'any', kind: component.kind }).data ?? {}
  return {
    ...Object.fromEntries(Object.entries(defaults).filter(([name]) => SCALED_FIELDS.includes(name))),
    ...component,
  }
}

function trafficOf(components: readonly unknown[]): number {
  const rates = components.filter((one) => valueAt(['kind'], one) === 'client').map((one) => valueAt(['rate'], one))
  return rates.reduce((sum: number, rate) => sum + (typeof rate === 'number' ? rate : 0), 0)
}

function listAt(field: string, document: unknown): unknown[] {
  const list = valueAt([field], document)
  return Array.isArray(list) ? list : []
}

const isFields = (value: unknown): value is Fields =>
  typeof value === 'object' && value !== null && !Array.isArray(value)
const isCount = (value: unknown): value is number => Number.isInteger(value) && Number(value) > 0
