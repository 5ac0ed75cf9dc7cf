// The Share dialog's embed code and printable handout.
import type { Page } from '@playwright/test'
import { clipTexts } from '../../../src/app/lab/exports/clip/texts.ts'
import { exportTexts } from '../../../src/app/lab/exports/texts.ts'
import { excerptTexts } from '../../../src/app/lab/share/excerptTexts.ts'
import { timelineTexts } from '../../../src/view/timeline/texts.ts'
import { audit } from '../support/audit.ts'
import { expect, test } from '../support/fixtures.ts'
import { labOf } from '../support/lab.ts'
import { unfoldForTeachers } from '../teaching/unfoldForTeachers.ts'

/** Goes from the Share dialog of a run to the one that makes its embed. */
async function openExcerptDialog(page: Page): Promise<void> {
  const { labels, dialog } = labOf(page)
  await dialog.getByRole('button', { name: exportTexts.en.exports.openClip }).click()
  await expect(dialog.getByRole('button', { name: labels.share.copyEmbed })).toBeEnabled()
}

/** Returns the HTML from the open dialog. */
async function readEmbedCode(page: Page): Promise<string> {
  const { labels, dialog } = labOf(page)
  await dialog.getByText(labels.share.details).click()
  const code = dialog.getByLabel(labels.share.html, { exact: true })
  await expect(code).toHaveText(/^<iframe .*<\/iframe>/)
  return (await code.textContent()) ?? ''
}

/** Opens a page that has this HTML, and returns its frame. */
async function showInPage(page: Page, html: string, baseURL: string | undefined) {
  await page.route('**/post.html', (route) => route.fulfill({ contentType: 'text/html; charset=utf-8', body: html }))
  await page.goto(new URL('post.html', baseURL).href)
  return page.locator('iframe').contentFrame()
}

test('a story is embedded in the chosen language, and its reader always gets back to it', async ({ page, baseURL }) => {
  const { labels, dialog } = labOf(page)
  const french = labOf(page, 'fr').labels
  await page.goto('./#/circuit-breaker?story=when-a-service-fails&step=open')
  await page.getByRole('button', { name: labels.share.story.title }).click()
  await dialog.getByRole('checkbox', { name: labels.share.fromStep(3) }).check()
  await dialog.getByText('Français').click()
  const embedded = await showInPage(page, await readEmbedCode(page), baseURL)
  const caption = embedded.getByText(/le disjoncteur s’ouvre/)
  await expect(caption).toBeVisible()
  await embedded.getByRole('button', { name: french.walkthrough.next }).press('Escape')
  const entries = await page.evaluate(() => history.length)

  await embedded.getByRole('button', { name: french.walkthrough.whatIf }).click()
  await embedded.getByRole('combobox', { name: french.parameters.variant }).selectOption('timed')
  await embedded.getByRole('slider', { name: timelineTexts.fr.playhead }).press('End')
  await expect(embedded.getByText(/votre modification/i)).toBeVisible()
  await embedded.getByRole('button', { name: french.walkthrough.resume }).click()
  await expect(embedded.getByText(french.walkthrough.step(3, 6))).toBeAttached()
  await expect(caption).toBeVisible()
  expect(await page.evaluate(() => history.length)).toBe(entries)
  await page.goto('./')
  await expect(page.locator('html')).toHaveAttribute('lang', 'en')
})

test('a figure is embedded alone, and a missing one says so', async ({ page, baseURL }) => {
  const { labels } = labOf(page)
  await page.goto('./#/lesson/retry')
  const figure = { name: /^With jitter/ }
  await page.getByRole('figure', figure).getByRole('button', { name: labels.share.figure.title }).click()
  const html = await readEmbedCode(page)
  const embedded = await showInPage(page, html, baseURL)
  await expect(embedded.getByRole('figure', figure).getByRole('img').first()).toBeVisible()
  await expect(embedded.getByText(figure.name)).toBeInViewport()
  await expect(embedded.getByRole('heading')).toHaveCount(0)
  await expect(embedded.getByRole('link')).toHaveAttribute('target', '_blank')

  await showInPage(page, html.replace(/figure=\d/, 'figure=9'), baseURL)
  await expect(embedded.getByRole('alert')).toContainText('no figure')
})

test('an embed plays only once it is in view @exhaustive', async ({ page, baseURL }) => {
  const frame = `<iframe src="${baseURL}?embed#/leader-election?seed=7" width="700" height="500"></iframe>`
  const embedded = await showInPage(page, `<div style="height: calc(100vh - 60px)"></div>${frame}`, baseURL)
  const clock = embedded.getByRole('timer')
  await expect(embedded.getByRole('button', { name: /^n5, / })).toBeAttached()
  await expect(embedded.getByText(labOf(page).labels.playback.simulating)).toHaveCount(0)
  await expect(clock).toHaveText(/^0\.000/)
  await page.locator('iframe').scrollIntoViewIfNeeded()
  await expect(clock).not.toHaveText(/^0\.000/)
})

test('an embed plays in a window that only shows a quarter of it @exhaustive', async ({ page, baseURL }) => {
  await page.setViewportSize({ width: 800, height: 150 })
  const frame = `<iframe src="${baseURL}?embed#/leader-election?seed=7" width="700" height="600"></iframe>`
  const embedded = await showInPage(page, frame, baseURL)
  await expect(embedded.getByRole('timer')).toHaveText(/^0\.000/)
  await page.evaluate(() => scrollTo(0, 200))
  await expect(embedded.getByRole('timer')).not.toHaveText(/^0\.000/)
})

test('a reader who crashes a node before its author does sees no warning, unlike an editor @exhaustive', async ({
  page,
}) => {
  for (const [query, warnings] of [
    ['', 1],
    ['?embed', 0],
  ] as const) {
    await page.goto(`./${query}#/leader-election?seed=7&do=crash+n2+at+5s&until=10s&at=1s`)
    const node = page.getByRole('button', { name: /^n2, / })
    // The warning's wording is downloaded when it is needed.
    const wording = page.waitForResponse('**/droppedNotice-*.js')
    await node.press('c')
    await (await wording).finished()
    await expect(node).toHaveAccessibleName(/crashed/)
    await expect(page.getByRole('alert').filter({ hasText: 'no longer valid' })).toHaveCount(warnings)
  }
})

test('an embedded run answers the faults of its author, and has totals in words and a link @exhaustive', async ({
  page,
}) => {
  await page.setViewportSize({ width: 560, height: 600 })
  await page.goto('./?embed#/consensus?do=crash+s1+at+1s&do=crash+s2+at+1s&do=crash+s3+at+1s&until=8s&at=5s')
  await expect(page.getByRole('region', { name: 'Status' })).toContainText('Stopped')
  await expect(page.getByRole('listitem').getByText('succeeded')).toHaveCSS('clip-path', 'none')
  await expect(page.getByRole('listitem').getByText('succeeded')).toBeInViewport()
  await expect(page.getByRole('link', { name: labOf(page).labels.share.fullPage })).toHaveAttribute('target', '_blank')
})

test('an embed has its author’s stretch and texts, invites a fault, and plays on after one', async ({
  page,
  baseURL,
}) => {
  const lab = labOf(page)
  const { labels, dialog } = lab
  const texts = excerptTexts.en
  const [title, note, closing] = ['<i>Week 3</i> & co', 'watch `s1`', 'A <b>majority</b> is enough.']
  await lab.open('#/consensus?situation=your-turn&do=crash+s5+at+1.5s&at=0s', 'overview')
  await page.getByRole('button', { name: labels.topBar.share, exact: true }).click()
  await openExcerptDialog(page)
  await dialog.getByRole('slider', { name: clipTexts.en.ends.toUs }).fill('2000000')
  await dialog.getByRole('textbox', { name: texts.title }).fill(title)
  await dialog.getByRole('textbox', { name: texts.closing }).fill(closing)
  await expect(dialog.getByText(/^The clip lasts/)).toBeVisible()
  await dialog.getByRole('slider', { name: clipTexts.en.position }).press('Home')
  await dialog.getByRole('button', { name: texts.addNote(1_200_000) }).click()
  await page.getByRole('textbox', { name: labels.notes.textLabel }).fill(note)
  await page.keyboard.press('Escape')
  await expect(dialog.getByRole('button', { name: labels.notes.edit(note) })).toBeVisible()
  await dialog.getByRole('checkbox', { name: texts.startsPaused }).check()
  await audit(page, 'the dialog of clips and embeds', 'dialog')
  const embedded = await showInPage(page, await readEmbedCode(page), baseURL)

  const invitation = embedded.getByText('Click s1 or another node to crash it.')
  const playhead = embedded.getByRole('slider', { name: timelineTexts.en.playhead })
  await expect(embedded.getByRole('heading', { name: title })).toBeVisible()
  await expect(embedded.getByRole('main').getByText(note, { exact: true })).toBeVisible()
  await expect(invitation).toBeVisible()
  await expect(playhead).toHaveAttribute('min', '1200000')
  await expect(playhead).toHaveAttribute('max', '2000000')
  await embedded.getByRole('button', { name: labels.playback.play, exact: true }).click()
  await expect(embedded.getByText(closing)).toBeVisible({ timeout: 30_000 })
  await expect(embedded.getByRole('timer')).toHaveText(/^2\.000/)

  await embedded.getByRole('button', { name: /^s1, / }).press('Enter')
  await embedded.getByRole('menuitem', { name: /^Crash/ }).click()
  await expect(invitation).toBeHidden()
  await expect(embedded.getByText(closing)).toHaveCount(0)
  await expect(playhead).toHaveAttribute('max', '26000000')
  // With reduced motion, an edit does not resume playback.
  await embedded.getByRole('button', { name: labels.playback.play, exact: true }).click()
  await expect(embedded.getByRole('timer')).not.toHaveText(/^2\.000/)
})

test('the embed code shows the run in another page, takes a fault, links to the reader’s run, and fits even in 480 × 320', async ({
  page,
  visitor,
  baseURL,
}) => {
  const lab = labOf(page)
  const { labels, dialog } = lab
  await lab.open('#/leader-election?variant=raft&seed=7&until=10s')
  await lab.pause()
  await page.getByRole('button', { name: labels.topBar.share, exact: true }).click()
  await expect(dialog.getByRole('img', { name: labels.qr.name })).toBeVisible()
  await openExcerptDialog(page)
  const html = await readEmbedCode(page)

  await visitor.route('**/slide.html', (route) => route.fulfill({ contentType: 'text/html', body: html }))
  await visitor.goto(new URL('slide.html', baseURL).href)
  const frame = visitor.locator('iframe')
  const embedded = frame.contentFrame()
  await expect(embedded.getByRole('button', { name: /^n2, / })).toBeVisible()
  await expect(embedded.getByRole('link')).toHaveCount(0)

  await embedded.getByRole('button', { name: /^n2, / }).press('Enter')
  await embedded.getByRole('menuitem', { name: /^Crash/ }).click()
  await expect(embedded.getByRole('region', { name: 'Status' })).toContainText(/Working|Degraded/)
  const ownRunLink = embedded.getByRole('link', { name: labels.share.ownRun })
  await expect(ownRunLink).toHaveAttribute('href', /^\/\?lang=en#\/leader-election\?.*seed=7.*crash\+n2/)
  await expect(ownRunLink).toHaveAttribute('target', '_blank')
  await embedded.getByRole('button', { name: labels.playback.undo }).click()
  await expect(embedded.getByRole('region', { name: 'Status' })).toHaveCount(0)

  await frame.evaluate((element) => Object.assign(element, { width: '480', height: '320' }))
  const playback = embedded.getByRole('region', { name: labels.playback.label })
  await expect(playback).toBeVisible()
  await expect(embedded.getByRole('button', { name: /^n5, / })).toBeVisible()
  const clipped = await playback.evaluate((section) =>
    [...section.querySelectorAll('a, button, input, output, time')]
      .map((control) => control.getBoundingClientRect())
      .filter(({ left, right, bottom }) => left < 0 || right > 480 || bottom > 320),
  )
  expect(clipped).toEqual([])
})

test('if a site blocks the frame’s scripts, the link under it opens the run @exhaustive', async ({
  page,
  baseURL,
  pageErrors,
}) => {
  const lab = labOf(page)
  const { labels } = lab
  await lab.open('#/saga?seed=7&at=1s')
  await page.getByRole('button', { name: labels.topBar.share, exact: true }).click()
  await openExcerptDialog(page)
  const html = (await readEmbedCode(page)).replace('<iframe', '<iframe sandbox=""')

  await page.route('**/course.html', (route) =>
    route.fulfill({ contentType: 'text/html; charset=windows-1252', body: html }),
  )
  await page.goto(new URL('course.html', baseURL).href)
  await expect(page.locator('iframe').contentFrame().getByRole('main')).toContainText('link under this frame', {
    useInnerText: true,
  })
  const opening = page.context().waitForEvent('page')
  await page.getByRole('link', { name: labels.share.linkUnderFrame('Saga') }).click()
  const tab = await opening
  await expect(tab.getByRole('button', { name: labels.topBar.share, exact: true })).toBeVisible()
  await expect(tab).toHaveURL(/\/#\/saga\?.*seed=7/)
  // Chromium itself reports the scripts and styles that it blocked in the frame.
  pageErrors.length = 0
})

test('printing a walkthrough shows only its handout and QR code', async ({ page }) => {
  const lab = labOf(page)
  const { labels, dialog } = lab
  await page.addInitScript(() => {
    window.print = () => {}
  })
  await lab.open('#/leader-election?variant=raft&seed=7')
  await page.getByRole('button', { name: labels.topBar.share, exact: true }).click()
  await unfoldForTeachers(dialog)
  await dialog.getByRole('button', { name: labels.worksheet.print('Who leads when the network splits?') }).click()
  await page.emulateMedia({ media: 'print' })
  const handout = page.getByRole('article').filter({ hasText: labels.worksheet.limits })
  await expect(handout.getByRole('heading', { level: 1 })).toHaveText('Who leads when the network splits?')
  await expect(handout.getByRole('img', { name: labels.qr.name })).toBeVisible()
  await expect(dialog).toBeHidden()

  await page.emulateMedia({ media: 'screen' })
  await expect(handout).toBeHidden()
  await page.evaluate(() => dispatchEvent(new Event('afterprint')))
  await expect(dialog).toBeVisible()
})
