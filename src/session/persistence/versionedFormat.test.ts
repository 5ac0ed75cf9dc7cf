import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { createFakeStorage } from '../testing/fakeStorage.ts'
import { createStoredValue } from './storedValue.ts'
import { versionedFormat } from './versionedFormat.ts'

let entries = createFakeStorage().entries

beforeEach(() => {
  entries = createFakeStorage().entries
  vi.stubGlobal('localStorage', entries)
})
afterEach(() => void vi.unstubAllGlobals())

const NEWER = '{"version":3,"name":"newer"}'

const openValue = () =>
  createStoredValue(
    'key',
    versionedFormat({
      version: 2,
      parse: ({ name }) => (typeof name === 'string' ? { name } : null),
      fromPlainText: (name) => ({ name }),
    }),
  )

test.each(['old', '{"name":"old"}', '{"version":1,"name":"old"}'])(
  '%s is read, and written back with the current version',
  (text) => {
    entries.key = text
    openValue().update((value) => ({ name: `${value?.name} and new` }))
    expect(entries.key).toBe('{"version":2,"name":"old and new"}')
  },
)

test('damaged text is replaced', () => {
  entries.key = '{"version":2,"na'
  const value = openValue()
  expect(value.read()).toBeNull()
  value.update(() => ({ name: 'mine' }))
  expect(openValue().read()).toEqual({ name: 'mine' })
})

test('a newer version’s value is not read, replaced or removed, and changes stay in the tab', () => {
  entries.key = NEWER
  const value = openValue()
  expect(value.read()).toBeNull()
  value.update(() => ({ name: 'mine' }))
  expect([value.read(), value.isSaved()]).toEqual([{ name: 'mine' }, false])
  value.update(() => null)
  expect(entries.key).toBe(NEWER)
})

test('a tab keeps its value when a newer version in another tab takes over the entry', () => {
  const value = openValue()
  value.update(() => ({ name: 'mine' }))
  entries.key = NEWER
  value.update((current) => ({ name: `${current?.name} too` }))
  expect([value.read(), value.isSaved(), entries.key]).toEqual([{ name: 'mine too' }, false, NEWER])
})
