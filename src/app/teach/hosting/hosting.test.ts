// A host is played by `fetch`, and tabs by fresh copies of the modules, which share one storage.
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { type PlanContent, untranslated, withoutNotes } from '../../../runs/plans/plan.ts'
import { writePlanFile } from '../../../runs/plans/planFile.ts'
import { createFakeStorage } from '../../../session/testing/fakeStorage.ts'

let storage = createFakeStorage()
/** A number is the status of an error, and null a lost connection. */
let files: Record<string, string | Uint8Array<ArrayBuffer> | number | null> = {}

beforeEach(() => {
  storage = createFakeStorage()
  files = {}
  vi.stubGlobal('localStorage', storage.entries)
  vi.stubGlobal('fetch', async (url: string) => {
    const file = files[/^plans\/(.*)\.json\?/.exec(url)?.[1] ?? '']
    if (file === null) throw new TypeError('Failed to fetch')
    return typeof file === 'number' || file === undefined
      ? new Response('', { status: file ?? 404 })
      : new Response(file)
  })
})
afterEach(() => void vi.unstubAllGlobals())

async function openTab(pathname = '/course/') {
  vi.stubGlobal('location', { pathname, hash: '#/' })
  vi.resetModules()
  const store = await import('../../learn/course/planStore.ts')
  return {
    ...store,
    ...(await import('../../learn/course/hostingStore.ts')),
    ...(await import('../../learn/course/sharedPlanLink.ts')),
    ...(await import('./askHost.ts')),
    ...(await import('./proposeName.ts')),
    titles: () => store.useMyPlans.getState().plans.map(({ title }) => title.en),
  }
}

const planCalled = (title: string): PlanContent => ({ title: untranslated(title), parts: [] })
const fileOf = (title: string) => writePlanFile(planCalled(title))

test('tabs keep one copy of a hosted plan, even if storage refused one of them', async () => {
  const [first, second] = [await openTab(), await openTab()]
  files['week-3'] = fileOf('Monday')
  storage.isFull = true
  await first.refreshCopy('week-3')
  expect(first.useMyPlans.getState()).toMatchObject({ plans: { length: 1 }, unsavedIds: [] })
  storage.isFull = false
  for (const [tab, title] of [
    [second, 'Tuesday'],
    [first, 'Wednesday'],
    [second, 'Thursday'],
  ] as const) {
    files['week-3'] = fileOf(title)
    await tab.refreshCopy('week-3')
    expect([tab.titles(), (await openTab()).titles()]).toEqual([[title], [title]])
  }
})

test('two sites of a host share neither copies nor names', async () => {
  const tab = await openTab('/course/')
  files['week-3'] = fileOf('Hosted')
  await tab.refreshCopy('week-3')
  const own = tab.addPlan(planCalled('Own'))
  tab.namePlan(own, 'week-4')
  const other = await openTab('/course/last-year/')
  expect([other.titles(), other.nameOfPlan(own)]).toEqual([['Own'], undefined])
  expect((await openTab('/course/index.html')).nameOfPlan(own)).toBe('week-4')
})

test('a hosted plan has no notes, and never replaces an equal plan from a link, whichever came first', async () => {
  const tab = await openTab()
  files['week-3'] = writePlanFile({ ...planCalled('Monday'), notes: untranslated('The answer is 3.') })
  await tab.refreshCopy('week-3')
  expect(JSON.stringify(storage.entries)).not.toContain('The answer')
  tab.keepReceivedPlan(planCalled('Monday'))
  await tab.refreshCopy('week-3')
  files['week-3'] = fileOf('Tuesday')
  await tab.refreshCopy('week-3')
  expect(tab.titles().sort()).toEqual(['Monday', 'Tuesday'])
})

test.each([
  [404, 'missing', 'no such file'],
  [403, 'unreachable', 'error 403'],
  [503, 'unreachable', 'error 503'],
  [null, 'unreachable', 'could not be reached'],
  ['\n<!doctype html><title>Log in</title>', 'unreachable', 'login page'],
  ['', 'broken', 'line 1'],
  [fileOf('Cut').slice(0, -9), 'broken', 'incomplete'],
  ['{"faultlinePlan": 99}', 'broken', 'newer version'],
  ['{"faultlinePlan": 3, "title": "A", "parts": [{"story": "saga/none", "title": "B"}]}', 'broken', 'Part 1'],
  [new Uint8Array(Buffer.from(fileOf('Résumé'), 'latin1')), 'broken', 'UTF-8'],
  [fileOf('Large') + ' '.repeat(1_000_000), 'broken', '1 MB'],
])('the copy outlasts answer %#, whose message names the file and the cause', async (answer, cause, reason) => {
  const tab = await openTab()
  files['week-3'] = fileOf('Monday')
  await tab.refreshCopy('week-3')
  files['week-3'] = answer
  const why = { en: expect.stringMatching(`plans/week-3.json.*${reason}`) }
  expect(await tab.refreshCopy('week-3')).toMatchObject({ cause, why })
  expect(tab.titles()).toEqual(['Monday'])
})

test('the short address is shared only while the host last had the plan without its notes', async () => {
  const tab = await openTab()
  // Reading the file trims this title, and completes this link.
  const run = {
    kind: 'run',
    pattern: 'saga',
    link: '#/saga?seed=7',
    title: untranslated('A run '),
    minutes: 5,
  } as const
  const plan = tab.addPlan({ ...planCalled('Week 3'), parts: [{ ...run, notes: untranslated('Mine') }] })
  tab.namePlan(plan, 'week-3')
  const isShort = async (shared = plan, includesNotes = false) =>
    (await tab.sharedPlanLink(shared, { includesNotes })).hash === '#/plan?name=week-3'
  const equal = writePlanFile(withoutNotes(plan))
  for (const [answer, state] of [
    [null, 'unknown'],
    [404, 'missing'],
    [503, 'missing'],
    [fileOf('Week 2'), 'outdated'],
    [writePlanFile(plan), 'hasNotes'],
    ['{', 'broken'],
    [`\ufeff${equal.replaceAll('\n', '\r\n')}`, 'current'],
    [null, 'current'],
    ['<html>', 'current'],
  ] as const) {
    files['week-3'] = answer
    await tab.askHostAbout(plan)
    expect([await tab.compareWithHost(plan, 'week-3'), await isShort()]).toEqual([state, state === 'current'])
  }
  expect(await (await openTab()).compareWithHost(plan, 'week-3')).toBe('current')
  expect(await isShort(plan, true)).toBe(false)
  expect(await isShort({ ...plan, title: untranslated('Edited') })).toBe(false)
  expect(await isShort(tab.addPlan(plan))).toBe(false)
})

test('a proposed name is free both here and on the host', async () => {
  const tab = await openTab()
  expect(await tab.proposeName('Semaine 3 : les files d’attente, côté serveur')).toBe('semaine-3-files-attente')
  expect(await tab.proposeName('Ουρές')).toBe('plan')
  tab.namePlan(tab.addPlan(planCalled('Week 3')), 'week-3')
  tab.keepHostedPlan('week-3-2', planCalled('Removed from the host'))
  files = { 'week-3-3': fileOf('A colleague’s'), 'week-3-4': '{' }
  expect(await tab.proposeName('Week 3')).toBe('week-3-5')
  files['week-3-5'] = '<html>'
  expect(await tab.proposeName('Week 3')).toBeNull()
})
