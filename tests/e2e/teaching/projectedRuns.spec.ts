// Acting on the projector: the drawing stays where it is, and everything that the class needs is on the slide.
import type { Locator, Page } from '@playwright/test'
import { challengeTexts } from '../../../src/app/learn/challenges/texts.ts'
import { practiceTexts } from '../../../src/app/learn/practice/texts.ts'
import { planTexts } from '../../../src/app/teach/plans/texts.ts'
import { practiceCards } from '../../../src/practice/cards.ts'
import { type PlanPart, untranslated } from '../../../src/runs/plans/plan.ts'
import { writePlanLink } from '../../../src/runs/plans/planLink.ts'
import { findViolations } from '../support/audit.ts'
import { expect, test } from '../support/fixtures.ts'
import { labOf } from '../support/lab.ts'
import { holdRequests } from '../support/slowLoading.ts'
import { startWhatIf } from '../support/startWhatIf.ts'
import { unfoldForTeachers } from './unfoldForTeachers.ts'

test.use({ viewport: { width: 1280, height: 720 } })

const BACKLOG = '#/async-messaging?challenge=backlog'
const CLUSTER = '#/leader-election?seed=42&until=60s&at=2s'

async function projectRun(page: Page, hash: string): Promise<void> {
  await labOf(page).open(hash)
  await page.keyboard.press('Shift+P')
}

/** Projects a plan of these parts, and stays on its cover. */
async function projectPlan(page: Page, parts: readonly PlanPart[]): Promise<void> {
  const { hash } = await writePlanLink({ title: untranslated('Week 1'), parts })
  await page.goto(`./${hash}`)
  await unfoldForTeachers(page)
  await page.getByRole('button', { name: planTexts.en.project, exact: true }).click()
  await expect(page.getByRole('navigation', { name: labOf(page).labels.projector.controls })).toBeAttached()
}

async function projectPart(page: Page, part: PlanPart): Promise<void> {
  await projectPlan(page, [part])
  await page.keyboard.press('PageDown')
}

async function choose(page: Page, node: Locator, item: RegExp): Promise<void> {
  await node.click()
  await page.getByRole('menuitem', { name: item }).click()
}

/** A node's box includes its badges, which come and go. */
const BADGE_PX = 15

async function centreOf(node: Locator) {
  const { x = Number.NaN, y = Number.NaN, width = 0, height = 0 } = (await node.boundingBox()) ?? {}
  return { x: x + width / 2, y: y + height / 2 }
}

const part = { title: untranslated('Break it'), minutes: 5 }

for (const [slide, name, open] of [
  ['a run @exhaustive', 'n2', (page) => projectRun(page, CLUSTER)],
  ['a “what if?”', 'n2', startWhatIf],
  [
    'a plan’s challenge',
    'Queue',
    (page) => projectPart(page, { ...part, kind: 'challenge', pattern: 'async-messaging', id: 'gone-by-night' }),
  ],
  ['a challenge @exhaustive', 'Queue', (page) => projectRun(page, BACKLOG)],
  [
    'a plan’s saved run @exhaustive',
    'n2',
    (page) => projectPart(page, { ...part, kind: 'run', pattern: 'leader-election', link: CLUSTER }),
  ],
] as const satisfies readonly (readonly [string, string, (page: Page) => Promise<void>])[])
  test(`a node stays in place and in view after a fault, its answer and a repair, in ${slide}`, async ({ page }) => {
    await open(page)
    await expect(page.locator('[data-projector-tools]')).toBeAttached()
    const node = page.getByRole('main').getByRole('button', { name: new RegExp(`^${name}, `) })
    await node.click({ trial: true })
    const drawing = page
      .getByRole('main')
      .locator('svg')
      .filter({ has: page.locator('[data-node]') })
    const [area, place] = [await drawing.boundingBox(), await centreOf(node)]
    async function expectInPlace(): Promise<void> {
      // A trial click fails if something covers the node.
      await node.click({ trial: true })
      expect(await drawing.boundingBox()).toEqual(area)
      const { x, y } = await centreOf(node)
      expect(Math.hypot(x - place.x, y - place.y)).toBeLessThan(BADGE_PX)
    }

    await choose(page, node, /^Crash/)
    await expect(node).toHaveAccessibleName(/crashed/)
    await expectInPlace()
    await expect(page.locator('[data-level]')).toBeVisible()
    await expectInPlace()
    await page.keyboard.press('Shift+ArrowRight')
    await choose(page, node, /^Restart/)
    await expect(node).not.toHaveAccessibleName(/crashed/)
    await expectInPlace()
  })

for (const [slide, open] of [
  ['a “what if?”', startWhatIf],
  ['a run', (page: Page) => projectRun(page, CLUSTER)],
] as const)
  test(`the status follows a repair, in ${slide} @exhaustive`, async ({ page }) => {
    await open(page)
    const node = page.getByRole('button', { name: /^n2, / })
    await choose(page, node, /^Crash/)
    await expect(node).toHaveAccessibleName(/crashed/)
    await page.keyboard.press('Shift+ArrowRight')
    await choose(page, node, /^Restart/)
    await page.keyboard.press('End')
    const level = page.locator('[data-level]').getByRole('heading')
    await expect(level).toHaveText('Working')
    await expect(level).toBeInViewport({ ratio: 0.99 })
    await expect(page.getByRole('contentinfo').locator('[data-track=working]')).toBeAttached()
  })

test('the tools of a “what if?” leave the whole drawing in view', async ({ page }) => {
  await startWhatIf(page, 'timeout?story=working-for-nobody&step=wasted-work')
  const highestTool = page.getByRole('button', { name: 'Send a request' })
  const { y: toolsTop = 0 } = (await highestTool.boundingBox()) ?? {}
  const { y = Number.NaN, height = 0 } = (await labOf(page).pictureParts.boundingBox()) ?? {}
  expect(y + height).toBeLessThanOrEqual(toolsTop)
})

const TWO_SERVERS_DOWN = 'consensus?story=how-raft-works&step=two-servers-down'
const NO_MAJORITY = /^Only 2 of 5\sservers are running/

test('a third crash stops Raft and the story’s script, is answered once, and can be undone', async ({ page }) => {
  await page.addInitScript(() => {
    const { postMessage } = Worker.prototype
    Worker.prototype.postMessage = function (message: { type: string }) {
      if (message.type === 'describeWhatIf') document.body.dataset.jobs = `${document.body.dataset.jobs ?? ''}x`
      postMessage.call(this, message)
    }
  })
  const panel = page.getByRole('region', { name: 'What if…?' })
  const events = panel.getByRole('listitem')
  await startWhatIf(page, TWO_SERVERS_DOWN)
  await choose(page, page.getByRole('button', { name: /^s3, / }), /^Crash/)
  await expect(panel).toContainText('The story’s script has stopped.')
  await page.keyboard.press('End')
  await expect(page.getByRole('banner').getByText(NO_MAJORITY)).toBeVisible()
  await expect(panel.getByRole('heading', { name: 'Stopped' })).toBeVisible()
  await expect(events).toHaveText([/^1\.140\ss s3 crashes\.$/])
  await page.keyboard.press('Home')
  await expect(events).toHaveCount(0)
  await page.keyboard.press('ControlOrMeta+z')
  await expect(panel).not.toContainText('script')

  // This answer extends the run, until the writes have succeeded.
  await labOf(page).seek(0.719)
  await choose(page, page.getByRole('button', { name: /^s1, / }), /^Crash/)
  await page.keyboard.press('End')
  await expect(events).toHaveText([
    /s s1 crashes\.$/,
    /The leader, s1, crashes/,
    /candidate/,
    /becomes the leader/,
    /commits it/,
  ])
  await expect(page.locator('body')).toHaveAttribute('data-jobs', 'xx')
})

test('the story’s next event is one press away, and the remote keeps its keys', async ({ page }) => {
  const panel = page.getByRole('region', { name: 'What if…?' })
  const next = panel.getByRole('button', { name: 'Next in the story: Crash Acceptor 1' })
  await startWhatIf(page, 'paxos?story=how-paxos-works&step=learn')
  await choose(page, page.getByRole('button', { name: /^Acceptor 2, / }), /^Crash/)
  // The story’s following event takes this button’s place, and must not get the second click.
  await next.dblclick({ delay: 50 })
  await expect(panel.getByRole('listitem').filter({ hasText: /Acceptor 1 crashes/ })).toBeVisible()
  await page.keyboard.press('End')
  await expect(page.getByRole('banner').getByText(/1 of 3\sacceptors/)).toBeVisible()
  await page.keyboard.press('ControlOrMeta+z')
  await next.focus()
  await page.keyboard.press('PageDown')
  await expect(panel).toBeHidden()
})

test('an embedded “what if?” says that the script has stopped, and unfolds its events @exhaustive', async ({
  page,
}) => {
  await page.goto(`./?embed#/${TWO_SERVERS_DOWN}`)
  await expect(page.getByRole('button', { name: /^(Next|See what happens)$/ })).toBeVisible()
  await page.getByRole('button', { name: 'What if…?' }).click()
  await choose(page, page.getByRole('button', { name: /^s3, / }), /^Crash/)
  const strip = page.getByRole('region', { name: 'Status' })
  await expect(strip.getByText('The story’s script has stopped.')).toBeInViewport()
  await strip.getByRole('button', { name: 'What happened' }).press('Enter')
  await expect(strip.getByRole('listitem')).toHaveText([/s3 crashes\.$/])
  expect(await findViolations(page)).toEqual([])
  await strip.getByRole('button', { name: 'Next in the story: Crash s1' }).press('Enter')
  await expect(strip.getByRole('button', { name: 'Next in the story: Restart s4 · Restart s5' })).toBeFocused()
})

test('with a fourth partition, the idle consumer works off the lag, and a 4:3 projector has room for the track', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1024, height: 768 })
  await startWhatIf(page, 'partitioned-log?story=one-consumer-too-many&step=idle-consumer')
  await page.getByRole('button', { name: 'Parameters' }).press('Enter')
  await page.getByRole('textbox', { name: 'Partitions', exact: true }).fill('4')
  await page.keyboard.press('Enter')
  await labOf(page).seek('end')
  await expect(page.getByRole('banner')).toContainText(/a lag of\s365\. Its consumers read/)
  await expect(page.getByRole('region', { name: 'What if…?' }).getByText(/a lag of\s540/)).toBeVisible()
  const track = page.getByRole('slider', { name: 'Requests and status over time' })
  expect((await track.boundingBox())?.width).toBeGreaterThan(150)
})

test('a “what if?” lists the story’s restart, which a setting would get the credit for', async ({ page }) => {
  await startWhatIf(page, 'two-phase-commit?story=nobody-knows&step=blocked-transfers')
  await page.getByRole('button', { name: 'Parameters' }).press('Enter')
  await page.getByRole('textbox', { name: 'Decision timeout' }).fill('100')
  await page.keyboard.press('Enter')
  await labOf(page).seek('end')
  const events = page.getByRole('region', { name: 'What if…?' }).getByRole('listitem')
  await expect(events).toHaveText([/The coordinator restarts \(part of the story\)\.$/])
})

test.describe('on a 4:3 projector, in French', () => {
  test.use({ viewport: { width: 1024, height: 768 }, locale: 'fr' })

  test('a story’s many lines leave the user’s own and the answer in view @exhaustive', async ({ page }) => {
    const { walkthrough } = labOf(page, 'fr').labels
    const panel = page.getByRole('region', { name: walkthrough.whatIf })
    const events = panel.getByRole('listitem')
    await startWhatIf(page, 'consensus?story=is-it-saved&step=committed-entry', 'fr')
    await choose(page, page.getByRole('button', { name: /^s3, / }), /^Faire planter/)
    await page.keyboard.press('End')
    const election = (node: string) => new RegExp(`${node}\\s: Lancer une élection \\(prévu par l’histoire\\)\\.$`)
    await expect(events).toHaveText([/s3 plante\.$/, /2\sautres événements/, ...['s1', 's1', 's5', 's5'].map(election)])
    const answer = page.getByRole('banner').getByText(/^s5 est le leader/)
    for (const shown of [events.first(), panel.locator('[data-level]'), answer])
      await expect(shown).toBeInViewport({ ratio: 0.99 })
  })

  test('one of the longest answers is whole, with its claim that is not guaranteed', async ({ page }) => {
    await startWhatIf(page, 'leader-follower?story=saved-but-not-everywhere&step=monotonic-reads', 'fr')
    await page.getByRole('button', { name: 'Paramètres' }).press('Enter')
    await page.getByRole('textbox', { name: 'Intervalle d’envoi du journal' }).fill('400')
    await page.keyboard.press('Enter')
    await labOf(page, 'fr').seek('end')
    const answer = page.getByRole('banner').getByText(/sans être garantie avec ces réglages, mais .* toujours violée/)
    await expect(answer).toBeInViewport({ ratio: 0.99 })
    const panel = page.getByRole('region', { name: labOf(page, 'fr').labels.walkthrough.whatIf })
    const baseline = panel.getByRole('heading', { name: /^«\sRediriger .* non\s» sans votre modification$/ })
    for (const shown of [baseline, panel.getByText(/^Les followers redirigent/)]) {
      await expect(shown).toBeInViewport({ ratio: 0.99 })
      expect((await shown.boundingBox())?.height).toBeGreaterThan(14)
    }
  })

  test('the crash of an idle consumer ends beside the lag that the story has anyway @exhaustive', async ({ page }) => {
    const panel = page.getByRole('region', { name: labOf(page, 'fr').labels.walkthrough.whatIf })
    await startWhatIf(page, 'partitioned-log?story=one-consumer-too-many&step=idle-consumer', 'fr')
    await choose(page, page.getByRole('button', { name: /^Consommateur 4, / }), /^Faire planter/)
    await page.keyboard.press('End')
    await expect(page.getByRole('banner')).toContainText(/lag de\s544/)
    await expect(panel.getByRole('heading', { name: 'Sans votre modification' })).toBeVisible()
    await expect(panel.getByText(/^Dégradé\. .*lag de\s540/)).toBeInViewport({ ratio: 0.99 })
  })

  test('assumptions that do not fit show their first sentence, which unfolds @exhaustive', async ({ page }) => {
    const panel = page.getByRole('region', { name: labOf(page, 'fr').labels.walkthrough.whatIf })
    await startWhatIf(page, 'heartbeat?story=dead-or-only-slow&step=false-positive', 'fr')
    await page.getByRole('button', { name: 'Paramètres' }).press('Enter')
    await page.getByRole('combobox').first().selectOption('swim')
    await labOf(page, 'fr').seek('end')
    const rest = panel.getByText(/^Aucun message n’est perdu ni retardé/)
    await expect(panel.getByText(/^Le timeout dépasse/)).toBeVisible()
    await expect(rest).toBeHidden()
    await panel.getByRole('button', { name: 'Lire la suite' }).press('Enter')
    await expect(rest).toBeInViewport({ ratio: 0.99 })
  })

  test('a safeguard that is turned off names its price, and its note replaces the assumptions', async ({ page }) => {
    const panel = page.getByRole('region', { name: labOf(page, 'fr').labels.walkthrough.whatIf })
    await startWhatIf(page, 'message-queue?story=one-payment-two-workers&step=dead-letter-queue', 'fr')
    await page.getByRole('button', { name: 'Paramètres' }).press('Enter')
    await page.getByRole('checkbox', { name: 'Acquittement après traitement' }).click()
    await labOf(page, 'fr').seek('end')
    const answer = page.getByRole('banner').getByText(/«\sAbsence de perte de messages\s» n’est plus garantie\.$/)
    const showHarm = panel.getByRole('button', { name: /^Voir ce qui casse/ })
    for (const shown of [answer, panel.getByText(/le crash du worker le fait perdre/), showHarm])
      await expect(shown).toBeInViewport({ ratio: 0.99 })
    await expect(panel).not.toContainText('Hypothèses')
  })

  test('the baseline’s heading says that the story stops there too @exhaustive', async ({ page }) => {
    await startWhatIf(page, 'saga?story=last-step-first&step=service-down', 'fr')
    await choose(page, page.getByRole('button', { name: /^Orchestrateur, / }), /^Faire planter/)
    await page.keyboard.press('End')
    const heading = page.getByRole('heading', { name: 'Sans votre modification, si l’histoire s’arrête là aussi' })
    await expect(heading).toBeInViewport({ ratio: 0.99 })
  })

  test('a fix that is no guarantee gives the assumptions, and then a run that violates the claim', async ({ page }) => {
    const panel = page.getByRole('region', { name: labOf(page, 'fr').labels.walkthrough.whatIf })
    await startWhatIf(page, 'quorum-store?story=write-meets-read&step=stale-read', 'fr')
    await page.getByRole('button', { name: 'Paramètres' }).press('Enter')
    await page.getByRole('textbox', { name: /quorum de lecture/ }).fill('2')
    await page.keyboard.press('Enter')
    await labOf(page, 'fr').seek('end')
    await expect(panel.getByText(/^R\s\+\sW\s>\sN/)).toBeInViewport({ ratio: 0.99 })
    await panel.getByRole('button', { name: 'Voir une exécution qui la viole' }).press('Enter')
    await expect(panel).toContainText(/La recherche a trouvé cette exécution, qui viole «\sCohérence/)
    await page.keyboard.press('End')
    await expect(panel).toContainText(/violées?/)
    await expect(page.getByRole('banner').getByRole('button', { name: /^Pourquoi/ })).toBeVisible()
    await expect(panel).not.toContainText(/Sans votre|histoire/)
    expect(await findViolations(page)).toEqual([])
    await page.keyboard.press('w')
    await expect(page.getByText(/^Étape 4 sur/)).toBeVisible()
  })
})

test('a “what if?” lists the user’s crash, whatever caption falls at its instant @exhaustive', async ({ page }) => {
  const panel = page.getByRole('region', { name: 'What if…?' })
  await startWhatIf(page, 'async-messaging?story=when-is-an-order-taken&step=synchronous-call')
  await choose(page, page.getByRole('button', { name: /^Database, / }), /^Slow/)
  await panel.getByRole('button', { name: /^Next in the story: Crash/ }).press('Enter')
  await panel.getByRole('button', { name: /^Next in the story: Restart/ }).press('Enter')
  await page.keyboard.press('End')
  await expect(page.locator('[data-conclusion]')).toBeVisible()
  await expect(panel.getByRole('listitem').filter({ hasText: 'The database crashes' })).toHaveCount(1)
})

test('the ending of two runs names the one that it is about @exhaustive', async ({ page }) => {
  await startWhatIf(page, 'async-messaging?story=when-is-an-order-taken&step=durable-queue')
  await page.keyboard.press('End')
  await expect(page.locator('[data-conclusion]')).toContainText(/^Durable queue: \w+ · .*No claim was violated/)
})

test('a “what if?” leaves out the story’s actions on a node that is down @exhaustive', async ({ page }) => {
  await startWhatIf(page, 'consensus?story=is-it-saved&step=committed-entry')
  await choose(page, page.getByRole('button', { name: /^s5, / }), /^Crash/)
  await page.keyboard.press('End')
  const events = page.getByRole('region', { name: 'What if…?' }).getByRole('listitem')
  await expect(events.filter({ hasText: 'part of the story' })).toHaveText([/ s1: /, / s1: /, / s1: /])
})

test('a “what if?” tells the end of the story’s pause, and keeps its number with its unit @exhaustive', async ({
  page,
}) => {
  await startWhatIf(page, 'bulkhead?story=ship-that-does-not-sink&step=permits-exhausted')
  await choose(page, page.getByRole('button', { name: /^Search, / }), /^Resume/)
  await page.keyboard.press('End')
  const events = page.getByRole('region', { name: 'What if…?' }).getByRole('listitem')
  await expect(events).toHaveText([/The Search service resumes after 3\.6\u202fs\.$/])
})

test('the notice of a new setting covers nothing in a “what if?” @exhaustive', async ({ page }) => {
  await startWhatIf(page)
  await page.emulateMedia({ reducedMotion: 'no-preference' })
  await page.getByRole('button', { name: 'Parameters' }).press('Enter')
  await page.getByRole('checkbox', { name: 'Votes on disk' }).click()
  const panel = page.getByRole('region', { name: 'What if…?' })
  await expect(panel.getByText(/^The run starts again/)).toBeInViewport({ ratio: 0.99 })
  await expect(labOf(page).notices).toHaveCount(1)
})

test('a “what if?” names the story’s own violation, which its “Why?” is about', async ({ page }) => {
  await startWhatIf(page, 'circuit-breaker?story=ten-threads&step=slow-service')
  await page.keyboard.press('End')
  await expect(page.getByRole('region', { name: 'What if…?' })).toContainText('1 claim violated')
})

test('a “what if?” changes settings, in type that the class can read, and the story keeps its own', async ({
  page,
}) => {
  const fontSizeOf = (text: Locator) =>
    text.evaluate((element) => Number.parseFloat(getComputedStyle(element).fontSize))
  const nodes = page.getByRole('main').getByRole('button', { name: /^n\d, / })
  const settings = page.getByRole('group', { name: 'Parameters' })
  await startWhatIf(page)
  await nodes.first().click()
  expect(await fontSizeOf(page.getByRole('menuitem', { name: /^Crash/ }))).toBeGreaterThan(24)
  await page.keyboard.press('Escape')

  await page.getByRole('button', { name: 'Parameters' }).press('Enter')
  expect(await fontSizeOf(settings.locator('label').first())).toBeGreaterThan(24)
  expect(await findViolations(page)).toEqual([])
  await settings.getByRole('textbox', { name: 'Nodes' }).fill('7')
  await page.keyboard.press('Enter')
  await expect(settings).toBeHidden()
  await expect(page.getByRole('button', { name: 'Parameters' })).toBeFocused()
  await expect(nodes).toHaveCount(7)
  await expect(page.getByRole('region', { name: 'What if…?' })).toContainText(/nodes: 7/i)

  await page.keyboard.press('PageDown')
  await expect(page.getByText(/^Step \d/)).toBeVisible()
  await expect(page.getByRole('main')).not.toContainText('n7')
})

test('presses count while a class’s first story is loading', async ({ page }) => {
  await projectPlan(page, [{ ...part, kind: 'story', pattern: 'leader-election', id: 'one-leader-or-two' }])
  const release = await holdRequests(page, '**/assets/*.js')
  for (const key of ['ArrowRight', 'ArrowRight', 'ArrowRight', 'ArrowRight', 'ArrowLeft'])
    await page.keyboard.press(key)
  await expect(page.getByText(/^Step \d/)).toHaveCount(0)
  release()
  await expect(page.getByText(/^Step 3 of/)).toBeVisible()
})

test('a right answer that comes after the end is said to be too late, and can be replayed earlier @exhaustive', async ({
  page,
}) => {
  const texts = challengeTexts.en
  const outcome = page.getByRole('region', { name: labOf(page).labels.walkthrough.label }).getByRole('status')
  await projectRun(page, `${BACKLOG}&at=12s`)
  await expect(page.locator('[data-projector-tools]')).toBeAttached()
  await choose(page, page.getByRole('button', { name: /^Database, / }), /^Crash/)
  await expect(outcome).toContainText('too late')
  await page.getByRole('button', { name: texts.replayEarlier }).click()
  await expect(outcome).toContainText(texts.outcome.solved)
})

test('every kind of practice question fits on its slide, with its fields and its button @exhaustive', async ({
  page,
}) => {
  await projectPlan(
    page,
    practiceCards.map(({ pattern, id, title }) => ({ kind: 'practice', pattern, id, title, minutes: 5 })),
  )
  const slide = page.getByRole('main')
  for (const { title } of practiceCards) {
    await page.keyboard.press('PageDown')
    await expect(slide).toContainText(title.en)
    await expect(slide.getByRole('button', { name: practiceTexts.en.check })).toBeInViewport({ ratio: 0.99 })
    for (const shown of await slide.locator('h1, p:not([hidden]), label').all())
      await expect(shown).toBeInViewport({ ratio: 0.99 })
  }
})

test('the projector asks to keep the Escape key, and fills the screen even if that is refused @exhaustive', async ({
  page,
}) => {
  await page.addInitScript(() => {
    const { requestFullscreen } = Element.prototype
    Element.prototype.requestFullscreen = function (options) {
      if (!options) return requestFullscreen.call(this)
      this.setAttribute('data-refused', JSON.stringify(options))
      return Promise.reject(new DOMException('No keyboard lock', 'NotSupportedError'))
    }
  })
  await projectRun(page, CLUSTER)
  await expect(page.locator('html:fullscreen')).toHaveAttribute('data-refused', '{"keyboardLock":"browser"}')
})

test('two runs side by side give their room to their labels @exhaustive', async ({ page }) => {
  await page.goto('./#/cqrs?story=nine-orders&step=atomic-checkpoint')
  const label = page.getByRole('figure').first().getByText('Event store', { exact: true })
  await expect(label).toBeVisible()
  await page.keyboard.press('p')
  await expect.poll(async () => (await label.boundingBox())?.height).toBeGreaterThan(20)
})
