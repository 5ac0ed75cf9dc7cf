// Checks that links to lessons' sections and embedded figures keep working. The JSON files list those released up to 2.3.0.
import { expect, test } from 'vitest'
import { listSectionIds } from '../../build/lesson.ts'
import { lessonLink, readLessonLink } from '../../src/runs/links/lessonLink.ts'
import { readLessons } from '../patterns/shape/lesson.ts'
import releasedFigures from './figures.json' with { type: 'json' }
import released from './sections.json' with { type: 'json' }

test.each(Object.entries(released))('%s keeps its released sections', (id, sections) => {
  for (const section of sections.split(' ')) {
    const lesson = readLessonLink(lessonLink(id, section))?.id ?? ''
    expect(listSectionIds(readLessons(lesson).en)).toContain(section)
  }
})

/** Returns each figure as `SECTION/NUMBER:SITUATION`. An embed finds it by its section and its number in that section. */
function listFigurePlaces(markdown: string): string[] {
  const sectionIds = ['', ...listSectionIds(markdown)]
  return markdown.split(/^###? /m).flatMap((section, index) => {
    const situations = section.match(/(?<=\]\(figure:)[\w-]+/g) ?? []
    return situations.map((situation, position) => `${sectionIds[index]}/${position + 1}:${situation}`)
  })
}

test.each(Object.entries(releasedFigures))('%s keeps its released figures in their places', (id, places) => {
  expect(listFigurePlaces(readLessons(id).en)).toEqual(expect.arrayContaining(places.split(' ')))
})
