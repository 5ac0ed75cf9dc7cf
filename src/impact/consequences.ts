// Finds what the user's lines have led to: the pattern's captions that the same run lacks without them. Times are in µs.
import type { Caption } from '../pattern-api/caption.ts'
import type { Pattern } from '../pattern-api/definePattern.ts'
import { resolveSettings } from '../pattern-api/settings.ts'
import { fullTrace } from '../runs/report/fullTrace.ts'
import type { TimedLine } from '../runs/scripts/storyScript.ts'
import type { Topology } from '../sim/model.ts'
import type { Run } from '../sim/run.ts'
import type { LocalizedText } from '../text/localizedText.ts'
import { resolveMentions } from '../text/mentions.ts'

export interface Consequence {
  readonly t: number
  readonly says: LocalizedText
}

type RawCaption = Caption & Consequence

/** Returns the first two new captions and the last, plus any that coincides with one of the user's lines. */
export function findConsequences(baseline: Run, run: Run, pattern: Pattern, own: readonly TimedLine[]): Consequence[] {
  const topology = pattern.topology(resolveSettings(pattern, run.variant, run.parameters), run.variant, run.seed)
  const known = new Set(listCaptions(baseline, pattern).map((caption) => gistOf(caption, topology)))
  const news: RawCaption[] = []
  for (const caption of listCaptions(run, pattern)) {
    const gist = gistOf(caption, topology)
    if (known.has(gist) || repeats(caption, news)) continue
    known.add(gist)
    news.push(caption)
  }
  // As on the stage, the last caption of an instant hides the others.
  const shown = news.filter(({ t }, index) => t !== news[index + 1]?.t)
  const surplus = shown.filter(({ t }) => !own.some((line) => line.t === t)).slice(2, -1)
  return shown
    .filter((caption) => !surplus.includes(caption))
    .map(({ t, says }) => ({ t, says: resolveMentions(says, topology) }))
}

function listCaptions(run: Run, pattern: Pattern): RawCaption[] {
  const { start, next } = pattern.captions(resolveSettings(pattern, run.variant, run.parameters), run.variant)
  const captions: RawCaption[] = []
  let state = start
  let id = 0
  for (const event of fullTrace(run, pattern)) {
    const keep = (caption: Caption) => captions.push({ ...caption, t: event.t })
    state = next(state, event, () => undefined, id++, keep)
  }
  return captions
}

function repeats({ once, series }: Caption, earlier: readonly Caption[]): boolean {
  if (series !== undefined && series === earlier.at(-1)?.series) return true
  return once !== undefined && earlier.some((caption) => caption.once === once)
}

/** A word, or a number with its unit of time. */
const TOKEN = /[a-z][\w-]*|\d+(?:[.,]\d+)*(?:\s(?:µs|ms|s|min)\b)?/gi

/** Returns a caption's words without their numbers and plurals. A node keeps its number. */
function gistOf({ says }: Caption, { nodes }: Topology): string {
  return says.en.replace(TOKEN, (token) =>
    nodes.some(({ id }) => id === token) ? token : token.replace(/\d.*|s$/, ''),
  )
}
