// Works out a film's lines without a browser, so that they can be spoken or recorded before it is filmed.

import { join } from 'node:path'
import { renderMarkdownFile } from '../build/lesson.ts'
import { openingStory } from '../src/app/learn/course/openingStory.ts'
import { lessonFolder } from '../src/app/learn/lesson/lessonList.ts'
import { loadBrief } from '../src/app/teach/projector/brief.ts'
import { findStory } from '../src/pattern-api/prediction.ts'
import { loadPattern } from '../src/patterns/loadPattern.ts'
import { readLink } from '../src/runs/links/link.ts'
import { loadPatternOf } from '../src/runs/patternOfRun.ts'
import { firstStepOf } from '../src/runs/plans/firstStep.ts'
import { isSimulation, listPoints, type PlanPart, type StoryPart } from '../src/runs/plans/plan.ts'
import { situationOf } from '../src/runs/scripts/situationOf.ts'
import { DESIGN_CARD } from '../src/runs/subjects/designCard.ts'
import { loadStoryPattern } from '../src/runs/walkthroughs/loadStoryPattern.ts'
import { rehearse } from '../src/runs/walkthroughs/rehearsal.ts'
import { US_PER_MS } from '../src/sim/time.ts'
import type { Language } from '../src/text/localizedText.ts'
import type { Film } from './films.ts'
import { hasWords } from './speakable.ts'
import { type Line, type ScriptKind, type StoryScript, writeStoryScript } from './storyScript.ts'

/** A design is no pattern, so it has no summary of its own. */
const DESIGN_SUMMARY = {
  en: 'A simplified model of a system shows how it behaves under load, and what happens when one of its parts fails.',
  fr: 'Un modèle simplifié d’un système montre comment il réagit à la charge, et à la panne de l’un de ses composants.',
}

export interface Script {
  readonly film: Film
  readonly kind: ScriptKind
  /** Opens the full film of a story or a run. */
  readonly purpose: Purpose | undefined
  /** What is said over the title card. */
  readonly cover: readonly Line[]
  readonly parts: readonly PartScript[]
  /** All that is spoken, in order. */
  readonly lines: readonly Line[]
}

/** A pattern's name, and what it is for. */
export interface Purpose {
  readonly name: Line
  readonly summary: Line
}

export interface PartScript {
  readonly part: PlanPart
  /** In a plan's full script, introduces each pattern before its first part. */
  readonly purpose: Purpose | undefined
  /** Unset if the title card has said it. */
  readonly title: Line | undefined
  /** The part itself, or the prediction that leads into it. */
  readonly story: StoryScript | undefined
  /** The sentence on which a run ends, if it is known before the run has played. */
  readonly closing: Line | undefined
  /** What the class must do, a slide's points, a lesson's summary or a section's first paragraph. */
  readonly brief: readonly Line[]
}

/** A folder of recordings is matched to a script by its number of lines, so the full one must always have more. */
export async function writeScript(film: Film, lang: Language, kind: ScriptKind): Promise<Script> {
  const lines: Line[] = []
  function addLine(text: string): Line {
    const line = { text }
    if (hasWords(text)) lines.push(line)
    return line
  }
  const introduced = new Set<string>()
  async function introduce(part: PlanPart | undefined): Promise<Purpose | undefined> {
    if (kind === 'short' || !part || !isSimulation(part) || introduced.has(part.pattern)) return undefined
    introduced.add(part.pattern)
    const { title, summary } = (await loadPattern(part.pattern))?.card ?? { ...DESIGN_CARD, summary: DESIGN_SUMMARY }
    return { name: addLine(title[lang]), summary: addLine(summary[lang]) }
  }
  const purpose = film.link ? await introduce(film.plan.parts[0]) : undefined
  const cover = listCoverTexts(film, lang)
    .filter((text) => text !== purpose?.name.text)
    .map(addLine)
  const parts: PartScript[] = []
  for (const part of film.plan.parts) {
    const partPurpose = await introduce(part)
    const title = film.link ? undefined : addLine(part.title[lang])
    const opening = openingStory(part)
    const story = opening ? await loadStoryScript(opening, { lang, kind }, addLine) : undefined
    const { paragraphs, goals = [] } = await loadBrief(part, lang, readLesson)
    // In a plan, a run's instructions take the place of its captions.
    const showsCaptions = part.kind === 'run' && (film.link || paragraphs.length === 0)
    const closing = showsCaptions ? await findClosing(part.link, lang) : undefined
    parts.push({
      part,
      purpose: partPurpose,
      title,
      story,
      closing: closing ? addLine(closing) : undefined,
      brief: [...paragraphs, ...goals].map(addLine),
    })
  }
  return { film, kind, purpose, cover, parts, lines }
}

async function readLesson(id: string, lang: Language): Promise<string> {
  return renderMarkdownFile(join(import.meta.dirname, '../src', lessonFolder(id), `lesson.${lang}.md`))
}

function listCoverTexts({ plan, link }: Film, lang: Language): string[] {
  const [part] = plan.parts
  if (!link || !part) return [plan.title[lang], ...listPoints(plan.objectives?.[lang])]
  return part.kind === 'story' ? [plan.title[lang], part.title[lang]] : [part.title[lang]]
}

async function loadStoryScript(
  part: StoryPart,
  options: { readonly lang: Language; readonly kind: ScriptKind },
  addLine: (text: string) => Line,
): Promise<StoryScript> {
  const { pattern: patternId, id } = part
  const pattern = await loadStoryPattern(patternId, id, { language: options.lang })
  const story = findStory(pattern, id)
  if (!pattern || !story) throw new Error(`The pattern ${patternId} has no story ${id}.`)
  return writeStoryScript(story, rehearse(pattern, story).steps.slice(firstStepOf(story, part)), options, addLine)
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
