// Tests that Back, Forward, a reload and a new tab each restore a run as the user left it.
import { describe, expect, test } from 'vitest'
import { defaultRun } from '../../pattern-api/initialRuns.ts'
import { toyPattern } from '../../pattern-parts/testing/toyPattern.ts'
import { createFakeWorkers } from '../../worker/fakeWorkers.ts'
import { createFakeBrowser, createTabOpener, type FakeBrowser, loadToy } from '../testing/testTab.ts'

const openTab = createTabOpener(createFakeWorkers)
const S = 1_000_000
const crash = { kind: 'crash', node: 'n2', at: 1 * S } as const

/** Opens a tab on a run with two branches, the second named "Down", and the playhead at 1.5 s. */
async function openEditedTab(browser?: FakeBrowser, load = loadToy) {
  const tab = openTab('#/toy?seed=1', null, load, browser)
  await tab.router.openInitial()
  await tab.flush()
  tab.playback().pause()
  tab.playback().seek(2 * S)
  tab.state().addInterventions(crash)
  tab.state().renameBranch(1, 'Down')
  tab.playback().seek(1.5 * S)
  tab.playback().setSpeed(0.05)
  await tab.flush()
  return tab
}

type Tab = Awaited<ReturnType<typeof openEditedTab>>

/** Presses Back (-1) or Forward (1). */
async function navigate({ browser, router, flush }: Tab, direction: 1 | -1): Promise<void> {
  browser.index += direction
  await router.handleNavigation()
  await flush()
}

const editedState = {
  run: { seed: 1, interventions: [crash] },
  tree: { branches: [{ watchedUs: 2 * S }, { name: 'Down' }] },
}

describe('Back', () => {
  test('restores the previous run with its branches, undo history and playhead, and Forward returns', async () => {
    const tab = await openEditedTab()
    const { state, playback, browser } = tab
    await state().openPattern('toy')
    await tab.flush()
    expect(browser.hash()).toContain('seed=7')
    expect(state().past).toEqual([])
    playback().pause()
    playback().seek(0.25 * S)

    await navigate(tab, -1)
    expect(state()).toMatchObject(editedState)
    expect(playback()).toMatchObject({ playing: false, playheadUs: 1.5 * S, speed: 0.05 })
    expect(browser.hash()).toContain('seed=1&')
    state().undo()
    state().undo()
    expect(state().run?.interventions).toEqual([])
    state().redo()

    await navigate(tab, 1)
    expect(state()).toMatchObject({ run: { seed: 7 } })
    expect(playback()).toMatchObject({ playheadUs: 0.25 * S })
    await navigate(tab, -1)
    expect(state()).toMatchObject({ run: editedState.run, future: [{ kind: 'rename' }] })
    expect(browser.entries).toHaveLength(2)
  })

  test('returns from a typed link to the previous run, and edits add no history entries', async () => {
    const tab = await openEditedTab()
    const { state, browser, router } = tab
    expect(browser.entries).toHaveLength(1)
    browser.navigate('#/toy?seed=12')
    await router.handleNavigation()
    await tab.flush()
    expect(browser.entries).toHaveLength(2)

    await navigate(tab, -1)
    expect(state()).toMatchObject(editedState)
  })

  test('pressed a second time while the first destination is still loading opens the second destination', async () => {
    const tab = await openEditedTab()
    for (const seed of [3, 4]) {
      await tab.state().open({ ...defaultRun(toyPattern), seed })
      await tab.flush()
    }
    const { browser, router, state } = tab
    browser.index -= 1
    const first = router.handleNavigation()
    browser.index -= 1
    await Promise.all([first, router.handleNavigation()])
    await tab.flush()

    expect(state()).toMatchObject(editedState)
    expect(browser.entries).toHaveLength(3)
  })

  test('pressed while a run is opening cancels it, however slowly the next entry loads', async () => {
    let loadDelay = Promise.resolve()
    const tab = await openEditedTab(undefined, (id) => loadDelay.then(() => loadToy(id)))
    for (const seed of [3, 4]) {
      await tab.state().open({ ...defaultRun(toyPattern), seed })
      await tab.flush()
    }
    const { browser, router, useSession } = tab
    const loadStarted = new Promise<void>((resolve) =>
      useSession.subscribe(({ pendingPatternId }) => pendingPatternId && resolve()),
    )
    browser.index -= 1
    const first = router.handleNavigation()
    await loadStarted
    let finishLoad = () => {}
    loadDelay = new Promise((resolve) => {
      finishLoad = resolve
    })
    browser.index -= 1
    const second = router.handleNavigation()
    await first
    await tab.flush()
    finishLoad()
    await second
    await tab.flush()

    expect(tab.state()).toMatchObject(editedState)
    expect(browser.entries).toHaveLength(3)
  })

  test('opens the URL of an entry whose saved session is gone', async () => {
    const tab = await openEditedTab()
    await tab.state().openPattern('toy')
    await tab.flush()
    tab.browser.readEntry = () => null

    await navigate(tab, -1)
    expect(tab.state()).toMatchObject({ run: editedState.run, past: [] })
    expect(tab.browser.entries).toHaveLength(2)
  })
})

describe('the start page', () => {
  test('closes the open run; Back restores the run, and Forward closes it again', async () => {
    const tab = await openEditedTab()
    const { browser, router, state } = tab
    browser.navigate('#/')
    await router.handleNavigation()
    await tab.flush()
    expect(state()).toMatchObject({ status: 'start', run: null, tree: null })
    expect(browser.hash()).toBe('#/')

    await navigate(tab, -1)
    expect(state()).toMatchObject(editedState)
    await navigate(tab, 1)
    expect(state()).toMatchObject({ status: 'start', run: null })
    expect(browser.entries).toHaveLength(2)
  })

  test.each(['a link', 'the catalogue'])('is restored by Back after a run was opened from %s', async (source) => {
    const tab = openTab('')
    await tab.router.openInitial()
    if (source === 'a link') {
      tab.browser.navigate('#/toy?seed=4')
      await tab.router.handleNavigation()
    } else await tab.state().openPattern('toy')
    await tab.flush()
    expect(tab.browser.entries.map(({ hash }) => hash.slice(0, 5))).toEqual(['#/', '#/toy'])
    expect(tab.state().run).not.toBeNull()

    tab.browser.index -= 1
    await tab.router.handleNavigation()
    expect(tab.state()).toMatchObject({ status: 'start', run: null })
  })

  test('opens from a link even if the run that has just opened still has its URL', async () => {
    const tab = openTab('')
    await tab.router.openInitial()
    await tab.state().openPattern('toy')
    await tab.settle()
    expect(tab.browser.hash()).toBe('#/')

    // A link to the current URL adds no entry, and keeps its id.
    await tab.router.handleNavigation()
    await tab.flush()
    expect([tab.state().status, tab.browser.hash()]).toEqual(['start', '#/'])
    await navigate(tab, -1)
    expect(tab.state().run).toMatchObject({ pattern: 'toy', seed: 7 })
  })

  test('lets the user reopen the link that was open just before', async () => {
    const tab = openTab('#/toy?seed=4')
    await tab.router.openInitial()
    await tab.flush()
    const link = tab.browser.hash()
    for (const hash of ['#/', link]) {
      tab.browser.navigate(hash)
      await tab.router.handleNavigation()
      await tab.flush()
    }
    expect(tab.state().run).toMatchObject({ seed: 4 })
  })

  test('keeps an invalid link in the URL and explains the error', async () => {
    const tab = openTab('')
    await tab.router.openInitial()
    tab.browser.navigate('#/toy?seed=x')
    await tab.router.handleNavigation()
    await tab.flush()
    expect(tab.state()).toMatchObject({ status: 'start', notice: { en: expect.stringContaining('seed') } })
    expect(tab.browser.hash()).toBe('#/toy?seed=x')
  })
})

describe('a reload', () => {
  test('restores the current entry, and Back still restores the previous one', async () => {
    const before = await openEditedTab()
    await before.state().openPattern('toy')
    await before.flush()
    before.router.save()

    const after = openTab('', null, loadToy, before.browser)
    await after.router.openInitial()
    await after.flush()
    expect(after.state()).toMatchObject({ run: { seed: 7 } })
    await navigate(after, -1)
    expect(after.state()).toMatchObject(editedState)
    expect(after.browser.entries).toHaveLength(2)
  })

  test('while offline preserves the saved session, and opens it when the user retries', async () => {
    const before = await openEditedTab()
    let reachable = false
    const load = async (id: string) => (reachable ? loadToy(id) : Promise.reject(new Error('offline')))
    const after = openTab('', null, load, before.browser)
    await after.router.openInitial()
    expect(after.state()).toMatchObject({ status: 'failed', run: null })

    reachable = true
    after.state().retry?.()
    await expect.poll(after.state).toMatchObject(editedState)
    expect(after.browser.entries).toHaveLength(1)
  })
})

describe('a new tab', () => {
  test('starts from the last saved session, and the tabs are independent afterwards', async () => {
    const firstTab = await openEditedTab()
    const secondTab = openTab('', firstTab.browser.last)
    await secondTab.router.openInitial()
    await secondTab.flush()
    expect(secondTab.state()).toMatchObject(editedState)
    secondTab.state().setSeed(5)
    await secondTab.flush()

    const reloaded = openTab('', secondTab.browser.last, loadToy, firstTab.browser)
    await reloaded.router.openInitial()
    expect(reloaded.state()).toMatchObject(editedState)
  })
})

describe('a session saved by another version', () => {
  const savedWithPatternId = async (patternId: string) => {
    const { browser } = await openEditedTab()
    return (browser.last ?? '').replaceAll('toy', patternId)
  }

  test('with an unknown pattern is reported and stays stored until a version can open it', async () => {
    const tab = openTab('', await savedWithPatternId('waltz'))
    await tab.router.openInitial()
    await tab.flush()
    expect(tab.state()).toMatchObject({
      run: { seed: 7 },
      notice: { en: expect.stringMatching(/“waltz”.*still saved/) },
    })

    const load = async (id: string) => (id === 'waltz' ? loadToy('toy') : loadToy(id))
    const browser = Object.assign(createFakeBrowser('', tab.browser.last), { deferred: tab.browser.deferred })
    const newer = openTab('', null, load, browser)
    await newer.router.openInitial()
    await newer.flush()
    expect(newer.state()).toMatchObject({
      tree: editedState.tree,
      notice: { en: expect.stringContaining('Back button') },
    })
    expect(browser.deferred).toBe(null)
    expect(browser.entries).toHaveLength(2)
  })

  test('with an unknown parameter opens without that parameter, and tells the user', async () => {
    const tab = openTab('', (await savedWithPatternId('toy')).replaceAll('"parameters":{}', '"parameters":{"burst":9}'))
    await tab.router.openInitial()

    expect(tab.state()).toMatchObject({ ...editedState, notice: { en: expect.stringContaining('“burst 9”') } })
  })
})

test('closing an idle tab leaves the session that another tab has saved since', async () => {
  const { browser, router, state, flush } = await openEditedTab()
  browser.last = 'saved by another tab'
  router.save()
  expect(browser.last).toBe('saved by another tab')
  state().setSeed(2)
  await flush()
  expect(browser.last).toContain('seed=2')
})

describe('the saved design that a run continues', () => {
  async function openContinuingTab(): Promise<Tab> {
    const tab = await openEditedTab()
    tab.useSession.setState({ savedDesignId: 'prod' })
    await tab.flush()
    return tab
  }

  async function continuedAfterLoad(browser: FakeBrowser): Promise<string | undefined> {
    const tab = openTab('', null, loadToy, browser)
    await tab.router.openInitial()
    await tab.flush()
    expect(tab.state().run).toMatchObject(editedState.run)
    return tab.state().savedDesignId
  }

  test('belongs to its history entry, through Back, Forward and a reload', async () => {
    const tab = await openContinuingTab()
    await tab.state().openPattern('toy')
    await tab.flush()
    expect(tab.state().savedDesignId).toBeUndefined()
    await navigate(tab, -1)
    expect(tab.state().savedDesignId).toBe('prod')
    await navigate(tab, 1)
    expect(tab.state().savedDesignId).toBeUndefined()
    await navigate(tab, -1)
    expect(await continuedAfterLoad(tab.browser)).toBe('prod')
  })

  test('comes back with the last session, but not with that session’s link', async () => {
    const { browser } = await openContinuingTab()
    expect(browser.hash()).not.toContain('prod')
    expect(await continuedAfterLoad(createFakeBrowser('', browser.last))).toBe('prod')
    const linked = createFakeBrowser(browser.hash(), browser.last)
    expect(await continuedAfterLoad(linked)).toBeUndefined()
    // Nor does a reload of that tab bring it back.
    expect(await continuedAfterLoad(linked)).toBeUndefined()
  })

  test('is left behind when the run’s own link is pasted over it', async () => {
    const tab = await openContinuingTab()
    tab.browser.navigate(tab.browser.hash())
    await tab.router.handleNavigation()
    await tab.flush()
    expect(tab.state().savedDesignId).toBeUndefined()
    await navigate(tab, -1)
    expect(tab.state().savedDesignId).toBe('prod')
  })
})
