// Records the docs' pictures: an animation of a user's faults being answered and of an explanation, a page of a lesson, the lab and the guides' screens.
// The page's clock is stepped from frame to frame, so the animation does not depend on the machine's speed.
import type { Browser, Page } from '@playwright/test'
import { createGifWriter } from '../src/app/lab/exports/clip/gifWriter.ts'
import { whyTexts } from '../src/app/lab/why/texts.ts'
import { markingTexts } from '../src/app/teach/marking/texts.ts'
import { en } from '../src/app/ui/i18n/allTexts.ts'
import type { Language, LocalizedText } from '../src/text/localizedText.ts'
import { readPng } from './readPng.ts'

/** Five of the browser's frames. */
const FRAME_MS = 80
/** How long the last frame of a shot stays on screen. */
const HOLD_MS = 800
const HEADLINE_MS = 3000
const EXPLANATION_MS = 6000
/** Any time that the page's clock cannot have reached between being installed and being stopped. */
const START_MS = 3_600_000
const MAX_LOADING_FRAMES = 2000
/** Finding the weak points simulates every fault. */
const SEARCH_TIMEOUT_MS = 600_000

/** The start of a lab's playback, at the automatic speed. */
interface Shot {
  readonly link: string
  readonly durationMs: number
  /** Ends as soon as a claim is violated, on its sentence and then on its explanation. */
  readonly asksWhy?: true
  /** The user's clicks, by their time in the shot. The side panel stays open, since it answers them. */
  readonly clicks?: readonly Click[]
}

interface Click {
  readonly atMs: number
  /** The accessible name of a button. */
  readonly name: RegExp
}

interface GifFrame {
  readonly png: Buffer
  readonly durationMs: number
}

/** Brings an open page to the state that its picture shows. */
type Preparation = (page: Page, language: Language) => Promise<void>

const SHOTS: readonly Shot[] = [
  {
    link: '#/leader-election?situation=your-turn',
    durationMs: 30_000,
    clicks: [
      { atMs: 1000, name: /^Crash$/ },
      { atMs: 2000, name: /^n[1-5], leader/ },
      { atMs: 11_000, name: /^n[1-5], follower/ },
      { atMs: 12_000, name: /^n[1-5], follower/ },
      { atMs: 23_000, name: /^Restart n/ },
    ],
  },
  { link: '#/consensus?situation=stale-read', durationMs: 30_000, asksWhy: true },
]

const LESSON_LINK = '#/lesson/circuit-breaker'
const LAB_LINK =
  '#/leader-election?situation=your-turn&do=crash+n3+at+2s&do=crash+n2+at+5s&do=crash+n1+at+8s&do=restart+n2+at+14s&at=19s&end'
const ELECTION_LINK = '#/leader-election?situation=first-election&at=186ms'
const QUESTION_LINK = '#/circuit-breaker?story=when-a-service-fails&step=counting-errors'

const ATTEMPT = 'https://example.edu/#/leader-election?challenge=two-leaders&do='
/** Three sample answers. */
const ANSWERS: LocalizedText = {
  en: `Name;Link;Explanation
Example 1;${ATTEMPT}partition+n1,n2+%7C+n3,n4,n5+at+2s;Each side of the partition elects its own leader.
Example 2;${ATTEMPT}cut+n4--n5+from+2s+to+2.1s;The leader’s heartbeats no longer reach n4.
Example 3;${ATTEMPT}cut+n5->*+from+3s;The others think that n5 has crashed, and replace it.`,
  fr: `Nom;Lien;Explication
Exemple 1;${ATTEMPT}partition+n1,n2+%7C+n3,n4,n5+at+2s;Chaque côté de la partition élit son propre leader.
Exemple 2;${ATTEMPT}cut+n4--n5+from+2s+to+2.1s;Les heartbeats du leader ne parviennent plus à n4.
Exemple 3;${ATTEMPT}cut+n5->*+from+3s;Les autres croient que n5 a planté, et le remplacent.`,
}

/** The desktop layout, scaled down to the width of a README. */
const PAGE_OPTIONS = {
  viewport: { width: 1120, height: 700 },
  deviceScaleFactor: 0.8,
  locale: 'en',
  colorScheme: 'light',
  reducedMotion: 'no-preference',
  serviceWorkers: 'block',
} as const

/** Returns the animation as a GIF. */
export async function recordDemo(browser: Browser, baseUrl: string, shots = SHOTS): Promise<Uint8Array> {
  const frames: GifFrame[] = []
  for (const { link, durationMs, asksWhy, clicks = [] } of shots) {
    const page = await browser.newPage(PAGE_OPTIONS)
    await openAtStart(page, baseUrl + link, clicks.length > 0)
    for (let elapsedMs = FRAME_MS; elapsedMs <= durationMs; elapsedMs += FRAME_MS) {
      const click = clicks.find(({ atMs }) => atMs <= elapsedMs && atMs > elapsedMs - FRAME_MS)
      if (click) await clickButton(page, click.name)
      await page.clock.runFor(FRAME_MS)
      const png = await page.screenshot({ animations: 'disabled' })
      frames.push({ png, durationMs: elapsedMs + FRAME_MS > durationMs ? HOLD_MS : FRAME_MS })
      if (asksWhy && (await whyButton(page).isVisible())) break
    }
    if (asksWhy) frames.push(...(await askWhy(page)))
    await page.close()
  }
  const gif = createGifWriter()
  for (const { png, durationMs } of frames) gif.add(readPng(png), durationMs)
  return gif.finish()
}

async function clickButton(page: Page, name: RegExp): Promise<void> {
  const button = page.getByRole('button', { name }).first()
  await stepUntil(page, () => button.isVisible())
  await button.click()
  await page.mouse.move(0, 0)
}

const whyButton = (page: Page) => page.getByRole('main').getByRole('button', { name: 'Why?' })

/** Holds the headline, then the explanation's steps, then its remedies. */
async function askWhy(page: Page): Promise<GifFrame[]> {
  const headline = await page.screenshot({ animations: 'disabled' })
  await whyButton(page).click()
  await page.mouse.move(0, 0)
  const remedy = page.getByRole('complementary').getByRole('button', { name: whyTexts.en.compare }).first()
  await stepUntil(page, () => remedy.isVisible())
  await page.clock.runFor(HOLD_MS)
  const steps = await page.screenshot({ animations: 'disabled' })
  await remedy.evaluate((button) => button.scrollIntoView({ block: 'center' }))
  return [
    { png: headline, durationMs: HEADLINE_MS },
    { png: steps, durationMs: EXPLANATION_MS },
    { png: await page.screenshot({ animations: 'disabled' }), durationMs: EXPLANATION_MS },
  ]
}

/** Leaves the lab playing from where its situation starts, with the page's clock stopped. */
async function openAtStart(page: Page, url: string, keepsPanel: boolean): Promise<void> {
  await page.clock.install({ time: 0 })
  await page.clock.pauseAt(START_MS)
  await page.goto(url)
  if (!keepsPanel) {
    await clickButton(page, new RegExp(`^${en.topBar.more}$`))
    await clickButton(page, new RegExp(en.panels.collapse(en.panels.pattern)))
  }
  const drawing = page.locator('[data-stage]').getByRole('img').first()
  await stepUntil(page, () => drawing.isVisible())
  // Nothing moves until the worker, whose clock is not stopped, has sent the first events.
  const firstFrame = await drawing.innerHTML()
  await stepUntil(page, async () => (await drawing.innerHTML()) !== firstFrame)
}

/** Advances the page's clock frame by frame, until the condition holds. */
async function stepUntil(page: Page, condition: () => Promise<boolean>): Promise<void> {
  for (let frame = 0; frame < MAX_LOADING_FRAMES; frame++) {
    if (await condition()) return
    await page.clock.runFor(FRAME_MS)
  }
  throw new Error('The lab does not start playing.')
}

/** Returns a PNG of a lesson's figure, between the paragraphs that it illustrates. */
export function photographLesson(browser: Browser, baseUrl: string): Promise<Buffer> {
  return photograph(browser, baseUrl + LESSON_LINK, async (page) => {
    const figure = page.getByRole('figure').nth(1)
    await figure.evaluate((element) => element.scrollIntoView({ block: 'center' }))
    await figure.getByRole('img').first().waitFor()
  })
}

/** Returns a PNG of the lab, with its status after a repair. */
export function photographLab(browser: Browser, baseUrl: string): Promise<Buffer> {
  return photograph(browser, baseUrl + LAB_LINK, (page) => page.getByRole('heading', { name: 'Working' }).waitFor())
}

/** Returns the guides' screenshots, by file name. The guides to learning and to the designer have no French page. */
export async function photographGuides(browser: Browser, baseUrl: string): Promise<Map<string, Buffer>> {
  const shoot = (link: string, prepare: Preparation, language: Language) =>
    photograph(browser, baseUrl + link, prepare, language)
  return new Map([
    ['teaching.png', await shoot(QUESTION_LINK, projectQuestion, 'en')],
    ['teaching.fr.png', await shoot(QUESTION_LINK, projectQuestion, 'fr')],
    ['homework.png', await shoot('#/marking', markClass, 'en')],
    ['homework.fr.png', await shoot('#/marking', markClass, 'fr')],
    ['statechart.png', await shoot(ELECTION_LINK, enlargeStatechart, 'en')],
    ['designer.png', await shoot('#/designer', findWeakPoints, 'en')],
  ])
}

async function projectQuestion(page: Page): Promise<void> {
  await page.locator('legend').waitFor()
  await page.keyboard.press('p')
  await page.locator('[data-slide-state] legend').waitFor()
}

async function markClass(page: Page, language: Language): Promise<void> {
  const file = { name: 'class.csv', mimeType: 'text/csv', buffer: Buffer.from(ANSWERS[language]) }
  await page.locator('input[type=file]').first().setInputFiles(file)
  await page.getByRole('checkbox').first().check()
  // This button is enabled once every row has been marked.
  await page.getByRole('button', { name: markingTexts[language].downloadMarks }).click({ trial: true })
  await page.mouse.move(0, 0)
}

async function enlargeStatechart(page: Page): Promise<void> {
  await page.getByRole('button', { name: /^n2, leader/ }).press('Enter')
  await page.getByRole('button', { name: 'Enlarge the statechart' }).click()
  await page.mouse.move(0, 0)
}

async function findWeakPoints(page: Page): Promise<void> {
  // The table and its first remedy need this height.
  await page.setViewportSize({ ...PAGE_OPTIONS.viewport, height: 940 })
  await page.getByRole('button', { name: 'Small shop' }).click()
  await page.getByRole('tab', { name: 'Weak points' }).click()
  page.setDefaultTimeout(SEARCH_TIMEOUT_MS)
  await page.getByText(/^The design holds/).waitFor()
  await page.getByRole('button', { name: /^Suggestions goes silent/ }).click()
  await page.getByText(/ found\.$/).waitFor()
  // The run plays until the harm shows.
  await page.getByText(/^[1-9]\d failed$/).waitFor()
  await page.locator('[aria-keyshortcuts=Space][title=Pause]').click()
}

async function photograph(
  browser: Browser,
  url: string,
  prepare: Preparation,
  locale: Language = 'en',
): Promise<Buffer> {
  // With reduced motion, a figure waits on the frame that shows its point.
  const page = await browser.newPage({ ...PAGE_OPTIONS, locale, deviceScaleFactor: 1, reducedMotion: 'reduce' })
  await page.goto(url)
  await prepare(page, locale)
  const png = await takeStableScreenshot(page)
  await page.close()
  return png
}

/** Takes screenshots until two in a row are identical, so that the picture does not show a half-drawn page. */
async function takeStableScreenshot(page: Page): Promise<Buffer> {
  let previous: Buffer | undefined
  for (let attempt = 0; attempt < 50; attempt++) {
    const png = await page.screenshot({ animations: 'disabled' })
    if (previous?.equals(png)) return png
    previous = png
  }
  throw new Error('The page keeps changing although playback is paused.')
}
