// Checks that links to lessons' sections keep working. sections.json lists those released up to 1.0.0.
import { expect, test } from 'vitest'
import { listSectionIds } from '../../build/lesson.ts'
import { readLessons } from '../patterns/shape/lesson.ts'
import released from './sections.json' with { type: 'json' }

test.each(Object.entries(released))('%s keeps its released sections', (id, sections) => {
  expect(listSectionIds(readLessons(id).en)).toEqual(expect.arrayContaining(sections.split(' ')))
})
