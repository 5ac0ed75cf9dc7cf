// Finds what faults and repairs have led to: the pattern's captions that the same run lacks without them. Times are in µs.

import type { Caption } from '../pattern-api/caption.ts'
import type { Pattern } from '../pattern-api/definePattern.ts'
import { resolveSettings } from '../pattern-api/settings.ts'
import { fullTrace } from '../runs/report/fullTrace.ts'
import type { TimedLine } from '../runs/scripts/storyScript.ts'
import type { Topology } from '../sim/model.ts'
import type { Run } from '../sim/run.ts'
import type { TraceEvent } from '../sim/trace.ts'
import type { LocalizedText } from '../text/localizedText.ts'
import { resolveMentions } from '../text/mentions.ts'

export interface Consequence {
  readonly t: number
  readonly says: LocalizedText
}

interface RawCaption extends Consequence {
  readonly once: string | undefined
  readonly series: string | undefined
}

/** Collects the captions of a trace that is read from its start. */
export interface CaptionReader {
  read(event: TraceEvent): void
  readonly captions: readonly RawCaption[]
}

export function createCaptionReader(run: Run, pattern: Pattern): CaptionReader {
  const { start, next } = pattern.captions(resolveSettings(pattern, run.variant, run.parameters), run.variant)
  const captions: RawCaption[] = []
  let state = start
  let id = 0
  let t = 0
  const keep = ({ says, once, series }: Caption) => captions.push({ t, says, once, series })
  const ignore = () => undefined
  return {
    captions,
    read(event) {
      t = event.t
      state = next(state, event, ignore, id++, keep)
    },
  }
}

/** Returns the captions of `run` that `baseline` lacks, in order of time. */
export function listConsequences(baseline: CaptionReader, run: CaptionReader, topology: Topology): Consequence[] {
  const known = new Set(baseline.captions.map((caption) => gistOf(caption, topology)))
  const news: RawCaption[] = []
  for (const caption of run.captions) {
    const gist = gistOf(caption, topology)
    if (known.has(gist) || repeats(caption, news)) continue
    known.add(gist)
    news.push(caption)
  }
  // As on the stage, the last caption of an instant hides the others.
  return news
    .filter(({ t }, index) => t !== news[index + 1]?.t)
    .map(({ t, says }) => ({ t, says: resolveMentions(says, topology) }))
}

/** For a “what if?”: returns the first two consequences and the last, plus any that coincides with one of the user's lines. */
export function findConsequences(baseline: Run, run: Run, pattern: Pattern, own: readonly TimedLine[]): Consequence[] {
  const topology = pattern.topology(resolveSettings(pattern, run.variant, run.parameters), run.variant, run.seed)
  const all = listConsequences(readCaptions(baseline, pattern), readCaptions(run, pattern), topology)
  const surplus = all.filter(({ t }) => !own.some((line) => line.t === t)).slice(2, -1)
  return all.filter((consequence) => !surplus.includes(consequence))
}

function readCaptions(run: Run, pattern: Pattern): CaptionReader {
  const reader = createCaptionReader(run, pattern)
  for (const event of fullTrace(run, pattern)) reader.read(event)
  return reader
}

function repeats({ once, series }: RawCaption, earlier: readonly RawCaption[]): boolean {
  if (series !== undefined && series === earlier.at(-1)?.series) return true
  return once !== undefined && earlier.some((caption) => caption.once === once)
}

/** A word, or a number with its unit of time. */
const TOKEN = /[a-z][\w-]*|\d+(?:[.,]\d+)*(?:\s(?:µs|ms|s|min)\b)?/gi

/** Returns a caption's words without their numbers and plurals. A node keeps its number. */
function gistOf({ says }: RawCaption, { nodes }: Topology): string {
  return says.en.replace(TOKEN, (token) =>
    nodes.some(({ id }) => id === token) ? token : token.replace(/\d.*|s$/, ''),
  )
}
