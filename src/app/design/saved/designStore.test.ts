// Tabs share the browser's storage, and none is told of the others' changes, as if it had been frozen.

import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { createFakeStorage } from '../../../session/testing/fakeStorage.ts'
import { copyName } from './copyName.ts'
import type { SavedDesign } from './savedDesign.ts'

let storage = createFakeStorage()

beforeEach(() => {
  storage = createFakeStorage()
  vi.stubGlobal('localStorage', storage.entries)
})
afterEach(() => void vi.unstubAllGlobals())

const work = (name: string) => ({
  design: {
    faultlineDesign: 1,
    name,
    components: [
      { id: 'users', kind: 'client' },
      { id: 'api', kind: 'service' },
    ],
    connections: [{ from: 'users', to: 'api' }],
  },
})

async function openTab() {
  vi.resetModules()
  const store = await import('./designStore.ts')
  return {
    ...store,
    state: store.useMyDesigns.getState,
    add: (name: string) => store.addDesign(work(name)),
    edit: (shown: SavedDesign, to: string) => store.saveEdit(shown.id, shown, work(to)),
  }
}

const storedNames = () =>
  Object.values(storage.entries)
    .map((text) => JSON.parse(text).design.name)
    .sort()

test('edits continue one design after a reload, and starting over makes another', async () => {
  const first = await openTab()
  const b = first.edit(first.add('a'), 'b')
  const reloaded = await openTab()
  reloaded.edit(b, 'c')
  expect(storedNames()).toEqual(['c'])
  reloaded.saveEdit(undefined, work('template'), work('d'))
  expect(storedNames()).toEqual(['c', 'd'])
})

test('two tabs that edit one design each keep their version, and neither deletes the other’s', async () => {
  const first = await openTab()
  const shown = first.add('shared')
  const second = await openTab()
  const theirs = second.edit(shown, 'theirs')
  expect(first.deleteDesign(shown)).toBe(false)
  const mine = first.edit(shown, 'mine')
  second.edit(theirs, 'theirs again')
  first.edit(mine, 'mine again')
  expect(storedNames()).toEqual(['mine again', 'theirs again'])
})

test('an edit that passes through the contents of another design leaves that design alone', async () => {
  const tab = await openTab()
  const other = tab.add('a')
  tab.edit(tab.edit(tab.add('template'), 'a'), 'b')
  expect(storedNames()).toEqual(['a', 'b'])
  expect(tab.state().designs).toContain(other)
})

test('a design is found whatever the order of its fields, but is no attempt at a challenge', async () => {
  const tab = await openTab()
  const { name, ...rest } = work('a').design
  const saved = tab.add('a')
  expect(tab.findDesign({ design: { ...rest, name } })).toBe(saved)
  expect(tab.findDesign({ ...work('a'), challenge: 'cold-start' })).toBeUndefined()
})

test('a design that is deleted and restored is still continued', async () => {
  const tab = await openTab()
  const shown = tab.add('a')
  tab.deleteDesign(shown)
  tab.restoreDesign(shown)
  tab.edit(shown, 'b')
  expect(storedNames()).toEqual(['b'])
})

test('a refused edit is stored once there is room, beside what another tab has written since', async () => {
  const first = await openTab()
  const shared = first.add('shared')
  const other = first.add('other')
  storage.isFull = true
  const refused = first.edit(shared, 'mine')
  expect(first.state().unsaved).toEqual([refused])
  storage.isFull = false
  const second = await openTab()
  second.edit(shared, 'theirs')
  first.deleteDesign(other)
  expect(storedNames()).toEqual(['mine', 'theirs'])
  expect(first.state().unsaved).toEqual([])
})

test('without storage, a design lasts as long as its tab', async () => {
  vi.stubGlobal('localStorage', undefined)
  const tab = await openTab()
  const saved = tab.edit(tab.add('a'), 'b')
  expect(tab.state()).toMatchObject({ designs: [saved], unsaved: [saved] })
})

test('damaged and newer entries are reported and left alone', async () => {
  const entry = (fields: object) => JSON.stringify({ faultlineSavedDesign: 1, savedAt: 0, ...work('a'), ...fields })
  const unreadable = {
    'faultline.design.cut': entry({}).slice(0, -5),
    'faultline.design.newer': entry({ faultlineSavedDesign: 2 }),
    'faultline.design.newer-design': entry({ design: { ...work('a').design, faultlineDesign: 2 } }),
    'faultline.design.undated': entry({ savedAt: 'yesterday' }),
  }
  Object.assign(storage.entries, unreadable, { 'faultline.design.good': entry({}) })
  const tab = await openTab()
  tab.deleteDesign(tab.saveEdit('good', work('a'), work('b')))
  expect(tab.state()).toMatchObject({ designs: [], hasUnreadable: true })
  expect({ ...storage.entries }).toEqual(unreadable)
})

test('a copy gets a free name that is not too long', () => {
  expect(copyName('Shop (2)', ['Shop', 'Shop (2)'])).toBe('Shop (3)')
  expect(copyName('x'.repeat(60), [])).toBe(`${'x'.repeat(56)} (2)`)
})
