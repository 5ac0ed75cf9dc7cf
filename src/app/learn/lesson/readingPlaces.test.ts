import { expect, test } from 'vitest'
import { parseFields } from '../../../session/persistence/versionedFormat.ts'
import { findPlace, parsePlaces, savePlace } from './readingPlaces.ts'

test('each history entry has its own place, and a lesson its latest', () => {
  savePlace({ lesson: 'retry', entryId: 1, section: 'jitter', fraction: 0.5 })
  savePlace({ lesson: 'retry', entryId: 2, section: 'budgets', fraction: 0 })

  expect(findPlace('retry', 1)?.section).toBe('jitter')
  expect(findPlace('retry')?.section).toBe('budgets')
  expect(findPlace('saga', 1)).toBeUndefined()
})

test.each([null, '{', 'null', '{"version":1}', '{"version":1,"places":[null]}'])('finds no place in %s', (text) => {
  expect(parsePlaces(parseFields(text))).toEqual([])
})
