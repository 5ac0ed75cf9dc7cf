// Exports a run in each supported format.
import { readFile } from 'node:fs/promises'
import type { Download, Locator, Page } from '@playwright/test'
import { readPng } from '../../../record/readPng.ts'
import { SHIVIZ_PARSER } from '../../../src/app/lab/exports/formats/shiviz.ts'
import { expect, test } from '../support/fixtures.ts'
import { labOf } from '../support/lab.ts'

const readText = async (download: Download) => (await readFile(await download.path())).toString('utf8')

/** The elements that an exported image may use. All are in SVG 1.1, and rsvg-convert and Inkscape render them. */
const PORTABLE_ELEMENTS = `svg title defs style clipPath pattern linearGradient stop g rect circle ellipse line polyline
  polygon path text image`
const PORTABLE_ATTRIBUTES = `id width height viewBox x y x1 y1 x2 y2 cx cy r rx ry d points transform clip-path opacity
  fill fill-opacity fill-rule stroke stroke-opacity stroke-width stroke-dasharray stroke-linecap stroke-linejoin
  font-family font-size font-weight font-style letter-spacing text-anchor text-decoration
  patternUnits patternTransform gradientUnits spreadMethod offset stop-color xmlns:xlink xlink:href`

/** Returns the elements, attributes and values in an SVG that only browsers understand. */
function findNonPortableSvg(page: Page, svg: string): Promise<string[]> {
  return page.evaluate(
    ({ source, elements, attributes }) => {
      const root = new DOMParser().parseFromString(source, 'image/svg+xml').documentElement
      const nonPortable = [root, ...root.querySelectorAll('*')].flatMap((element) => [
        ...(elements.includes(element.tagName) ? [] : [element.tagName]),
        ...[...element.attributes]
          .filter(
            ({ name, value }) => !attributes.includes(name) || /rgba|transparent|var\(|calc\(|color\(/.test(value),
          )
          .map(({ name, value }) => `${element.tagName} ${name}="${value}"`),
        // The only style allowed is the embedded font. Programs that ignore it use a fallback family.
        ...(element.tagName === 'style' && !/^@font-face\{[^{}]*\}$/.test(element.textContent ?? '') ? ['style'] : []),
      ])
      return [...new Set(nonPortable)]
    },
    {
      source: svg,
      elements: PORTABLE_ELEMENTS.split(/\s+/),
      attributes: ['xmlns', ...PORTABLE_ATTRIBUTES.split(/\s+/)],
    },
  )
}

test('exports a run from the dialog and from the palette', async ({ page }) => {
  const lab = labOf(page)
  const { labels, dialog } = lab
  await lab.open('#/leader-election?variant=raft&seed=7&until=3s&at=1500ms&do=partition+n1,n2+|+n3,n4,n5+at+1s')
  const downloadFrom = async (button: Locator): Promise<Download> => {
    const [download] = await Promise.all([page.waitForEvent('download'), button.press('Enter')])
    return download
  }
  const formatButton = (id: keyof typeof labels.exports.titles) =>
    dialog.getByRole('button', { name: labels.exports.saveFormat(labels.exports.titles[id]) })

  await page.getByRole('button', { name: labels.topBar.share, exact: true }).click()
  await dialog.getByRole('button', { name: labels.exports.open }).press('Enter')

  const trace = await downloadFrom(formatButton('trace'))
  expect(trace.suggestedFilename()).toBe('leader-election-raft-7.trace.jsonl')
  const events = (await readText(trace))
    .trimEnd()
    .split('\n')
    .map((line) => JSON.parse(line))
  expect(events[0]).toMatchObject({ t: 0, type: 'node.state', node: 'n1' })
  expect(events.at(-1).t).toBeGreaterThan(2900)
  await expect(dialog.getByRole('status')).toHaveText(labels.exports.saved(trace.suggestedFilename()))

  const log = await readText(await downloadFrom(formatButton('shiviz')))
  expect(log.startsWith(`${SHIVIZ_PARSER}\n\n0 ms n1 starts`)).toBe(true)
  const { traceEvents } = JSON.parse(await readText(await downloadFrom(formatButton('perfetto'))))
  const countEvents = (type: string) => events.filter((event) => event.type === type).length
  const flowEnds = traceEvents.filter((event: { flow_in?: true }) => event.flow_in)
  expect(flowEnds).toHaveLength(countEvents('message.delivered'))

  // The SVG is self-contained: it includes the nodes, their labels, the partition and the font.
  const svg = await readText(await downloadFrom(formatButton('svg')))
  const parsedSvg = await page.evaluate(async (source) => {
    const root = new DOMParser().parseFromString(source, 'image/svg+xml').documentElement
    const image = new Image()
    image.src = `data:image/svg+xml,${encodeURIComponent(source)}`
    await image.decode()
    return { text: root.textContent ?? '', name: root.nodeName, width: image.naturalWidth }
  }, svg)
  expect(parsedSvg.name).toBe('svg')
  expect(svg).toContain('url(data:font/woff2;base64,d09GMg')
  for (const word of ['n5', 'client', '1.500']) expect(parsedSvg.text.toLowerCase()).toContain(word)
  expect(await findNonPortableSvg(page, svg)).toEqual([])
  expect(svg).not.toMatch(/(href|src|url)[=(]"?(https?|blob):/)
  const png = await readFile(await (await downloadFrom(formatButton('png'))).path())
  expect(png.subarray(1, 4).toString()).toBe('PNG')
  // A PNG header stores the width at byte 16. The image is exported at twice the SVG's size.
  expect(png.readUInt32BE(16)).toBe(2 * parsedSvg.width)
  await page.keyboard.press('Escape')
  await expect(dialog).toHaveCount(0)

  await page.keyboard.press('Control+k')
  await page.keyboard.type('csv')
  const [csv] = await Promise.all([page.waitForEvent('download'), page.keyboard.press('Enter')])
  expect((await readText(csv)).split('\r\n')[0]).toMatch(/^\uFEFFfrom \(ms\),to \(ms\),/)
  await expect(page.getByText(labels.exports.saved(csv.suggestedFilename()))).toBeVisible()
})

async function exportFromPalette(page: Page, format: 'svg' | 'png'): Promise<Download> {
  const { labels, dialog } = labOf(page)
  await page.keyboard.press('Control+k')
  await dialog.getByRole('combobox').fill(`export ${format}`)
  const option = dialog.getByRole('option', { name: labels.exports.command(labels.exports.titles[format]) })
  const [download] = await Promise.all([page.waitForEvent('download'), option.click()])
  return download
}

/** Returns the fraction of pixels that differ from the background, right of the lane names and below the title. */
async function measureDrawnFraction(page: Page, png: Download): Promise<number> {
  return page.evaluate(
    async (base64) => {
      const image = new Image()
      image.src = `data:image/png;base64,${base64}`
      await image.decode()
      const { width, height } = image
      const context = new OffscreenCanvas(width, height).getContext('2d', {
        willReadFrequently: true,
      }) as OffscreenCanvasRenderingContext2D
      context.drawImage(image, 0, 0)
      const [background] = new Uint32Array(context.getImageData(0, 0, 1, 1).data.buffer)
      const pixels = new Uint32Array(context.getImageData(300, 150, width - 300, height - 150).data.buffer)
      return pixels.filter((pixel) => pixel !== background).length / pixels.length
    },
    (await readFile(await png.path())).toString('base64'),
  )
}

test('exports whichever view is visible @exhaustive', async ({ page }) => {
  const lab = labOf(page)
  await page.setViewportSize({ width: 1600, height: 900 })
  await lab.open('#/distributed-cache?until=2s&at=1.5s')
  const picture = page.getByRole('main').getByRole('figure').getByRole('img')
  const viewLocators = { overview: picture, topology: lab.stage, spaceTime: lab.diagram, both: lab.stage }
  const files = new Set<string>()
  for (const view of ['overview', 'topology', 'spaceTime', 'both'] as const) {
    await lab.showView(view)
    await expect(viewLocators[view]).toBeVisible()
    const svg = await readText(await exportFromPalette(page, 'svg'))
    expect(await findNonPortableSvg(page, svg)).toEqual([])
    // Only the space-time diagram is embedded as a bitmap.
    expect(svg.includes('<image'), view).toBe(view === 'spaceTime' || view === 'both')
    if (view === 'overview')
      for (const label of await picture.locator('text').allTextContents()) expect(svg).toContain(label)
    expect(await measureDrawnFraction(page, await exportFromPalette(page, 'png')), view).toBeGreaterThan(0.01)
    files.add(svg)
  }
  expect(files.size).toBe(4)
})

test('an exported space-time diagram has its whole legend, and dims nothing @exhaustive', async ({ page }) => {
  const lab = labOf(page)
  await page.setViewportSize({ width: 1000, height: 720 })
  await lab.open('#/partitioned-log?until=8s&do=crash+b1+at+2s&at=6s')
  await lab.showView('spaceTime')
  await expect(lab.diagram).toBeVisible()
  await page.evaluate(() => {
    const { fillText } = CanvasRenderingContext2D.prototype
    const written: string[] = []
    Object.assign(window, { written })
    CanvasRenderingContext2D.prototype.fillText = function (...parameters) {
      if (!this.canvas.isConnected) written.push(parameters[0])
      fillText.apply(this, parameters)
    }
  })
  const svg = await readText(await exportFromPalette(page, 'svg'))
  expect(await page.evaluate('written.join(" ")')).toMatch(/^[^…]+$/)
  const { data, width, height } = readPng(Buffer.from(/png;base64,([^"]+)/.exec(svg)?.[1] ?? '', 'base64'))
  // The bitmap has two pixels per px, and is taller than the diagram by the legend's other rows. The file shows them.
  expect(height / 2).toBeGreaterThan(((await lab.diagram.boundingBox())?.height ?? height) + 10)
  expect(Number(/<clipPath id="stage-0"><rect[^>]* height="(\d+)/.exec(svg)?.[1])).toBeCloseTo(height / 2, -0.5)
  // Dimming would leave no transparent pixel at the right end of the lanes.
  const opacities = Array.from(
    { length: height / 2 },
    (_, y) => data[4 * ((y + (height >> 2)) * width + width - 120) + 3],
  )
  expect(opacities).toContain(0)
})

test('exports a picture, with its faults', async ({ page }) => {
  await labOf(page).open('#/consensus?until=2s&do=crash+s2+at+1s&at=1.5s', 'overview')
  const svg = await readText(await exportFromPalette(page, 'svg'))
  expect(await findNonPortableSvg(page, svg)).toEqual([])
  for (const text of ['s5', 'crashed', 'term 1']) expect(svg).toContain(`>${text}<`)
  expect(await measureDrawnFraction(page, await exportFromPalette(page, 'png'))).toBeGreaterThan(0.01)
})

test('exports typed text as text, and leaves out the picture’s controls @exhaustive', async ({ page }) => {
  await labOf(page).open('#/crdt?until=2s&requestRate=0&do=ask+e1+insert+text="<"+index=0+at+1s&at=1.5s', 'overview')
  await expect(page.getByRole('textbox', { name: 'Text (Ann)' })).toHaveValue('<cat')
  const svg = await readText(await exportFromPalette(page, 'svg'))
  expect(await findNonPortableSvg(page, svg)).toEqual([])
  expect(svg).toContain('>&lt;<')
  expect(svg).not.toContain('Disconnect')
})

test('exports the projector’s enlarged stage @exhaustive', async ({ page }) => {
  await labOf(page).open('#/leader-follower?until=2s&at=1.5s')
  await page.keyboard.press('Shift+P')
  await expect(page.getByRole('navigation', { name: labOf(page).labels.projector.controls })).toBeAttached()
  expect(await measureDrawnFraction(page, await exportFromPalette(page, 'png'))).toBeGreaterThan(0.01)
})

test('exports both pictures of a comparison @exhaustive', async ({ page }) => {
  const lab = labOf(page)
  await page.goto('./#/leader-follower?until=2s&at=1.5s&compare=latency+80')
  await expect(page.getByRole('button', { name: lab.labels.compare.stop })).toBeVisible()
  await expect(page.getByRole('main').getByRole('figure').getByRole('img')).toHaveCount(2)
  expect((await readText(await exportFromPalette(page, 'svg'))).match(/<clipPath id="stage-/g)).toHaveLength(2)
})

test('exports an image without network access, and reports the cause of a failure @exhaustive', async ({ page }) => {
  const lab = labOf(page)
  const { labels, dialog } = lab
  await lab.open('#/leader-follower?until=2s&at=1.5s')
  await page.getByRole('button', { name: labels.topBar.share, exact: true }).click()
  await dialog.getByRole('button', { name: labels.exports.open }).click()
  const save = dialog.getByRole('button', { name: labels.exports.saveFormat(labels.exports.titles.png) })

  await page.evaluate(() => Object.assign(window, { fetch: () => Promise.reject(new TypeError('Failed to fetch')) }))
  const [png] = await Promise.all([page.waitForEvent('download'), save.click()])
  await expect(dialog.getByRole('status')).toHaveText(labels.exports.saved(png.suggestedFilename()))

  await page.evaluate(() => {
    HTMLImageElement.prototype.decode = () => Promise.reject(new Error('Out of memory'))
  })
  await save.click()
  await expect(dialog.getByRole('status')).toHaveText(labels.exports.failed('Out of memory'))
})

test('stages with a board export as portable SVG @exhaustive', async ({ page }) => {
  const lab = labOf(page)
  for (const run of ['saga?seed=3&until=9s&at=7s&do=crash+delivery+at+2500ms', 'quorum-store?until=3s&at=2s']) {
    await lab.open(`#/${run}`)
    await page.keyboard.press('Control+k')
    await lab.dialog.getByRole('combobox').fill('svg')
    await expect(lab.dialog.getByText(lab.labels.exports.titles.svg)).toBeVisible()
    const [download] = await Promise.all([page.waitForEvent('download'), page.keyboard.press('Enter')])
    expect(await findNonPortableSvg(page, await readText(download))).toEqual([])
  }
})
