// Tests that a student's run, which a teacher replays, reaches neither the URL nor a saved session.
import { expect, test, vi } from 'vitest'
import { defaultRun } from '../../pattern-api/initialRuns.ts'
import { toyPattern } from '../../pattern-parts/testing/toyPattern.ts'
import { createFakeWorkers } from '../../worker/fakeWorkers.ts'
import { createTabOpener } from '../testing/testTab.ts'
import { PRIVATE_RUN_HASH } from './privateRun.ts'
import { MARKING_LINK } from './router.ts'

const STUDENT_SEED = 987654
const openTab = createTabOpener(createFakeWorkers)

async function replayStudentRun() {
  const tab = openTab(MARKING_LINK)
  const { browser, router, state, flush } = tab
  await router.openInitial()
  browser.push(browser.newEntryId())
  browser.replace(PRIVATE_RUN_HASH, browser.entryId())
  await state().open({ ...defaultRun(toyPattern), seed: STUDENT_SEED })
  return {
    ...tab,
    async go(hash: string) {
      browser.navigate(hash)
      await router.handleNavigation()
      await flush()
    },
    async editAndSave() {
      state().addInterventions({ kind: 'crash', node: 'n2', at: 1_000_000 })
      await flush()
      router.save()
    },
    stored: () =>
      JSON.stringify([
        browser.last,
        browser.entries.map(({ hash, entryId }) => [hash, browser.readEntry(entryId ?? 0)]),
      ]),
  }
}

test('a private run is not stored when it is edited, reopened, or stays open after a broken link', async () => {
  const { state, browser, editAndSave, go, stored } = await replayStudentRun()
  await editAndSave()
  await state().open({ ...defaultRun(toyPattern), seed: STUDENT_SEED })
  await go('#/no-such-pattern')
  await editAndSave()
  expect(state().run?.seed).toBe(STUDENT_SEED)
  expect(browser.hash()).toBe(PRIVATE_RUN_HASH)
  expect(browser.last).toBeNull()
  expect(stored()).not.toContain(String(STUDENT_SEED))
})

test('leaving a private run does not apply what was being typed, which would save a student’s design', async () => {
  const { browser, go } = await replayStudentRun()
  const commitTyping = vi.spyOn(browser, 'commitTyping')
  await go('#/toy?seed=42')
  expect(commitTyping).not.toHaveBeenCalled()
  await go(MARKING_LINK)
  expect(commitTyping).toHaveBeenCalledOnce()
})

test('a link opened afterwards is saved as usual, and Back leads to the marking page', async () => {
  const { state, browser, router, editAndSave, go, stored } = await replayStudentRun()
  await go('#/toy?seed=42')
  await editAndSave()
  expect(browser.last).toContain('seed=42')
  expect(stored()).not.toContain(String(STUDENT_SEED))

  browser.index -= 1
  await router.handleNavigation()
  expect([state().status, browser.hash()]).toEqual(['start', MARKING_LINK])
})
