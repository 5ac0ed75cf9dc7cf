// Two tabs share the browser's storage, and neither is told of the other's changes, as if it had been frozen.
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest'
import { createFakeStorage } from '../testing/fakeStorage.ts'

let storage = createFakeStorage()

beforeEach(() => {
  storage = createFakeStorage()
  vi.stubGlobal('localStorage', storage.entries)
})
afterEach(() => void vi.unstubAllGlobals())

const EXERCISE = 'token-bucket'

async function openTab() {
  vi.resetModules()
  const drafts = await import('../programs/drafts.ts')
  let shownText = drafts.openDraft(EXERCISE, 'template')
  return {
    ...drafts,
    preferences: (await import('./preferences.ts')).usePreferences.getState,
    draft: () => drafts.readDraft(EXERCISE),
    write(text: string, { isReplacement = false } = {}) {
      drafts.saveDraft(EXERCISE, text, shownText, isReplacement)
      shownText = drafts.readDraft(EXERCISE)?.text ?? ''
    },
  }
}

const draftInNewTab = async () => (await openTab()).draft()

describe('a draft', () => {
  test('is not replaced by a tab that has not seen it, whose text is kept too', async () => {
    const first = await openTab()
    const second = await openTab()
    second.write('answer')
    first.write('template ')
    expect(await draftInNewTab()).toMatchObject({ text: 'answer', otherVersions: ['template '] })

    first.write('better answer')
    first.switchToVersion(EXERCISE, 'template ')
    expect(await draftInNewTab()).toMatchObject({ text: 'template ', otherVersions: ['better answer'] })
    first.deleteVersions(EXERCISE, ['better answer'])
    expect(await draftInNewTab()).toMatchObject({ text: 'template ', otherVersions: [] })
  })

  test('that was replaced, even several times, is kept until the learner writes again', async () => {
    const tab = await openTab()
    tab.write('answer')
    for (const text of ['template', 'template', 'modèle', 'shared']) {
      tab.write(text, { isReplacement: true })
      expect(await draftInNewTab()).toMatchObject({ text, replaced: 'answer' })
    }
    tab.write('shared, and edited')
    expect((await draftInNewTab())?.replaced).toBeUndefined()
  })

  test('that was replaced becomes another version when the learner switches to one', async () => {
    const tab = await openTab()
    tab.write('answer')
    tab.addVersions(EXERCISE, ['other'])
    tab.write('template', { isReplacement: true })
    tab.switchToVersion(EXERCISE, 'other')
    expect(await draftInNewTab()).toMatchObject({
      text: 'other',
      otherVersions: ['answer', 'template'],
      replaced: undefined,
    })
  })

  test('is not changed by a tab that runs or goes back to an older text', async () => {
    const first = await openTab()
    const second = await openTab()
    second.write('answer')
    first.recordLastRun(EXERCISE, 'template')
    first.write('template')
    expect(second.draft()).toMatchObject({ text: 'answer', otherVersions: [] })
  })

  test('that storage refused stays in its tab, and is saved later beside the other tab’s latest text', async () => {
    const first = await openTab()
    const second = await openTab()
    storage.isFull = true
    first.write('long answer')
    expect(first.isDraftSaved(EXERCISE)).toBe(false)
    storage.isFull = false
    for (const text of ['s', 'sh', 'short']) {
      second.write(text)
      expect(first.draft()).toMatchObject({ text: 'long answer', otherVersions: [text] })
    }
    second.recordLastRun(EXERCISE, 'short')
    first.write('longer answer')
    expect(first.isDraftSaved(EXERCISE)).toBe(true)
    expect(await draftInNewTab()).toMatchObject({ text: 'longer answer', otherVersions: ['short'] })
  })

  test('made while replaying a student’s run never replaces the teacher’s own', async () => {
    const tab = await openTab()
    tab.write('teacher')
    vi.stubGlobal('location', { hash: '#/marking/replay' })
    tab.write('student')
    expect(tab.draft()?.text).toBe('student')
    vi.stubGlobal('location', { hash: '#/rate-limiter' })
    expect(tab.openDraft(EXERCISE, 'template')).toBe('teacher')
    expect(JSON.stringify(storage.entries)).not.toContain('student')
  })

  test('opens from the first format', async () => {
    storage.entries[`faultline.draft.${EXERCISE}`] = '{"text":"half done","lastRun":"half"}'
    vi.resetModules()
    const { readDraft } = await import('../programs/drafts.ts')
    expect(readDraft(EXERCISE)).toEqual({ text: 'half done', lastRun: 'half', otherVersions: [] })
  })
})

test('a tab saves only the preference that it changed', async () => {
  const first = await openTab()
  const second = await openTab()
  second.preferences().setLang('fr')
  second.preferences().setDockHeight('lanes', 200)
  first.preferences().setTheme('dark')
  first.preferences().setDockHeight('charts', 300)
  const dockHeights = { lanes: 200, charts: 300 }
  expect((await openTab()).preferences()).toMatchObject({ lang: 'fr', theme: 'dark', dockHeights })
})
