// The tests that run in Firefox and WebKit: traces match Node's, and the basic interactions work.
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, inject, test, vi } from 'vitest'
import { shareTexts } from '../../src/app/lab/share/texts.ts'
import { exerciseTexts } from '../../src/app/learn/exercise/texts.ts'
import { en } from '../../src/app/ui/i18n/allTexts.ts'
import { offlineTexts } from '../../src/app/ui/offline/texts.ts'
import type { Pattern } from '../../src/pattern-api/definePattern.ts'
import { loadPattern } from '../../src/patterns/loadPattern.ts'
import { readLink } from '../../src/runs/links/link.ts'
import { actionTexts } from '../../src/view/input/tools/actionTexts.ts'
import { timelineTexts } from '../../src/view/timeline/texts.ts'
import { hashInNode } from '../tools/faultedRuns.ts'
import { isExhaustive } from '../tools/level.ts'
import type { BrowserDriver, BrowserSession } from './driver.ts'
import { hashInBrowser, TRACE_SETS } from './hashes.ts'
import { JOURNEYS } from './journeys.ts'
import { createPage, exactly, type Page, WAIT_OPTIONS } from './page.ts'
import { FAILING_SCRIPTS } from './watchedSite.ts'

/** The display name of the node to crash in each tested pattern. These two patterns have a lot of custom drawing. */
const NODE_BY_PATTERN = { 'leader-election': 'n1', 'partitioned-log': 'Broker 1' } as const

declare module 'vitest' {
  interface TaskMeta {
    /** Why the test was skipped. tests/run.mjs repeats it at the end of its output. */
    warning?: string
  }
}

export function testInBrowser(name: string, { packages, otherSystems, isInstalled, start }: BrowserDriver): void {
  const address = inject('address')
  let session: BrowserSession | null = null
  let page: Page
  let warning = `${name} was not tested, because it is not installed. On Debian, run \`sudo apt-get install ${packages.join(' ')}\`. ${otherSystems}`

  beforeAll(async () => {
    if (isInstalled()) {
      session = await start().catch((error: Error) => {
        warning = `${name} was not tested, because it failed to start: ${error.message}`
        return null
      })
    }
    if (session) page = createPage(session)
    // Equal traces in every browser are a promise, so on GitHub an untested browser is a failure.
    else if (process.env.GITHUB_ACTIONS) throw new Error(warning)
    else console.warn(warning)
  })
  beforeEach(({ task, skip }) => {
    if (session) return
    task.meta.warning = warning
    skip(warning)
  })
  afterEach(async () => expect((await session?.errors()) ?? [], 'errors or warnings in the page').toEqual([]))
  afterAll(() => session?.close())

  describe(name, () => {
    test.each(TRACE_SETS)('%s as in Node', async (_, key) => {
      const traces = inject(key)
      await page.navigate(`${address}favicon.svg`)
      expect(await hashInBrowser(page.call, traces)).toEqual(traces)
    })

    test.each(Object.keys(FAILING_SCRIPTS))('an error that is %s in the page is reported', async (failure) => {
      await page.navigate(`${address}#/`)
      await page.call(
        (src) => document.head.append(Object.assign(document.createElement('script'), { src })),
        `${failure}.js`,
      )
      const errors: string[] = []
      await vi.waitFor(async () => {
        errors.push(...((await session?.errors()) ?? []))
        expect(errors).toEqual([expect.stringContaining(failure)])
      }, WAIT_OPTIONS)
    })

    // The tests after this one run from the service worker's cache.
    test('the page saves itself for offline use', async () => {
      await page.navigate(`${address}#/`)
      await page.find('status', exactly(offlineTexts.saved.en))
      expect(await page.call(() => navigator.serviceWorker.controller?.state)).toBe('activated')
    })

    // The tested copy has no share/ folder, so only the service worker can answer.
    test('a shared link keeps its run', async () => {
      const run = '#/leader-election?variant=raft&until=5s&do=crash+n2+at+1s&at=2s&end'
      await page.navigate(`${address}share/en/lab/leader-election.html${run}`)
      await page.find('button', /^n2, .*crashed/)
      expect(await page.call(() => location.pathname)).toBe('/')
    })

    test.each(Object.entries(NODE_BY_PATTERN))(
      '%s plays, and a node can be crashed from its context menu',
      async (pattern, node) => {
        await page.navigate(`${address}#/${pattern}?until=20s&at=1s`)
        await page.click('button', exactly(en.playback.play))
        await page.find('timer', /^(?!1\.000)\d/)
        // Pause, so that a new caption cannot move the node between finding it and clicking it.
        const pauseButton = `[aria-label="${en.playback.label}"] [aria-label="${en.playback.pause}"]`
        await page.call((selector) => document.querySelector<HTMLElement>(selector)?.click(), pauseButton)
        await page.find('button', exactly(en.playback.play))
        await page.click('button', new RegExp(`^${node}, `), 'right')
        await page.click('menuitem', new RegExp(`^${actionTexts.en.crash(node)}`))
        await page.find('button', new RegExp(`^${node}, .*crashed`))
        await page.click('button', exactly(en.topBar.share))
        const link = await page.find('status', exactly(shareTexts.en.share.link))
        await page.click('button', exactly(shareTexts.en.share.details))
        const hash = await page.find('status', exactly(shareTexts.en.share.hash))
        expect(hash.text).toBe(await hashLinkInNode(link.text))
      },
    )

    test('an exercise opens in the editor, and its template is graded', async () => {
      await page.navigate(`${address}#/rate-limiter?exercise=token-bucket`)
      await page.click('button', new RegExp(`^${exerciseTexts.en.tabs.checks}`))
      await page.find('button', exactly(exerciseTexts.en.showFailure))
      expect(await page.call(() => document.querySelector('[role=textbox]')?.textContent)).toContain('export default')
    })

    test('text meant only for screen readers is not visible', async () => {
      await page.navigate(`${address}#/leader-election?until=5s&at=2s`)
      await page.click('button', exactly(en.panels.timeline))
      // The unfolded timeline loads on demand, and then pushes the controls up.
      await page.find('button', exactly(timelineTexts.en.zoomIn))
      await page.click('radio', exactly(en.charts.charts))
      await page.find('slider', exactly('Number of leaders'))
      expect(await page.call(findVisibleHiddenText)).toEqual([])
    })

    test.each([
      ['a glossary term', '#/lesson/retry', 'main p [role=button][aria-haspopup=dialog]:not([aria-label])'],
      ['the playback speed', '#/leader-election?until=5s&at=2s', `button[title="${en.playback.speed}"]`],
    ])('%s has a dotted underline', async (_, hash, selector) => {
      await page.navigate(address + hash)
      await expect.poll(() => page.call(readDecoration, selector), WAIT_OPTIONS).toBe('underline dotted')
    })

    if (isExhaustive())
      test.each(Object.entries(JOURNEYS))('%s', async (_, journey) => {
        // Earlier tests have left their preferences, such as an unfolded timeline.
        await page.navigate(`${address}favicon.svg`)
        await page.call(() => localStorage.clear())
        await journey(page, address)
      })
  })
}

async function hashLinkInNode(link: string): Promise<string> {
  const result = await readLink(new URL(link).hash)
  if (!result.ok) throw new Error(result.why.en)
  const pattern = await loadPattern(result.run.pattern)
  return hashInNode(result.run, pattern as Pattern)
}

// Returns the screen-reader-only texts that are visible on screen. It runs in the page, and relies on
// `elementsFromPoint` skipping elements that are clipped away.
function findVisibleHiddenText(): string[] {
  const hidden = document.querySelectorAll<HTMLElement>('.visually-hidden, .visually-hidden *')
  const visible = [...hidden].filter((element) => {
    const { x, y, width, height } = element.getBoundingClientRect()
    return document.elementsFromPoint(x + width / 2, y + height / 2).includes(element)
  })
  return visible.map(({ textContent }) => textContent ?? '')
}

// This function runs in the page.
function readDecoration(selector: string): string | null {
  const element = document.querySelector(selector)
  const style = element && getComputedStyle(element)
  return style && `${style.textDecorationLine} ${style.textDecorationStyle}`
}
