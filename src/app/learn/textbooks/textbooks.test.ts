import { expect, test } from 'vitest'
import { catalogue } from '../../../patterns/catalogue.ts'
import { practiceCards } from '../../../practice/cards.ts'
import { LESSON_IDS } from '../../../runs/links/lessonIds.ts'
import { lessonLink, practiceLink } from '../../../runs/links/lessonLink.ts'
import { readTextbookLink, textbookLink } from '../course/chapters/textbookLinks.ts'
import { type Chapter, SECTIONS, textbooks } from '../course/chapters/textbooks.ts'
import { plannedStories } from '../course/plans.ts'
import { lessonLoader } from '../lesson/lessonLoader.ts'
import { type Material, materialOf } from './material.ts'

const chapters = textbooks.flatMap((book) => book.chapters)
const hrefsOf = (chapter: Chapter, kind: keyof Material) => materialOf(chapter, catalogue)[kind].map(({ href }) => href)
const allHrefs = (kind: keyof Material) => new Set(chapters.flatMap((chapter) => hrefsOf(chapter, kind)))

test('every lesson’s id leads somewhere, and no chapter lists a link twice', () => {
  for (const chapter of chapters) {
    const linksOf = (material: readonly string[]) =>
      Object.values(materialOf({ ...chapter, material }, catalogue)).flat()
    expect.soft(chapter.material.filter((id) => !id.includes('/') && linksOf([id]).length === 0)).toEqual([])
    const hrefs = linksOf(chapter.material).map(({ href }) => href)
    expect.soft([...new Set(hrefs)]).toEqual(hrefs)
  }
})

test.each(SECTIONS)('the lesson on $lesson has the section $section', async ({ lesson, section }) => {
  const html = await lessonLoader(lesson, 'en')?.()

  expect(html?.match(/(?<=<h[23] id=")[^"]+/g)).toContain(section)
})

test('every lesson, story and kind of question is in some chapter', () => {
  const [lessons, practice] = [allHrefs('lessons'), allHrefs('practice')]

  expect(LESSON_IDS.filter((id) => !lessons.has(lessonLink(id)))).toEqual([])
  expect(practiceCards.filter(({ pattern, id }) => !practice.has(practiceLink(pattern, id)))).toEqual([])
  expect(allHrefs('stories').size).toBe(plannedStories.length)
})

test('a pattern’s lesson brings its stories and practice, but a section or a part does not', () => {
  const chapter = { title: '', missing: null, material: ['saga', 'isolation-levels', 'causal-broadcast'] }

  expect(hrefsOf(chapter, 'lessons')).toEqual([
    '#/lesson/saga',
    '#/lesson/consistency-models/two-models-for-transactions',
    '#/lesson/causal-broadcast',
  ])
  expect(hrefsOf(chapter, 'stories')).toEqual([
    '#/saga?story=last-step-first',
    '#/saga?story=half-done',
    '#/saga?story=no-orchestrator',
  ])
  expect(hrefsOf(chapter, 'practice')).toEqual(['#/practice/saga/compensations'])
})

test('links to books and chapters keep working', () => {
  expect(Object.fromEntries(textbooks.map(({ id, chapters }) => [id, chapters.length]))).toEqual({
    'ddia-1': 12,
    'ddia-2': 14,
    'van-steen-4': 9,
    'coulouris-5': 21,
    'cambridge-2025': 8,
    'richardson-1': 13,
  })
  expect(readTextbookLink(`${textbookLink('ddia-2', 6)}).`)).toEqual({ bookId: 'ddia-2', chapterNumber: 6 })
  expect(readTextbookLink('#/textbooks?utm_source=x')).toEqual({ bookId: null, chapterNumber: null })
})
