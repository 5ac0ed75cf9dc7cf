// Works out a film's lines without a browser, so that they can be spoken or recorded before it is filmed.
import { openingStory } from '../src/app/learn/course/openingStory.ts'
import { loadBrief } from '../src/app/teach/projector/brief.ts'
import { findStory } from '../src/pattern-api/prediction.ts'
import { readLink } from '../src/runs/links/link.ts'
import { loadPatternOf } from '../src/runs/patternOfRun.ts'
import type { PlanPart, StoryPart } from '../src/runs/plans/plan.ts'
import { situationOf } from '../src/runs/situationOf.ts'
import { loadStoryPattern } from '../src/runs/walkthroughs/loadStoryPattern.ts'
import { rehearse } from '../src/runs/walkthroughs/rehearsal.ts'
import { US_PER_MS } from '../src/sim/time.ts'
import type { Language } from '../src/text/localizedText.ts'
import type { Film } from './films.ts'
import { hasWords } from './speakable.ts'
import { type Line, type StoryScript, writeStoryScript } from './storyScript.ts'

export interface Script {
  readonly film: Film
  /** What is said over the title card. */
  readonly cover: readonly Line[]
  readonly parts: readonly PartScript[]
  /** All that is spoken, in order. */
  readonly lines: readonly Line[]
}

export interface PartScript {
  readonly part: PlanPart
  /** Unset if the title card has said it. */
  readonly title: Line | undefined
  /** The part itself, or the prediction that leads into it. */
  readonly story: StoryScript | undefined
  /** The sentence on which a run ends, if it is known before the run has played. */
  readonly closing: Line | undefined
  /** What the class must do. */
  readonly brief: readonly Line[]
}

export async function writeScript(film: Film, lang: Language): Promise<Script> {
  const lines: Line[] = []
  function addLine(text: string): Line {
    const line = { text }
    if (hasWords(text)) lines.push(line)
    return line
  }
  const cover = listCoverTexts(film, lang).map(addLine)
  const parts: PartScript[] = []
  for (const part of film.plan.parts) {
    const title = film.link ? undefined : addLine(part.title[lang])
    const opening = openingStory(part)
    const story = opening ? await loadStoryScript(opening, lang, addLine) : undefined
    const { paragraphs, goals = [] } = await loadBrief(part, lang)
    // In a plan, a run's instructions take the place of its captions.
    const showsCaptions = part.kind === 'run' && (film.link || paragraphs.length === 0)
    const closing = showsCaptions ? await findClosing(part.link, lang) : undefined
    parts.push({
      part,
      title,
      story,
      closing: closing ? addLine(closing) : undefined,
      brief: [...paragraphs, ...goals].map(addLine),
    })
  }
  return { film, cover, parts, lines }
}

function listCoverTexts({ plan, link }: Film, lang: Language): string[] {
  const [part] = plan.parts
  if (!link || !part) return [plan.title[lang], ...(plan.objectives?.[lang].split(/\n+/) ?? [])]
  return part.kind === 'story' ? [plan.title[lang], part.title[lang]] : [part.title[lang]]
}

async function loadStoryScript({ pattern: patternId, id }: StoryPart, lang: Language, addLine: (text: string) => Line) {
  const pattern = await loadStoryPattern(patternId, id, { language: lang })
  const story = findStory(pattern, id)
  if (!pattern || !story) throw new Error(`The pattern ${patternId} has no story ${id}.`)
  return writeStoryScript(story, rehearse(pattern, story).steps, lang, addLine)
}

/** Returns the author's closing sentence, or else the conclusion of the run's situation. */
async function findClosing(link: string, lang: Language): Promise<string | undefined> {
  const result = await readLink(link)
  if (!result.ok) return undefined
  const { closing, toUs } = result.excerpt ?? {}
  if (closing) return closing
  const pattern = await loadPatternOf(result.run)
  const point = pattern ? situationOf(result.run, pattern)?.point : undefined
  return point && (toUs === undefined || toUs === point.madeAtMs * US_PER_MS) ? point.says[lang] : undefined
}

/** Returns the number of the line at this index, as the script and the names of its recordings have it. */
export function formatLineNumber(index: number): string {
  return String(index + 1).padStart(2, '0')
}

export function formatScript({ lines }: Script): string {
  return lines.map(({ text }, index) => `${formatLineNumber(index)}  ${text}\n`).join('')
}
