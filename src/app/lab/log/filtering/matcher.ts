// Decides which log rows match a filter on kind, node and text.

import type { TimedCaption } from '../../../../session/playback/captionFold.ts'
import { formatValue } from '../../../../sim/formatValue.ts'
import type { EventLookup } from '../../../../sim/replay/traceBuffer.ts'
import type { TraceEvent } from '../../../../sim/trace.ts'
import type { NarrationContext } from '../../../display/narration/describeEvent.ts'
import { normalizeText } from '../../../ui/i18n/tokenize.ts'
import { captionOfRow, describeRow, payloadOf } from '../describeRow.ts'
import { rowEvents } from '../rows.ts'
import { involvesNode, kindOf, type LogKind } from './kinds.ts'

export interface LogFilter {
  /** The search query: words from the row's sentence or its caption, or a field with its value ("term 4"). */
  readonly text: string
  readonly kinds: readonly LogKind[]
  /** Match only rows that involve one of these nodes; null matches all. */
  readonly nodes: readonly string[] | null
}

/** True if the row that starts at event `id` matches. */
export type Matcher = (events: EventLookup, id: number) => boolean

export function createMatcher(
  { text, kinds, nodes }: LogFilter,
  narrationContext: NarrationContext,
  captions: readonly TimedCaption[],
): Matcher {
  const shownKinds = new Set(kinds)
  const matchesText = createTextMatcher(text, narrationContext, captions)
  const matchesNodes = (events: EventLookup, id: number) =>
    nodes === null || rowEvents(events, id).some((event) => nodes.some((node) => involvesNode(event, node, events)))
  return (events, id) =>
    shownKinds.has(kindOf(events.at(id) as TraceEvent)) && matchesNodes(events, id) && matchesText(events, id)
}

/** The size at which a `memoize` cache is discarded. Results are cached because the same texts recur often. */
const MAX_CACHE_SIZE = 20_000

function memoize<Result>(compute: (text: string) => Result): (text: string) => Result {
  let cache = new Map<string, Result>()
  return (text) => {
    let result = cache.get(text)
    if (result === undefined) {
      if (cache.size >= MAX_CACHE_SIZE) cache = new Map()
      result = compute(text)
      cache.set(text, result)
    }
    return result
  }
}

function createTextMatcher(
  text: string,
  narrationContext: NarrationContext,
  captions: readonly TimedCaption[],
): Matcher {
  const query = normalizeForSearch(text)
  if (query === '') return () => true
  const containsQuery = createSubstringTest(query)
  const sentenceMatches = memoize((sentence) => containsQuery(normalizeForSearch(sentence)))
  const normalizeWord = memoize(normalizeForSearch)
  const fieldsMatch = (event: TraceEvent) => {
    const fields = payloadOf(event)
    if (!fields) return false
    let fieldText = ''
    for (const field in fields)
      fieldText += ` ${normalizeWord(field)} ${normalizeWord(formatValue(fields[field] ?? null))}`
    return containsQuery(fieldText)
  }
  return (events, id) =>
    sentenceMatches(describeRow(events, id, narrationContext)) ||
    sentenceMatches(captionOfRow(events.at(id) as TraceEvent, captions, narrationContext) ?? '') ||
    rowEvents(events, id).some(fieldsMatch)
}

/** Removes accents and case, and turns separators into spaces: `term=4` and `"term":4` both become "term 4". */
export function normalizeForSearch(text: string): string {
  // Fast path for ASCII, which is nearly all input. Unicode normalisation is several times slower.
  const lowercase = /[^ -~]/.test(text) ? normalizeText(text) : text.toLowerCase()
  return lowercase.replace(/[\s=:,"“”«»{}[\]]+/g, ' ').trim()
}

/**
 * Returns a function that tests whether a text contains `query`. Numbers only match in full: "term 4" does not match
 * "term 42".
 */
function createSubstringTest(query: string): (text: string) => boolean {
  const escaped = query.replace(/[.*+?^${}()|[\]\\]/g, '\\$&')
  const before = /^\d/.test(query) ? '(?<!\\d)' : ''
  const after = /\d$/.test(query) ? '(?!\\d)' : ''
  if (before === '' && after === '') return (text) => text.includes(query)
  const pattern = new RegExp(before + escaped + after)
  return (text) => pattern.test(text)
}
