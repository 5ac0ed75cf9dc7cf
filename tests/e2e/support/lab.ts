// The page object for the lab. It finds elements by role and accessible name, in the test's language.

import { expect, type Locator, type Page } from '@playwright/test'
import { exportTexts } from '../../../src/app/lab/exports/texts.ts'
import { detailTexts } from '../../../src/app/lab/inspector/detailTexts.ts'
import { shareTexts } from '../../../src/app/lab/share/texts.ts'
import { situationTexts } from '../../../src/app/lab/situations/texts.ts'
import { stageMenuTexts } from '../../../src/app/lab/stage/menu/texts.ts'
import { en, fr } from '../../../src/app/ui/i18n/allTexts.ts'
import type { RightTab } from '../../../src/app/ui/state/panelChoices.ts'
import type { LeftTab, PanelName, StageView } from '../../../src/app/ui/state/uiStore.ts'
import { describeInterventionLine } from '../../../src/sim/interventions/wording/describe.ts'
import { inputTexts } from '../../../src/view/input/texts.ts'
import type { ToolKind } from '../../../src/view/input/tools/toolset.ts'
import { spaceTimeTexts } from '../../../src/view/spacetime/texts.ts'
import { stageTexts } from '../../../src/view/stage/texts.ts'
import { timelineTexts } from '../../../src/view/timeline/texts.ts'
import { wordingAt } from './names.ts'

export type Language = 'en' | 'fr'

const US_PER_S = 1_000_000

export function labOf(page: Page, language: Language = 'en') {
  const labels = {
    ...{ en, fr }[language],
    ...shareTexts[language],
    ...stageMenuTexts[language],
    ...exportTexts[language],
  }
  const stageLabels = { ...stageTexts[language], ...inputTexts[language] }
  const timelineLabels = timelineTexts[language]
  const main = page.getByRole('main')
  const stage = main.getByRole('application', { name: stageLabels.stage, exact: true })
  const pictureParts = main.getByRole('application', { name: labels.stageViews.pictureParts })
  const viewList = main.getByRole('combobox', { name: labels.stageViews.all })
  const showTimeline = page.getByRole('button', { name: labels.panels.timeline, expanded: false })
  const diagram = main.getByRole('application', { name: spaceTimeTexts[language].diagram })
  const playback = page.getByRole('region', { name: labels.playback.label })
  const timeline = page.getByRole('region', { name: timelineLabels.timeline })
  const playhead = timeline.getByRole('slider', { name: timelineLabels.playhead })
  const dialog = page.getByRole('dialog')
  const panel = page.getByRole('complementary', { name: labels.panels.pattern })
  const inspector = page.getByRole('complementary', { name: labels.panels.details })
  const panelBar = page.getByRole('navigation', { name: labels.panels.bar })
  const topBar = page.getByRole('banner')
  const toolbar = main.getByRole('toolbar', { name: stageLabels.tools })
  const claimsChip = main.getByRole('button', { name: /(^|, )\d+ (claim|propriété|objecti)/ })
  const tab = (name: PanelName) => page.getByRole('tab', { name: labels.panels[name], exact: true })
  const tool = (kind: ToolKind) => toolbar.getByRole('button', { name: stageLabels.tool[kind].name })
  /** Returns a node's display name in the open pattern. */
  const nodeName = (id: string) => wordingAt(page.url(), language).nameOf(id)
  /** Returns an intervention line as the page describes it, with the open pattern's names and titles. */
  const describeLine = (line: string) => describeInterventionLine(line, wordingAt(page.url(), language))

  return {
    page,
    labels,
    stageLabels,
    timelineLabels,
    stage,
    pictureParts,
    diagram,
    playback,
    timeline,
    playhead,
    dialog,
    nodeName,
    sentenceName: (id: string) => wordingAt(page.url(), language).sentenceNameOf(id),
    describeLine,
    /** The right panel, with the inspector, the claims and the log. */
    inspector,
    /** The left panel. */
    panel,
    /** The list “What you did”. */
    changes: page.getByRole('region', { name: situationTexts[language].whatYouDid }),
    claimsChip,
    tab,
    tool,
    /** The area in which the run is drawn. */
    drawing: main.locator('[data-stage]'),
    situationPicker: page.getByRole('button', { name: situationTexts[language].label }),
    /** The speed slider, which is hidden until `showSpeed` is called. */
    speed: playback.getByRole('slider', { name: labels.playback.speed, includeHidden: true }),
    notices: page.getByRole('region', { name: labels.notices.label }),

    /**
     * Opens a run by its URL hash, and waits until it is fully simulated. Most tests are about the network, so this
     * switches to that view unless told otherwise. It also unfolds the timeline and, on a large screen, the list of
     * claims, without moving the focus. An embedded lab has none of these.
     */
    async open(hash = '', view: StageView = 'topology'): Promise<void> {
      await page.goto(`./${hash}`)
      await this.waitForSimulation()
      // Node names depend on the pattern in the address, which a restored session writes a moment later.
      if (!hash) await expect(page).toHaveURL(/#\/./)
      if (await viewList.isVisible()) await this.showView(view)
      if (await showTimeline.isVisible()) await showTimeline.dispatchEvent('click')
      const hasRoomForClaims = (await tab('lab').isVisible()) && !(await tab('exercise').isVisible())
      const showClaims = claimsChip.and(page.getByRole('button', { expanded: false }))
      if (hasRoomForClaims && (await showClaims.isVisible())) {
        await showClaims.dispatchEvent('click')
        await expect(inspector.getByText(labels.claims.help)).toBeVisible()
      }
      // The unfolded timeline loads on demand, and then takes its height from the stage.
      if (await viewList.isVisible())
        await expect(timeline.getByRole('button', { name: timelineLabels.zoomIn })).toBeVisible()
    },

    async waitForSimulation(): Promise<void> {
      await expect(stage.or(pictureParts).first()).toBeVisible()
      await expect(playback.getByText(labels.playback.simulating)).toHaveCount(0)
    },

    async pause(): Promise<void> {
      await playback.getByRole('button', { name: labels.playback.pause, exact: true }).click()
      await expect(playback.getByRole('button', { name: labels.playback.play })).toBeVisible()
    },

    /** Moves the playhead to a time in seconds, by setting the slider's value. */
    async seek(to: number | 'end'): Promise<void> {
      const t = to === 'end' ? ((await playhead.getAttribute('max')) ?? '') : String(Math.round(to * US_PER_S))
      await playhead.fill(t)
      await expect(playhead).toHaveValue(t)
    },

    /** Finds a node on the stage by its id, whatever its display name, and optionally in a state given by its displayed name. */
    node(id: string, state?: string): Locator {
      const inState = stage.getByRole('button', { name: new RegExp(`, .*${state ?? ''}`) })
      return inState.and(stage.locator(`[data-node="${id}"]`))
    },

    leaders(): Locator {
      return stage.or(pictureParts).getByRole('button', { name: /^n\d+, leader/ })
    },

    /** Picks a tool, from the toolbar's menu if it is not in the bar. */
    async selectTool(kind: ToolKind): Promise<void> {
      if (!(await tool(kind).isVisible())) await toolbar.getByRole('button', { expanded: false }).click()
      await tool(kind).click()
    },

    /** Finds a timeline marker by its intervention line, its exact name or a regular expression. */
    marker(name: string | RegExp): Locator {
      return timeline.getByRole('button', {
        name: typeof name === 'string' ? describeLine(name) : name,
        exact: true,
      })
    },

    async selectVariant(variant: string): Promise<void> {
      await panel.getByRole('combobox', { name: labels.parameters.variant }).selectOption({ label: variant })
    },

    /** Switches the main view. `both` shows the stage and the space-time diagram. */
    async showView(view: StageView): Promise<void> {
      await viewList.selectOption(view)
    },

    /** Leaves the lab for the pattern's lesson, and waits for its text. */
    async openLesson(): Promise<void> {
      await topBar.or(panelBar).getByRole('link', { name: labels.panels.lesson, exact: true }).click()
      await expect(page.getByRole('article', { name: labels.panels.lesson })).toHaveAttribute('aria-busy', 'false')
    },

    /** Shows a tab of the left panel, or its bottom sheet on a small screen. */
    async showPanel(name: LeftTab): Promise<void> {
      await tab(name)
        .or(panelBar.getByRole('button', { name: labels.panels[name] }))
        .click()
    },

    /** Shows a tab of the right panel, or of its bottom sheet on a small screen. */
    async showDetails(name: RightTab): Promise<void> {
      const sheetButton = panelBar.getByRole('button', { name: labels.panels.details })
      if (!(await tab(name).isVisible())) {
        if (await sheetButton.isVisible()) await sheetButton.click()
        else await this.chooseFromMenu(labels.panels.expand(labels.panels.details))
      }
      await tab(name).click()
    },

    /** Closes the right panel, if it is open, which gives the timeline its full width. */
    async hideDetails(): Promise<void> {
      const hide = topBar.getByRole('button', {
        name: labels.panels.collapse(labels.panels.details),
        includeHidden: true,
      })
      if ((await hide.count()) > 0) await hide.dispatchEvent('click')
    },

    async showParameters(): Promise<void> {
      await this.showPanel('lab')
      await page.getByRole('button', { name: labels.parameters.all, expanded: false }).click()
      await expect(page.getByRole('textbox', { name: labels.parameters.seed })).toBeVisible()
    },

    /** Unfolds a derived statechart. A hand-written one starts unfolded. */
    async showStatechart(): Promise<void> {
      await inspector.or(dialog).getByText(detailTexts[language].heading, { exact: true }).click()
    },

    async showSpeed(): Promise<void> {
      await playback.getByRole('button', { name: labels.playback.speed }).click()
    },

    /** Unfolds the claim with this title, or the claim at this index, and returns its item in the list. */
    async showClaim(claim: string | number): Promise<Locator> {
      await this.showDetails('claims')
      const items = inspector.getByRole('tabpanel').getByRole('list').first().locator('> li')
      const item = typeof claim === 'number' ? items.nth(claim) : items.filter({ hasText: claim })
      await item.getByRole('button', { expanded: false }).click()
      return item
    },

    async selectSituation(title: string): Promise<void> {
      await this.situationPicker.click()
      await page.getByRole('button', { name: title, exact: true }).click()
    },

    /** Opens the top bar's menu, which holds Open, the shortcuts, the language and the theme. */
    async showMenu(): Promise<void> {
      await topBar.getByRole('button', { name: labels.topBar.more }).click()
    },

    async chooseFromMenu(name: string): Promise<void> {
      await this.showMenu()
      await topBar.getByRole('button', { name, exact: true }).click()
    },

    async selectLanguage(name: 'EN' | 'FR'): Promise<void> {
      await this.showMenu()
      await topBar.getByRole('radio', { name, exact: true }).check({ force: true })
      await page.keyboard.press('Escape')
    },

    /** Returns the stage's description for screen readers. */
    async describeStage(): Promise<string> {
      await main.getByRole('button', { name: stageLabels.describe }).press('Enter')
      const output = main.getByRole('region', { name: stageLabels.stage }).locator('output')
      await expect(output).not.toBeEmpty()
      return (await output.textContent()) ?? ''
    },

    /** Returns the link and the trace hash from the Share dialog. */
    async readShareDialog({ opensPaused = false } = {}): Promise<{ readonly link: string; readonly hash: string }> {
      await page.getByRole('button', { name: labels.topBar.share, exact: true }).click()
      if (opensPaused) {
        await dialog.getByRole('checkbox').check()
        await expect(dialog.getByLabel(labels.share.link, { exact: true })).toContainText('&at=')
      }
      const link = await readOutput(dialog, labels.share.link)
      await dialog.getByText(labels.share.details).click()
      const hash = await readOutput(dialog, labels.share.hash)
      await dialog.getByRole('button', { name: labels.close, exact: true }).click()
      await expect(dialog).toHaveCount(0)
      return { link, hash }
    },
  }
}

export type Lab = ReturnType<typeof labOf>

async function readOutput(dialog: Locator, name: string): Promise<string> {
  const output = dialog.getByLabel(name, { exact: true })
  await expect(output).toHaveAttribute('aria-busy', 'false')
  return (await output.textContent()) ?? ''
}

/** Returns the visible labels that overlap a node, another label or the toolbar. */
export function findOverlappingLabels(page: Page): Promise<string[]> {
  return page.getByRole('main').evaluate((main) => {
    const visibleLabels = [...main.querySelectorAll('div[data-node] > span')].filter(
      (element) => element.getClientRects().length > 0,
    )
    const others = [...visibleLabels, ...main.querySelectorAll('g[data-node] [data-body], [role="toolbar"]')]
    const intersects = (a: DOMRect, b: DOMRect) =>
      a.left < b.right - 1 && b.left < a.right - 1 && a.top < b.bottom - 1 && b.top < a.bottom - 1
    const name = (element: Element) =>
      element.closest('[data-node]')?.getAttribute('data-node') ?? element.getAttribute('role')
    return visibleLabels.flatMap((label) =>
      others
        .filter(
          (element) => element !== label && intersects(label.getBoundingClientRect(), element.getBoundingClientRect()),
        )
        .map((element) => `${name(label)}: ${name(element)}`),
    )
  })
}
