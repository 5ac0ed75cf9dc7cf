// Makes one or two course plans from a chapter's material.
import { type BuiltInPlan, type SimulationPart, totalMinutes } from '../../../../runs/plans/plan.ts'
import { ACTIVITY_MINUTES } from '../activities.ts'
import { BUILT_INS } from '../builtIns.ts'
import { type LibraryEntry, type LibraryGroup, loadGroupsOf } from '../library.ts'
import { chapterPlanIds } from './textbookLinks.ts'
import { type BookChapter, listChapters, selectMaterial, textbooks } from './textbooks.ts'
import { nameChapter, textbookTexts } from './texts.ts'

/** A class of 90 minutes leaves 5 for settling in. */
const CLASS_MINUTES = 85
const VOTE_MINUTES = 2

/** What follows a story, in order of preference. An exercise is too long for a class. */
const ACTIVITY_KINDS = ['practice', 'checkedTask', 'challenge'] as const

/** A story and the activities that follow it. */
type Topic = [LibraryEntry, ...LibraryEntry[]]

export function findChapterOfPlan(planId: string): BookChapter | undefined {
  return listChapters(textbooks).find((chapter) => chapterPlanIds(chapter).includes(planId))
}

/** Returns all the plans of the chapter that has this one. Rejects if a pattern cannot be fetched. */
export async function loadChapterPlans(planId: string): Promise<readonly BuiltInPlan[]> {
  const found = findChapterOfPlan(planId)
  if (!found) return []
  const isWanted = (patternId: string) => found.chapter.material.some((id) => id.split('/')[0] === patternId)
  const groups = (await Promise.all(BUILT_INS.patternIds.filter(isWanted).map(loadGroupsOf))).flat()
  const library = groups.flatMap(({ entries }) => entries)
  return buildPlans(
    found,
    selectMaterial(found.chapter, library, ({ part }) => part),
  )
}

/** Returns the parts of a chapter's plans, given the id of its group in the library. Any other group has none. */
export function listClassParts(groupId: string, library: readonly LibraryGroup[]): readonly SimulationPart[] {
  const found = listChapters(textbooks).find(({ book, number }) => `${book.id}/${number}` === groupId)
  if (!found) return []
  const entries = library.flatMap((group) => group.entries)
  const material = selectMaterial(found.chapter, entries, ({ part }) => part)
  return buildPlans(found, material).flatMap(({ parts }) => parts)
}

function buildPlans(found: BookChapter, material: readonly LibraryEntry[]): readonly BuiltInPlan[] {
  const outlines = found.chapter.classes?.map((ids) =>
    ids.flatMap((id) => material.filter(({ part }) => 'id' in part && part.id === id)),
  ) ?? [material.filter(isStory)]
  const name = nameChapter(found)
  const taken = new Set(outlines.flat())
  return chapterPlanIds(found).map((id, index) => {
    const entries = fillClass(outlines[index] ?? [], material, taken)
    const title = (language: 'en' | 'fr') =>
      outlines.length > 1
        ? textbookTexts[language].ofClasses(name[language], index + 1, outlines.length)
        : name[language]
    return {
      id,
      title: { en: title('en'), fr: title('fr') },
      parts: entries.map(inClass),
      chapterName: name,
      extras: material.filter((entry) => !entries.includes(entry)).map(({ part }) => part),
    }
  })
}

/**
 * Gives each story an activity of its pattern, as long as there is time, and then an easy one of another kind. Adds those that
 * it uses to `taken`.
 */
function fillClass(
  outline: readonly LibraryEntry[],
  material: readonly LibraryEntry[],
  taken: Set<LibraryEntry>,
): readonly LibraryEntry[] {
  const topics: Topic[] = []
  const fits = (entry: LibraryEntry) => totalMinutes([...topics.flat(), entry].map(inClass)) <= CLASS_MINUTES
  function addActivity(topic: Topic, suits: (entry: LibraryEntry) => boolean): void {
    const activity = ACTIVITY_KINDS.flatMap((kind) => material.filter(({ part }) => part.kind === kind)).find(
      (entry) => entry.part.pattern === topic[0].part.pattern && !taken.has(entry) && suits(entry) && fits(entry),
    )
    if (!activity) return
    topic.push(activity)
    taken.add(activity)
  }
  for (const entry of outline) {
    if (!fits(entry)) break
    if (isStory(entry)) topics.push([entry])
    else topics.at(-1)?.push(entry)
  }
  for (const topic of topics) if (topic.length === 1) addActivity(topic, ({ difficulty }) => difficulty !== 'hard')
  // The second activity may need any of its pattern's stories, so it follows the last one.
  for (const topic of new Map(topics.map((topic) => [topic[0].part.pattern, topic])).values())
    if (topic.length === 2)
      addActivity(topic, ({ part, difficulty = 'easy' }) => difficulty === 'easy' && part.kind !== topic[1]?.part.kind)
  return topics.flat()
}

function isStory({ part }: LibraryEntry): boolean {
  return part.kind === 'story'
}

/** Adds the time for a story's votes, and for discussing an activity. */
function inClass(entry: LibraryEntry): SimulationPart {
  const { minutes } = entry.part
  return { ...entry.part, minutes: isStory(entry) ? minutes + VOTE_MINUTES : Math.max(minutes, ACTIVITY_MINUTES) }
}
