// Works out what to record from the command line's arguments. Everything is checked before the browser starts.

import { statSync } from 'node:fs'
import { parse } from 'node:path'
import { BUILT_INS } from '../src/app/learn/course/builtIns.ts'
import { loadChapterPlans } from '../src/app/learn/course/chapters/chapterPlans.ts'
import { plannedStories, plans } from '../src/app/learn/course/plans.ts'
import { toFileName } from '../src/app/ui/browser/toFileName.ts'
import { readBytes } from '../src/cli/files.ts'
import { loadPattern } from '../src/patterns/loadPattern.ts'
import { primer, registry } from '../src/patterns/registry.ts'
import { decodeText } from '../src/runs/files/decodeText.ts'
import { findLinks } from '../src/runs/links/findLinks.ts'
import { readLink, writeLink } from '../src/runs/links/link.ts'
import { loadPatternOf } from '../src/runs/patternOfRun.ts'
import { digest } from '../src/runs/plans/digest.ts'
import { isPlanFile, isPlanLink } from '../src/runs/plans/isPlan.ts'
import { partLink } from '../src/runs/plans/partLink.ts'
import { type PlanContent, type PlanPart, type SimulationPart, untranslated } from '../src/runs/plans/plan.ts'
import { readPlanLink } from '../src/runs/plans/planLink.ts'
import { readPlanFile } from '../src/runs/plans/readPlan.ts'
import { partFromFile, partFromLink } from '../src/runs/plans/savedRun.ts'
import { DESIGN_CARD } from '../src/runs/subjects/designCard.ts'
import { loadStoryPatterns } from '../src/runs/walkthroughs/loadStoryPattern.ts'
import { unknownName } from '../src/sim/interventions/syntax/unknownName.ts'
import type { LocalizedText } from '../src/text/localizedText.ts'
import { recorderIo } from './recorderIo.ts'

export interface Film {
  /** The name of its files, without their language and extension. */
  readonly name: string
  /** Its cover is the film's title card. */
  readonly plan: PlanContent
  /** Set for a story or a run on its own, which is the plan's only part but is not shown as one. */
  readonly link?: string
}

const PATTERN_IDS = [primer, ...registry, DESIGN_CARD].map(({ id }) => id)

/** No argument means every story. Throws an error that says which argument is wrong. */
export async function findFilms(subjects: readonly string[]): Promise<Film[]> {
  const films: Film[] = []
  for (const subject of subjects.length > 0 ? subjects : PATTERN_IDS) films.push(...(await filmsOf(subject)))
  for (const { plan } of films) for (const part of plan.parts) await refuseProgram(part)
  return films.map((film, index) => {
    const earlier = films.slice(0, index).filter(({ name }) => name === film.name).length
    return earlier === 0 ? film : { ...film, name: `${film.name}-${earlier + 1}` }
  })
}

async function filmsOf(subject: string): Promise<Film[]> {
  if (PATTERN_IDS.includes(subject)) return storyFilms(subject)
  const planId = /#\/\?plan=([\w-]+)/.exec(subject)?.[1] ?? subject
  const builtIn = [...plans, ...(await loadChapterPlans(planId))].find(({ id }) => id === planId)
  if (builtIn) return [{ name: `${builtIn.id}-plan`, plan: builtIn }]
  if (subject.includes('#/?plan='))
    throw new Error('This address only works in your own browser. Use “Copy plan link”, or save the plan as a file.')
  if (isPlanLink(subject) && findLinks(subject)[0]?.params.some(([param]) => param === 'name'))
    throw new Error(
      'This short address does not contain its plan. Give the plan’s file, from the site’s “plans” folder.',
    )
  if (isPlanLink(subject)) return [planFilm(orThrow(await readPlanLink(subject, BUILT_INS)).plan)]
  if (findLinks(subject).length > 0) return linkFilms(subject)
  if (statSync(subject, { throwIfNoEntry: false })?.isFile()) return [await fileFilm(subject)]
  const [, pattern, story] = /^([\w-]+)\/([\w-]+)$/.exec(subject) ?? []
  if (story) return linkFilms(`#/${pattern}?story=${story}`)
  const noun = { en: 'pattern, course plan or file', fr: 'de pattern' }
  throw new Error(unknownName(noun, subject, [...PATTERN_IDS, ...plans.map(({ id }) => id)]).en)
}

async function storyFilms(patternId: string): Promise<Film[]> {
  return (await loadStoryPatterns(patternId)).flatMap(({ card, walkthroughs = [] }) =>
    walkthroughs.map(({ id, title, minutes }) => {
      // A story's own title may give its answer away, so the question that a plan asks is preferred.
      const planned = plannedStories.find((story) => story.pattern === patternId && story.id === id)
      const part = planned ?? { kind: 'story', pattern: patternId, id, title, minutes }
      const coverTitle = patternId === DESIGN_CARD.id ? DESIGN_CARD.title : card.title
      return { name: `${patternId}-${id}`, plan: { title: coverTitle, parts: [part] }, link: partLink(part, 'en') }
    }),
  )
}

async function linkFilms(link: string): Promise<Film[]> {
  const part = orThrow(await partFromLink(link))
  if (part.kind === 'story')
    return (await storyFilms(part.pattern)).filter(({ name }) => name === `${part.pattern}-${part.id}`)
  const excerpt = await withExcerpt(await nameAfterPattern(part), link)
  // Another link to this pattern, recorded later, must not replace this film.
  return [runFilm(`${part.pattern}-run-${digest(partLink(excerpt, 'en'))}`, excerpt)]
}

/** A situation's title may give its outcome away, and on its own it does not say what the film is about. */
async function nameAfterPattern(part: SimulationPart): Promise<SimulationPart> {
  return { ...part, title: (await loadPattern(part.pattern))?.card.title ?? part.title }
}

/** A part drops the stretch, the title and the closing sentence that the link's author chose. A film needs them. */
async function withExcerpt(part: SimulationPart, link: string): Promise<SimulationPart> {
  const result = await readLink(link)
  if (part.kind !== 'run' || !result.ok || !result.excerpt) return part
  const { run, atUs, comparison = null, excerpt } = result
  const pattern = await loadPatternOf(run)
  if (!pattern) return part
  const { hash } = await writeLink(run, pattern, { atUs, comparison, excerpt })
  return { ...part, link: hash, title: excerpt.title ? untranslated(excerpt.title) : part.title }
}

async function fileFilm(path: string): Promise<Film> {
  const bytes = Buffer.from(readBytes(path, recorderIo))
  const { text } = orThrow(decodeText(bytes))
  if (isPlanFile(text)) return planFilm(orThrow(await readPlanFile(text)).plan)
  return runFilm(parse(path).name, await nameAfterPattern(orThrow(await partFromFile(new Blob([bytes])))))
}

function planFilm(plan: PlanContent): Film {
  return { name: toFileName(plan.title.en, 'plan'), plan }
}

function runFilm(name: string, part: SimulationPart): Film {
  return { name, plan: { title: { en: 'Faultline', fr: 'Faultline' }, parts: [part] }, link: partLink(part, 'en') }
}

/** The page runs somebody's program only once a person has read and approved it. */
async function refuseProgram(part: PlanPart): Promise<void> {
  const link = part.kind === 'run' ? await readLink(part.link) : null
  if (link?.ok && link.run.program !== undefined)
    throw new Error(`“${part.title.en}” contains a program, and cannot be recorded.`)
}

function orThrow<Result extends object>(result: Result): Exclude<Result, { readonly why: LocalizedText }> {
  if ('why' in result) throw new Error((result.why as LocalizedText).en)
  return result as Exclude<Result, { readonly why: LocalizedText }>
}
