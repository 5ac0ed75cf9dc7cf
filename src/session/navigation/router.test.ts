// Tests the router: opening the URL, writing edits back to it, reporting broken links and restoring the last run.
import { describe, expect, test } from 'vitest'
import { defaultRun } from '../../pattern-api/initialRuns.ts'
import { toyPattern } from '../../pattern-parts/testing/toyPattern.ts'
import { writeLink } from '../../runs/links/link.ts'
import { ENGINE } from '../../sim/run.ts'
import { createFakeWorkers } from '../../worker/fakeWorkers.ts'
import { createTabOpener } from '../testing/testTab.ts'

const openTab = createTabOpener(createFakeWorkers)
const crash = { kind: 'crash', node: 'n1', at: 1_000_000 } as const

describe('on page load', () => {
  test('shows the start page and its URL on a first visit', async () => {
    const { router, state, browser, flush } = openTab('')
    await router.openInitial()
    await flush()

    expect(state()).toMatchObject({ status: 'start', run: null, notice: null })
    expect([browser.hash(), browser.last]).toEqual(['#/', null])
  })

  test('shows the start page with the course plan named in the URL, and Back returns to that plan', async () => {
    const { router, state, browser, flush } = openTab('#/?plan=copies')
    await router.openInitial()
    await flush()
    expect([state().status, browser.hash()]).toEqual(['start', '#/?plan=copies'])

    browser.navigate('#/toy')
    await router.handleNavigation()
    await flush()
    expect(state().status).toBe('ready')
    browser.index -= 1
    await router.handleNavigation()
    await flush()
    expect([state().status, browser.hash()]).toEqual(['start', '#/?plan=copies'])
  })

  test('keeps a link’s excerpt through a reload: in the address, and after an edit for the clip’s dialog', async () => {
    const excerpt = { fromUs: 500_000, toUs: 2_000_000, title: 'Week 3', closing: 'It recovers.' }
    const first = openTab((await writeLink(defaultRun(toyPattern), toyPattern, { excerpt })).hash)
    const { browser } = first
    const link = browser.hash()
    async function load(tab = openTab('', null, undefined, browser)) {
      await tab.router.openInitial()
      await tab.flush()
      return tab
    }
    await load(first)

    const reloaded = await load()
    expect([reloaded.state().opening.excerpt, browser.hash()]).toEqual([excerpt, link])
    reloaded.state().addInterventions(crash)
    await reloaded.flush()
    expect(browser.hash()).not.toContain('closing')
    expect((await load()).state().opening.excerpt).toEqual(excerpt)
  })

  test('plays a pattern from a link with only its id, and writes the full link of the run to the URL', async () => {
    const { router, state, playback, browser, flush } = openTab('#/toy')
    await router.openInitial()
    await flush()

    expect(state()).toMatchObject({ status: 'ready', notice: null, run: { seed: 7 } })
    expect(playback().playing).toBe(true)
    expect(browser.hash()).toBe(`#/toy?engine=${ENGINE}&variant=calm&seed=7&until=2s&do=crash+n1+at+1s&end`)
  })

  test('opens a run link from the beginning, ignoring the saved run', async () => {
    const last = JSON.stringify({ link: `#/toy?engine=${ENGINE}&variant=calm&seed=7&until=3s`, playheadUs: 5 })
    const { router, state, playback } = openTab('#/toy?seed=9', last)
    await router.openInitial()

    expect(state().run).toEqual({ ...defaultRun(toyPattern), seed: 9 })
    expect(playback()).toMatchObject({ playing: true, playheadUs: 0 })
  })

  test.each([['bare'], ['same']])(
    'restores the run and the playhead when reopened with the %s URL',
    async (urlKind) => {
      const before = openTab('#/toy')
      await before.router.openInitial()
      before.state().addInterventions({ ...crash, node: 'n2' })
      await before.flush()
      before.playback().seek(1_234_000)
      before.router.save()

      const reopened = openTab(urlKind === 'bare' ? '' : before.browser.hash(), before.browser.last)
      await reopened.router.openInitial()
      await reopened.settle()

      expect(reopened.state().run).toEqual(before.state().run)
      expect(reopened.playback()).toMatchObject({ playing: false, playheadUs: 1_234_000 })
    },
  )

  test.each([['{'], ['null'], ['{"link":3,"playheadUs":0}']])(
    'shows the start page if the saved session is unreadable: %s',
    async (last) => {
      const { router, state } = openTab('', last)
      await router.openInitial()

      expect(state()).toMatchObject({ status: 'start', notice: null })
    },
  )

  test('explains an invalid link, keeps the URL and saved run, and offers its readable part or the last run', async () => {
    const last = JSON.stringify({ link: '#/toy?seed=4', playheadUs: 5 })
    const { router, state, browser, flush } = openTab('#/toy?seed=9&requestRate=1000', last)
    await router.openInitial()
    router.save()
    await flush()

    expect(state()).toMatchObject({
      status: 'failed',
      run: null,
      error: { en: expect.stringContaining('“requestRate”') },
    })
    expect([browser.hash(), browser.last]).toEqual(['#/toy?seed=9&requestRate=1000', last])
    const [readablePart, lastRun] = state().fallbacks
    lastRun?.open()
    await expect.poll(() => state()).toMatchObject({ run: { seed: 4 }, fallbacks: [], error: null })
    readablePart?.open()
    await expect.poll(() => state().run).toMatchObject({ seed: 9, parameters: {} })
    expect(state().toast?.en).toContain('“requestRate 1000”')
  })

  test.each([
    ['#/', 'start'],
    ['#/lesson/retry', 'lesson'],
  ])('keeps the page %s when a link or a run is refused, and shows a notice', async (hash, status) => {
    const { router, state, browser } = openTab(hash)
    await router.openInitial()
    browser.navigate('#/toy?requestRate=1000')
    await router.handleNavigation()
    expect(state()).toMatchObject({ status, error: null, notice: { en: expect.stringContaining('“requestRate”') } })

    const opening = state().open({ ...defaultRun(toyPattern), seed: -1 })
    expect(state().status).toBe(status)
    await opening
    expect(state()).toMatchObject({ status, error: null, notice: { en: expect.stringContaining('seed') } })
  })

  test('retries a link whose pattern did not load, after the open run has taken its address back', async () => {
    let reachable = true
    const { router, state, browser, flush } = openTab('#/toy?seed=4', null, async () => {
      if (!reachable) throw new Error('offline')
      return toyPattern
    })
    await router.openInitial()
    await flush()
    reachable = false
    browser.navigate('#/toy?seed=9')
    await router.handleNavigation()
    expect(browser.hash()).toContain('seed=4')

    reachable = true
    state().retry?.()
    await expect.poll(() => state().run).toMatchObject({ seed: 9 })
  })

  test('offers the pattern as a fallback when the rest of the link is unreadable', async () => {
    const { router, state } = openTab('#/toy?z=!!!')
    await router.openInitial()

    expect(state().fallbacks.map(({ title }) => title.en)).toEqual([`Open: ${toyPattern.card.title.en}`])
    state().fallbacks[0]?.open()
    await expect.poll(() => state().run).toMatchObject({ seed: 7 })
  })

  test('reports a pattern that fails to load, and can retry', async () => {
    let reachable = false
    const { router, state } = openTab('#/toy?seed=9', null, async () => {
      if (!reachable) throw new Error('offline')
      return toyPattern
    })
    await router.openInitial()
    expect(state()).toMatchObject({ status: 'failed', run: null, error: { en: expect.stringContaining('loaded') } })

    reachable = true
    state().retry?.()
    await expect.poll(() => state().run).toMatchObject({ seed: 9 })
    expect(state()).toMatchObject({ notice: null, retry: null })
  })

  test('flags a link from another engine version and stays paused', async () => {
    const { router, state, playback } = openTab('#/toy?engine=0.9')
    await router.openInitial()

    expect(state()).toMatchObject({ otherEngine: '0.9' })
    expect(playback().playing).toBe(false)
  })
})

describe('a link', () => {
  test('with a time opens paused at that time, which is then dropped from the URL', async () => {
    const { router, state, playback, browser, flush } = openTab('#/toy?seed=9&at=1.5s')
    await router.openInitial()
    await flush()

    expect(state().run).toEqual({ ...defaultRun(toyPattern), seed: 9 })
    expect(playback()).toMatchObject({ playing: false, playheadUs: 1_500_000 })
    expect(browser.hash()).toBe(`#/toy?engine=${ENGINE}&variant=calm&seed=9&until=3s&end`)
  })

  test('with a comparison opens the twin, and the URL tracks later changes to the comparison', async () => {
    const { router, state, browser, flush } = openTab('#/toy?seed=9&compare=polite+off')
    await router.openInitial()
    await flush()
    expect(state()).toMatchObject({ run: { parameters: {} }, comparison: { parameters: { polite: false } } })
    expect(browser.hash()).toBe(`#/toy?engine=${ENGINE}&variant=calm&seed=9&until=3s&compare=polite+off&end`)

    state().compare({ variant: 'eager', parameters: {} })
    await flush()
    expect(browser.hash()).toBe(`#/toy?engine=${ENGINE}&variant=calm&seed=9&until=3s&compare=variant+eager&end`)
    state().compare(null)
    await flush()
    expect(browser.hash()).toBe(`#/toy?engine=${ENGINE}&variant=calm&seed=9&until=3s&end`)
  })

  test('with only a pattern id opens the first situation, as the catalogue does', async () => {
    const fromLink = openTab('#/toy')
    const fromCatalogue = openTab('#/')
    await fromLink.router.openInitial()
    await fromCatalogue.state().openPattern('toy')

    expect(fromLink.state().run).toEqual(fromCatalogue.state().run)
    expect(fromLink.state().run).not.toEqual(defaultRun(toyPattern))
  })
})

describe('while the page is open', () => {
  test('debounces writing the run to the URL', async () => {
    const { router, state, browser, pendingWrites, settle, flush } = openTab('#/toy?seed=1')
    await router.openInitial()
    await flush()
    const before = browser.hash()

    state().setSeed(3)
    await settle()
    state().setSeed(4)
    await settle()
    expect(browser.hash()).toBe(before)
    expect(pendingWrites).toHaveLength(1)
    await flush()
    expect(browser.hash()).toContain('seed=4')
    expect(JSON.parse(browser.last ?? '')).toMatchObject({ link: browser.hash(), playheadUs: 0 })
  })

  test('does not let a link that is slow to compress overwrite a newer one', async () => {
    const { router, state, browser, flush } = openTab('#/toy?seed=1')
    await router.openInitial()
    await flush()
    const interventions = Array.from(
      { length: 60 },
      (_, at) => ({ kind: 'skew', node: 'n1', byUs: at * 7919, at }) as const,
    )
    state().addInterventions(...interventions)
    state().undo()
    const { hash } = await writeLink({ ...defaultRun(toyPattern), interventions }, toyPattern)
    expect(hash).toContain('?z=')
    await flush()

    expect(browser.hash()).toBe(`#/toy?engine=${ENGINE}&variant=calm&seed=1&until=3s&end`)
  })

  test('opens a link typed into the address bar', async () => {
    const { router, state, browser, flush } = openTab('#/toy?seed=1')
    await router.openInitial()
    await flush()

    browser.navigate('#/toy?seed=12')
    await router.handleNavigation()
    expect(state().run?.seed).toBe(12)
  })

  test('stays on the start page if the user goes back before a link has opened', async () => {
    let resolvePattern = (_: typeof toyPattern) => {}
    const { router, state, browser, flush } = openTab(
      '',
      null,
      () => new Promise((resolve) => (resolvePattern = resolve)),
    )
    await router.openInitial()

    browser.navigate('#/toy?seed=12')
    const navigation = router.handleNavigation()
    browser.index -= 1
    await router.handleNavigation()
    resolvePattern(toyPattern)
    await navigation
    await flush()
    expect(state()).toMatchObject({ status: 'start', run: null })
    expect(browser.entries.map(({ hash }) => hash)).toEqual(['#/', '#/toy?seed=12'])
  })

  test('reports an invalid link and keeps the current run and URL', async () => {
    const { router, state, browser, flush } = openTab('#/toy?seed=1')
    await router.openInitial()
    await flush()
    const before = { run: state().run, hash: browser.hash() }

    browser.navigate('#/toy?seed=x')
    await router.handleNavigation()

    expect(state().run).toBe(before.run)
    expect(state().notice?.fr).toContain('La graine')
    expect(browser.hash()).toBe(before.hash)
  })

  test('does not reopen the URL that it wrote itself', async () => {
    const { router, state, flush } = openTab('#/toy?seed=1')
    await router.openInitial()
    await flush()
    const { run, opening } = state()
    await router.handleNavigation()

    expect(state().run).toBe(run)
    expect(state().opening).toBe(opening)
  })
})
