// Lists every story, task, challenge and exercise as a ready-made part of a course plan.

import { designChallengeCards } from '../../../designer/challenges/cards.ts'
import { BLANK_PAGE } from '../../../exercises/blank-page/card.ts'
import type { ExerciseCard } from '../../../exercises/exercise.ts'
import { exerciseCards } from '../../../exercises/registry.ts'
import type { Card, Pattern } from '../../../pattern-api/definePattern.ts'
import type { Walkthrough } from '../../../pattern-api/walkthrough.ts'
import { catalogue } from '../../../patterns/catalogue.ts'
import { loadPattern } from '../../../patterns/loadPattern.ts'
import { card as primerCard } from '../../../patterns/primer/content/card.ts'
import type { SimulationPart } from '../../../runs/plans/plan.ts'
import { DESIGN_CARD } from '../../../runs/subjects/designCard.ts'
import { loadStoryPatterns, storiesOf } from '../../../runs/walkthroughs/loadStoryPattern.ts'
import { matchImportantWords } from '../../ui/i18n/importantWords.ts'
import { MESSAGES } from '../../ui/i18n/messages.ts'
import { normalizeText, tokenize } from '../../ui/i18n/tokenize.ts'
import { ACTIVITY_MINUTES } from './activities.ts'
import { matchesChapter, parseBookQuery } from './chapters/searchBooks.ts'
import { listChapters, selectMaterial, textbooks } from './chapters/textbooks.ts'
import { nameChapter } from './chapters/texts.ts'
import { blankPage, plans, primer } from './plans.ts'
import { practiceParts } from './practiceParts.ts'

export type Difficulty = ExerciseCard['difficulty']

/** Each pattern lists its challenges in this order. */
export const DIFFICULTIES: readonly Difficulty[] = ['easy', 'medium', 'hard']

const CHALLENGE_MINUTES = { easy: 5, medium: 10, hard: 20 }

const OUTAGES_CARD = {
  id: 'outages',
  title: { en: 'Famous outages', fr: 'Pannes célèbres' },
  synonyms: ['incident', 'postmortem'],
}

export interface LibraryEntry {
  readonly part: SimulationPart
  /** Only tasks, challenges and graded exercises have a difficulty. */
  readonly difficulty?: Difficulty
  /** Its pattern's title, in a group that has several patterns. */
  readonly topic?: Card['title']
}

/** The entries of one pattern, or of one chapter of a textbook. */
export interface LibraryGroup {
  readonly card: Pick<Card, 'id' | 'title'> & Partial<Pick<Card, 'synonyms' | 'family'>>
  readonly entries: readonly LibraryEntry[]
  /** The names of a pattern's parts, variants, situations and symptoms, in both languages. */
  readonly topics?: readonly string[]
}

/** Loads all the patterns, in the catalogue's order. Rejects if one cannot be fetched. */
export async function loadLibrary(): Promise<readonly LibraryGroup[]> {
  const patternIds = [primer.pattern, ...catalogue.map(({ id }) => id), BLANK_PAGE.pattern, DESIGN_CARD.id]
  return (await Promise.all(patternIds.map(loadGroupsOf))).flat()
}

/** Returns one group for a pattern, two for the designer, and none for an unknown id. */
export async function loadGroupsOf(patternId: string): Promise<readonly LibraryGroup[]> {
  if (patternId === primer.pattern) return [{ card: primerCard, entries: [{ part: primer }] }]
  if (patternId === BLANK_PAGE.pattern)
    return [{ card: BLANK_PAGE, entries: [...exerciseEntries(patternId), { part: blankPage }] }]
  if (patternId === DESIGN_CARD.id) return loadDesignerGroups()
  const pattern = await loadPattern(patternId)
  return pattern ? [{ card: pattern.card, entries: entriesOf(pattern), topics: topicsOf(pattern) }] : []
}

function topicsOf({ card: { parts = [], symptoms }, variants, situations }: Pattern): readonly string[] {
  const titles = [...parts, ...variants, ...situations].map(({ title }) => title)
  const texts = [...titles, ...[...parts, ...symptoms].map(({ says }) => says)]
  return [...texts.flatMap(({ en, fr }) => [en, fr]), ...parts.flatMap(({ synonyms }) => synonyms)]
}

async function loadDesignerGroups(): Promise<readonly LibraryGroup[]> {
  const outages = storiesOf(await loadStoryPatterns(DESIGN_CARD.id))
  return [
    {
      card: { ...DESIGN_CARD, synonyms: ['designer', 'concepteur', 'conception'] },
      entries: designChallengeCards.map((card) => challengeEntry(DESIGN_CARD.id, card, card.difficulty)),
    },
    { card: OUTAGES_CARD, entries: outages.map((story) => storyEntry(DESIGN_CARD.id, story)) },
  ]
}

function storyEntry(pattern: string, { id, title, minutes }: Walkthrough): LibraryEntry {
  const planned = plannedParts(pattern).find((part) => part.kind === 'story' && part.id === id)
  return { part: { kind: 'story', pattern, id, minutes, title: planned?.title ?? title } }
}

function challengeEntry(
  pattern: string,
  { id, title }: Pick<Card, 'id' | 'title'>,
  difficulty: Difficulty,
): LibraryEntry {
  return { part: { kind: 'challenge', pattern, id, title, minutes: CHALLENGE_MINUTES[difficulty] }, difficulty }
}

function entriesOf({
  card: { id: pattern },
  walkthroughs = [],
  tasks = [],
  challenges,
}: Pattern): readonly LibraryEntry[] {
  return [
    ...walkthroughs.map((story) => storyEntry(pattern, story)),
    ...tasks.map(
      ({ id, title }): LibraryEntry => ({
        part: { kind: 'checkedTask', pattern, id, title, minutes: ACTIVITY_MINUTES },
        difficulty: 'easy',
      }),
    ),
    ...challenges.map((challenge, index) => challengeEntry(pattern, challenge, DIFFICULTIES[index] ?? 'hard')),
    ...practiceParts.filter((part) => part.pattern === pattern).map((part) => ({ part })),
    ...exerciseEntries(pattern),
  ]
}

function exerciseEntries(pattern: string): readonly LibraryEntry[] {
  return exerciseCards.flatMap(({ id, difficulty }) =>
    plannedParts(pattern)
      .filter((part) => part.kind === 'exercise' && part.id === id)
      .map((part) => ({ part, difficulty })),
  )
}

function familyNames({ family }: LibraryGroup['card']): readonly string[] {
  return family ? Object.values(MESSAGES).map(({ families }) => families[family]) : []
}

function plannedParts(pattern: string): readonly SimulationPart[] {
  return plans.flatMap(({ parts }) => parts).filter((part) => part.pattern === pattern)
}

/**
 * Keeps the entries that pass `include` and whose title, pattern or family has every word of the query, in either language. If
 * none has them all, keeps those of the patterns that `findRelated` returns, then those with the important words. A query that
 * names a textbook gets a group for each of its chapters instead.
 */
export function filterLibrary(
  groups: readonly LibraryGroup[],
  query: string,
  include: (entry: LibraryEntry) => boolean,
  findRelated: () => readonly string[] = () => [],
): readonly LibraryGroup[] {
  const chapters = chapterGroups(groups, query, include)
  if (chapters.length > 0) return chapters.filter(({ entries }) => entries.length > 0)
  const words = tokenize(query)
  const rows = groups.flatMap(({ card, entries }) =>
    entries.map((entry) => {
      const { en, fr } = entry.part.title
      const names = [en, fr, card.id, card.title.en, card.title.fr, ...(card.synonyms ?? [])]
      return { card, entry, names: [...names, ...familyNames(card)] }
    }),
  )
  const complete = rows.filter(({ names }) => {
    const searched = normalizeText(names.join(' '))
    return words.every((word) => searched.includes(word))
  })
  const isIncluded = ({ entry }: { readonly entry: LibraryEntry }) => include(entry)
  const matches = complete.some(isIncluded)
    ? complete
    : [
        ...findRelated().flatMap((id) => rows.filter(({ card }) => card.id === id)),
        ...(complete.length > 0 ? [] : matchImportantWords(rows, query, ({ names }) => names)),
      ]
  const kept = [...new Set(matches)].filter(isIncluded)
  return [...new Set(kept.map(({ card }) => card))].map((card) => ({
    card,
    entries: kept.filter((row) => row.card === card).map(({ entry }) => entry),
  }))
}

function chapterGroups(
  groups: readonly LibraryGroup[],
  query: string,
  include: (entry: LibraryEntry) => boolean,
): readonly LibraryGroup[] {
  const parsed = parseBookQuery(textbooks, query)
  const included = groups.flatMap(({ card, entries }) =>
    entries.filter(include).map((entry) => ({ ...entry, topic: card.title })),
  )
  return listChapters(textbooks)
    .filter((found) => matchesChapter(parsed, found))
    .map((found) => ({
      card: { id: `${found.book.id}/${found.number}`, title: nameChapter(found) },
      entries: selectMaterial(found.chapter, included, ({ part }) => part),
    }))
}
