// On a phone held sideways, the picture gets most of the height, and one menu holds what is otherwise around it.
import type { Page } from '@playwright/test'
import { statusTexts } from '../../../src/app/display/status/texts.ts'
import { audit } from '../support/audit.ts'
import { expect, test } from '../support/fixtures.ts'
import { labOf } from '../support/lab.ts'

const PHONES = [
  { width: 667, height: 375 },
  { width: 932, height: 430 },
  { width: 844, height: 390 },
]

test.use({ viewport: { width: 844, height: 390 }, hasTouch: true, isMobile: true })

async function visit(page: Page, hash: string) {
  const lab = labOf(page)
  await page.goto(`./${hash}`)
  await lab.waitForSimulation()
  const topBar = page.getByRole('banner')
  return {
    ...lab,
    topBar,
    menuButton: topBar.getByRole('button', { name: lab.labels.topBar.more }),
    tools: topBar.getByRole('toolbar', { name: lab.stageLabels.tools }),
    server: (id: string) => lab.pictureParts.getByRole('button', { name: new RegExp(`^${id}, `) }),
    async expectShareOfHeight(share: number) {
      for (const phone of PHONES) {
        await page.setViewportSize(phone)
        const readShare = async () => ((await lab.drawing.boundingBox())?.height ?? 0) / phone.height
        await expect.poll(readShare, `${phone.width} × ${phone.height}`).toBeGreaterThanOrEqual(share)
        await expect(lab.drawing).toBeInViewport({ ratio: 1 })
        await expect(lab.playback).toBeInViewport({ ratio: 1 })
      }
    },
  }
}

test('the picture has 60% of the height, and keeps its place through faults, a tool and a repair', async ({ page }) => {
  const lab = await visit(page, '#/consensus?situation=your-turn&at=2s')
  const strip = page.getByRole('region', { name: statusTexts.en.title })
  await lab.expectShareOfHeight(0.6)
  const area = await lab.drawing.boundingBox()

  await lab.server('s1').tap()
  await page.getByRole('menuitem', { name: /^Crash/ }).tap()
  await lab.menuButton.tap()
  await audit(page, 'the menu of a phone held sideways')
  await lab.tools.getByRole('button', { name: 'Crash' }).tap()
  await expect(lab.tools).toBeHidden()
  await expect(page.getByText(lab.stageLabels.tool.crash.hint)).toBeInViewport({ ratio: 1 })
  for (const id of ['s2', 's3']) await lab.server(id).tap()
  expect(await lab.drawing.boundingBox()).toEqual(area)
  await page.getByRole('button', { name: 'Put the tool away' }).tap()
  await expect(page.getByText(lab.stageLabels.tool.crash.hint)).toBeHidden()

  await lab.seek(9)
  await expect(strip.getByText(/2 of 5 servers/)).toBeInViewport({ ratio: 0.95 })
  await strip.getByRole('button', { name: /^Restart/ }).tap()
  await expect(page).toHaveURL(/restart/)
  await lab.showSpeed()
  await expect(lab.speed).toBeInViewport({ ratio: 1 })
  expect(await lab.drawing.boundingBox()).toEqual(area)
})

test('the menu leads to every panel and view, by touch and by keyboard', async ({ page }) => {
  const lab = await visit(page, '#/retry?at=2s')
  const { labels, dialog, topBar, menuButton } = lab
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(/^Retry/)
  for (const panel of ['stories', 'lab', 'challenges', 'details'] as const) {
    await menuButton.tap()
    await topBar.getByRole('button', { name: labels.panels[panel], exact: true }).tap()
    await expect(dialog).toBeInViewport({ ratio: 0.99 })
    if (panel === 'lab') {
      const [picture, sheet] = [await lab.drawing.boundingBox(), await dialog.boundingBox()]
      expect(picture?.width, 'the settings are beside the picture').toBeLessThanOrEqual(sheet?.x ?? 0)
    }
    await page.keyboard.press('Escape')
    await expect(menuButton).toBeFocused()
  }

  await page.keyboard.press('Enter')
  await page.keyboard.press('Tab')
  await expect(topBar.getByRole('link', { name: labels.topBar.home })).toBeFocused()
  await topBar.getByRole('button', { name: labels.panels.details }).press('Tab')
  await page.keyboard.press('ArrowRight')
  await page.keyboard.press('Enter')
  await expect(page.getByText(lab.stageLabels.tool.crash.hint)).toBeVisible()
  await expect(menuButton).toBeFocused()

  await page.keyboard.press('Enter')
  await topBar.getByRole('combobox', { name: labels.stageViews.all }).selectOption('spaceTime')
  await expect(lab.diagram).toBeVisible()
  await lab.showMenu()
  await lab.openLesson()
})

test('a challenge and a comparison leave the picture most of the height, and a design folds its tools too @exhaustive', async ({
  page,
}) => {
  const lab = await visit(page, '#/monolith-to-microservices?challenge=single-point')
  await lab.expectShareOfHeight(0.58)

  await visit(page, '#/retry?situation=ordered-twice&at=2s')
  await lab.chooseFromMenu(lab.labels.compare.compare)
  await expect(page.getByRole('group', { name: lab.labels.compare.sides })).toBeInViewport({ ratio: 1 })
  await lab.expectShareOfHeight(0.6)

  await page.goto('./#/design?challenge=lose-a-server')
  await page.getByRole('tab', { name: 'Run' }).tap()
  await lab.menuButton.tap()
  await expect(lab.topBar.getByRole('slider', { name: 'Traffic' })).toBeInViewport({ ratio: 1 })
  await lab.topBar.getByRole('button', { name: 'Requests' }).tap()
  await expect(lab.dialog).toBeVisible()
})
