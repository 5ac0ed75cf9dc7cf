// Exports clips from the lab, a story, a lesson and an explanation, and plays the files.
import { readFile } from 'node:fs/promises'
import { createCanvas, loadImage } from '@napi-rs/canvas'
import type { Page } from '@playwright/test'
import { statusTexts } from '../../../src/app/display/status/texts.ts'
import { VIDEO_CONFIG } from '../../../src/app/lab/exports/clip/encoder.ts'
import { clipTexts } from '../../../src/app/lab/exports/clip/texts.ts'
import { exportTexts } from '../../../src/app/lab/exports/texts.ts'
import { excerptTexts } from '../../../src/app/lab/share/excerptTexts.ts'
import { whyTexts } from '../../../src/app/lab/why/texts.ts'
import { figureTexts } from '../../../src/app/learn/figure/texts.ts'
import { FOR_TEACHERS } from '../../../src/app/ui/i18n/forTeachers.ts'
import { audit } from '../support/audit.ts'
import { expect, test } from '../support/fixtures.ts'
import { labOf } from '../support/lab.ts'

const texts = clipTexts.en
const { exports } = exportTexts.en

const dialogOf = (page: Page) =>
  page.getByRole('dialog').filter({ has: page.getByRole('img', { name: texts.preview }) })
const saveButton = (page: Page, format: 'mp4' | 'gif') =>
  dialogOf(page).getByRole('button', { name: exports.saveFormat(texts.titles[format]) })

/** Opens the dialog on a run of one second, which makes a clip of five with its ending. */
async function openShortClip(page: Page): Promise<void> {
  const lab = labOf(page)
  await lab.open('#/leader-election?variant=raft&seed=7&until=1s&at=0s', 'overview')
  await page.getByRole('button', { name: lab.labels.topBar.share, exact: true }).click()
  await lab.dialog.getByRole('button', { name: exports.openClip }).click()
  await dialogOf(page).getByRole('combobox', { name: texts.speed }).selectOption('1')
  await expect(dialogOf(page).getByText(texts.length(5))).toBeVisible()
}

/** Returns the file in base 64. */
async function save(page: Page, format: 'mp4' | 'gif'): Promise<string> {
  const [download] = await Promise.all([page.waitForEvent('download'), saveButton(page, format).press('Enter')])
  await expect(dialogOf(page).getByRole('status')).toHaveText(exports.saved(`leader-election-raft-7.${format}`))
  return readFile(await download.path(), 'base64')
}

/** Returns a function that gives all the text that the page has written on canvases. */
async function watchCanvasText(page: Page): Promise<() => Promise<string>> {
  await page.addInitScript(() => {
    const { fillText } = CanvasRenderingContext2D.prototype
    const written: string[] = []
    Object.assign(window, { written })
    CanvasRenderingContext2D.prototype.fillText = function (...parameters) {
      written.push(parameters[0])
      fillText.apply(this, parameters)
    }
  })
  return () => page.evaluate<string>('written.join(" ")')
}

test('a GIF has every frame, and ends on the picture of the preview', async ({ page }) => {
  await openShortClip(page)
  await audit(page, 'the clip dialog', 'dialog')
  const gif = await save(page, 'gif')
  const decoded = await dialogOf(page)
    .getByRole('img', { name: texts.preview })
    .evaluate(async (preview: HTMLCanvasElement, base64) => {
      const data = Uint8Array.from(atob(base64), (byte) => byte.charCodeAt(0))
      const decoder = new ImageDecoder({ type: 'image/gif', data })
      await decoder.tracks.ready
      const frameCount = decoder.tracks.selectedTrack?.frameCount ?? 0
      const { image: first } = await decoder.decode({ frameIndex: 0 })
      const { image: last } = await decoder.decode({ frameIndex: frameCount - 1 })
      const pixelsOf = (source: CanvasImageSource) => {
        const context = new OffscreenCanvas(960, 540).getContext('2d') as OffscreenCanvasRenderingContext2D
        context.drawImage(source, 0, 0, 960, 540)
        return context.getImageData(0, 0, 960, 540).data
      }
      const expected = pixelsOf(preview)
      const differences = [first, last].map(
        (image) => pixelsOf(image).filter((value, index) => Math.abs(value - (expected[index] ?? 0)) > 96).length,
      )
      return { frameCount, seconds: (last.timestamp + (last.duration ?? 0)) / 1e6, differences }
    }, gif)
  expect(decoded.seconds).toBeCloseTo(5, 0)
  // The clock changes in each frame of the first second.
  expect(decoded.frameCount).toBeGreaterThan(20)
  const [atStart = 0, atEnd = 0] = decoded.differences
  expect(atEnd).toBeLessThan(atStart / 3)
})

test('a dark GIF keeps the colour of a small mark @exhaustive', async ({ page }) => {
  await page.emulateMedia({ colorScheme: 'dark' })
  const lab = labOf(page)
  await lab.open('#/partitioned-log?until=1s&at=0s', 'overview')
  await page.getByRole('button', { name: lab.labels.topBar.share, exact: true }).click()
  await lab.dialog.getByRole('button', { name: exports.openClip }).click()
  await dialogOf(page).getByRole('combobox', { name: texts.speed }).selectOption('1')
  await expect(dialogOf(page).getByText(texts.length(5))).toBeVisible()
  const [download] = await Promise.all([page.waitForEvent('download'), saveButton(page, 'gif').click()])
  const context = createCanvas(960, 540).getContext('2d')
  context.drawImage(await loadImage(await readFile(await download.path())), 0, 0)
  // The key of the playback bar is in the bottom right corner.
  const { data } = context.getImageData(800, 460, 160, 80)
  const colours = Array.from({ length: data.length / 4 }, (_, at) => data.subarray(4 * at, 4 * at + 3).join(', '))
  const failed = await page.evaluate(() => {
    document.body.style.color = 'var(--tone-bad)'
    return getComputedStyle(document.body).color
  })
  expect([...new Set(colours)].map((colour) => `rgb(${colour})`)).toContain(failed)
})

test('by default, a clip shows the faults with the lab’s status, and closes on the violation', async ({ page }) => {
  const canvasText = await watchCanvasText(page)
  const lab = labOf(page)
  const faults = ['crash n5 at 1s', 'partition n1,n3 | n2,n4,n5,client at 3s']
  const script = faults.map((line) => `&do=${encodeURIComponent(line)}`).join('')
  await lab.open(`#/leader-election?variant=ring&until=8s&at=8s${script}`, 'overview')
  const card = page.getByRole('region', { name: statusTexts.en.title })
  // Only the card says when it happened.
  const violation = (await card.getByText(/^\d claims? violated/).innerText()).replace(/ at [\d.]+\ss/, '')
  const sentence = await card.getByRole('paragraph').nth(1).innerText()
  await page.getByRole('button', { name: lab.labels.topBar.share, exact: true }).click()
  await lab.dialog.getByRole('button', { name: exports.openClip }).click()
  const dialog = dialogOf(page)
  await expect(saveButton(page, 'gif')).toBeEnabled()
  await expect(dialog.getByText(/^The clip lasts [345]\d\ss\.$/)).toBeVisible()
  await expect(dialog.getByRole('list', { name: texts.faults }).getByRole('listitem')).toHaveCount(2)
  const start = dialog.getByRole('slider', { name: texts.ends.fromUs })
  const end = dialog.getByRole('slider', { name: texts.ends.toUs })
  expect(Number(await start.inputValue())).toBeLessThan(1_000_000)
  expect(Number(await end.inputValue())).toBeGreaterThan(3_000_000)

  await end.press('End')
  const written = async () => (await canvasText()).replaceAll(/\s/g, ' ')
  await expect.poll(written).toContain(violation.replaceAll(/\s/g, ' '))
  expect(await written()).toContain('Faultline')
  await expect(saveButton(page, 'gif')).toBeEnabled()
  const position = dialog.getByRole('slider', { name: texts.position })
  // The preview has two frames a second, so this is the last picture before the closing card.
  await position.fill(String(Number(await position.getAttribute('max')) - 6))
  for (const text of [sentence, 'Degraded', 'succeeded'])
    await expect.poll(written).toContain(text.replaceAll(/\s/g, ' '))
  // The start stops short of the end.
  await start.press('End')
  await expect(start).toHaveValue('7980000')
})

test('a design’s Build tab gives the same clip as its Run tab', async ({ page }) => {
  const { dialog, labels } = labOf(page)
  async function describeClip(): Promise<(string | null)[]> {
    await page.getByRole('button', { name: labels.topBar.share, exact: true }).click()
    await dialog.getByRole('button', { name: exports.openClip }).click()
    await expect(saveButton(page, 'gif')).toBeEnabled()
    const closing = await dialog.getByRole('textbox', { name: excerptTexts.en.closing }).getAttribute('placeholder')
    const description = [await dialog.innerText(), closing]
    await page.keyboard.press('Escape')
    return description
  }
  await page.goto('./#/design?challenge=lose-a-server')
  const openTab = page.getByRole('banner').getByRole('tab', { selected: true })
  await page.getByRole('region', { name: 'Add a component' }).getByRole('button', { name: 'Cache' }).click()
  const fromBuild = await describeClip()
  await expect(openTab).toHaveText('Build')
  await page.getByRole('tab', { name: 'Run' }).click()
  expect(await describeClip()).toEqual(fromBuild)
})

test('a video plays for the announced time @exhaustive', async ({ page, visitor }) => {
  await openShortClip(page)
  const { supported } = await page.evaluate((config) => VideoEncoder.isConfigSupported(config), VIDEO_CONFIG)
  // biome-ignore lint/suspicious/noSkippedTests: whether H.264 is built in depends on who compiled the browser
  test.skip(!supported, 'This build of Chromium has no H.264 encoder.')
  const played = await visitor.evaluate(
    async (base64) => {
      const video = Object.assign(document.createElement('video'), { src: `data:video/mp4;base64,${base64}` })
      await new Promise((resolve, reject) => {
        Object.assign(video, { onseeked: resolve, onerror: reject, currentTime: 4.9 })
      })
      return [video.duration, video.videoWidth, video.videoHeight]
    },
    await save(page, 'mp4'),
  )
  expect(played).toEqual([expect.closeTo(5, 0), 1920, 1080])
})

test('says what cannot be exported, and saves nothing after Cancel @exhaustive', async ({ page }) => {
  await page.addInitScript(() => Reflect.deleteProperty(window, 'VideoEncoder'))
  const downloads: unknown[] = []
  page.on('download', (download) => downloads.push(download))
  await labOf(page).open('#/leader-election?variant=raft&until=4s&at=0s', 'overview')
  await page.keyboard.press('Control+k')
  await page.getByRole('dialog').getByRole('combobox').fill('gif')
  await page.getByRole('option', { name: exports.openClip }).click()
  const dialog = dialogOf(page)
  await expect(saveButton(page, 'mp4')).toHaveAccessibleDescription(texts.noVideo)

  await dialog.getByRole('combobox', { name: texts.speed }).selectOption('0.01')
  await expect(dialog.getByText(texts.tooLong(404, 300))).toBeVisible()
  await expect(saveButton(page, 'gif')).toBeDisabled()

  await dialog.getByRole('slider', { name: texts.ends.toUs }).fill('2500000')
  await expect(saveButton(page, 'gif')).toBeEnabled()
  await expect(saveButton(page, 'mp4')).toBeDisabled()
  await saveButton(page, 'gif').press('Enter')
  await expect(dialog.getByRole('progressbar')).not.toHaveAttribute('value', '0')
  await dialog.getByRole('button', { name: exports.cancel }).press('Enter')
  await expect(dialog.getByRole('progressbar')).toHaveCount(0)
  await expect(saveButton(page, 'gif')).toBeFocused()
  await expect(dialog.getByRole('status')).toBeEmpty()
  expect(downloads).toEqual([])
})

test('a step, a figure and an explanation each have their own text @exhaustive', async ({ page }) => {
  const canvasText = await watchCanvasText(page)
  async function expectClip(button: string, text: string): Promise<void> {
    await page.getByRole('button', { name: button }).first().click()
    await expect(saveButton(page, 'gif')).toBeEnabled()
    expect(await canvasText()).toContain(text)
    await page.keyboard.press('Escape')
    await expect(page.getByRole('button', { name: button }).first()).toBeFocused()
  }

  await page.goto('./#/load-balancing?story=equal-turns')
  await page.getByRole('button', { name: FOR_TEACHERS.en }).click()
  await expectClip('Export this step as a clip', 'A load balancer forwards each request')
  await page.goto('./#/lesson/load-balancing')
  await expectClip(figureTexts.en.exportClip, 'Load balancing · Servers: 1')
  await page.goto('./#/retry?situation=ordered-twice&why=no-double-effect')
  await expectClip(whyTexts.en.exportClip, 'The service placed two orders')
  // The last frame has the remedy, beside the diagram.
  expect(await canvasText()).toContain(whyTexts.en.whatPreventsIt)
})
