// Malformed, hostile or invalid input gets one clear error message in the user's language, and the app keeps working.
import { faultTexts } from '../../../src/app/lab/faults/texts.ts'
import { openLastRun, openReadablePart } from '../../../src/session/texts.ts'
import state1_10_0 from '../../compat/browserState/1.10.0.json' with { type: 'json' }
import { sample } from '../../tools/level.ts'
import { expect, test } from '../support/fixtures.ts'
import { labOf } from '../support/lab.ts'

const RUN = '#/leader-election?variant=raft&seed=7&until=10s'

interface BadLink {
  readonly description: string
  readonly hash: string
  readonly en: RegExp
  readonly fr: RegExp
}

const badLinks: readonly BadLink[] = [
  {
    description: 'an unknown pattern',
    hash: '#/paxos-made-easy',
    en: /no pattern “paxos-made-easy”/,
    fr: /pas de pattern/,
  },
  {
    description: 'an unknown variant',
    hash: '#/leader-election?variant=rafts',
    en: /no variant “rafts”.*“raft”/,
    fr: /pas de variante.*«\sraft\s»/,
  },
  {
    description: 'an unknown parameter',
    hash: '#/leader-election?node=5',
    en: /no parameter “node”.*“nodes”/,
    fr: /pas de paramètre.*«\snodes\s»/,
  },
  {
    description: 'a value out of range',
    hash: '#/leader-election?nodes=99',
    en: /“nodes”.*3 to 9/,
    fr: /«\snodes\s».*3 à 9/,
  },
  {
    description: 'a value that is not a number',
    hash: '#/leader-election?nodes=many',
    en: /“nodes”.*“many”/,
    fr: /«\smany\s»/,
  },
  { description: 'an invalid seed', hash: '#/leader-election?seed=-1', en: /seed/i, fr: /graine/i },
  { description: 'an invalid time', hash: '#/leader-election?until=forever', en: /“forever”/, fr: /«\sforever\s»/ },
  {
    description: 'a node that does not exist',
    hash: '#/leader-election?do=crash+n42+at+1s',
    en: /no node “n42”/,
    fr: /pas de nœud «\sn42\s»/,
  },
  {
    description: 'an intervention after the end',
    hash: '#/leader-election?until=10s&do=crash+n1+at+99s',
    en: /starts at 99s.*ends at 10s/,
    fr: /commence à 99\ss.*s’arrête à 10\ss/,
  },
  {
    description: 'a partition that names a node twice',
    hash: '#/leader-election?do=partition+n1,n2+|+n2,n3+at+1s',
    en: /“n2” appears twice/,
    fr: /«\sn2\s» apparaît deux fois/,
  },
  {
    description: 'the restart of a running node',
    hash: '#/leader-election?do=restart+n1+at+1s',
    en: /“n1”.*(running|up)/,
    fr: /«\sn1\s».*fonctionne/,
  },
  {
    description: 'an unknown intervention',
    hash: '#/leader-election?do=explode+n1',
    en: /“explode/,
    fr: /«\sexplode/,
  },
  { description: 'a damaged compressed run', hash: '#/leader-election?z=!!!', en: /damaged/, fr: /endommagé/ },
  {
    description: 'a link of 1 MB',
    hash: `#/leader-election?do=${'crash+n1+at+1s'.repeat(72_000)}`,
    en: /too large to open/,
    fr: /trop long/,
  },
]

for (const language of sample(['fr', 'en'] as const)) {
  test.describe(language, () => {
    test.use({ locale: language })

    test('a bad link shows a one-sentence error and leaves the open run unchanged', async ({ page }) => {
      const lab = labOf(page, language)
      const { labels, notices } = lab
      await lab.open(RUN)
      await lab.pause()
      const { hash } = await lab.readShareDialog()
      for (const badLink of badLinks) {
        await test.step(badLink.description, async () => {
          await page.evaluate((next) => location.assign(next), badLink.hash)
          const alert = notices.getByRole('alert')
          await expect(alert).toHaveText(badLink[language])
          // The message must end like a sentence, though it may be followed by a button that opens the valid part of
          // the link.
          await expect(alert).toHaveText(/[.?]\s*(?:$|Open|Ouvrir)/)
          await expect(lab.stage).toBeVisible()
          await expect.poll(() => page.url()).toContain('seed=7')
          await alert.getByRole('button', { name: labels.notices.dismiss }).click()
          await expect(alert).toHaveCount(0)
        })
      }
      expect((await lab.readShareDialog()).hash).toBe(hash)
    })

    test('closing a dialog does not dismiss the error of a link that follows at once', async ({ page }) => {
      const lab = labOf(page, language)
      const { labels, dialog, notices } = lab
      await lab.open(RUN)
      // A click on the dialog element itself is a click on its backdrop.
      for (const closer of [dialog.getByRole('button', { name: labels.close, exact: true }), dialog]) {
        await page.getByRole('button', { name: labels.topBar.share, exact: true }).click()
        // Both happen in one task, and so before the browser reports that the dialog has closed.
        await closer.evaluate((element: HTMLElement) => {
          element.click()
          location.assign('#/paxos-made-easy')
        })
        await expect(page.getByRole('dialog', { includeHidden: true })).toHaveCount(0)
        await expect(notices.getByRole('alert')).toContainText('paxos-made-easy')
        await notices.getByRole('button', { name: labels.notices.dismiss }).click()
      }
    })

    test('a bad link on page load keeps the saved run, and offers to open it or the valid part of the link @exhaustive', async ({
      page,
    }) => {
      const lab = labOf(page, language)
      const { labels } = lab
      await lab.open(RUN)
      await lab.pause()
      await expect.poll(() => page.url()).toContain('&end')
      await page.goto('about:blank')
      await page.goto('./#/leader-election?variant=raft&seed=8&nodes=99')
      await expect(page.getByRole('alert')).toHaveText(/“nodes”.*3 to 9|«\snodes\s».*3 à 9/)
      expect(page.url()).toContain('nodes=99')
      await page.reload()
      await page.getByRole('button', { name: openLastRun[language] }).press('Enter')
      await lab.waitForSimulation()
      await expect.poll(() => page.url()).toContain('seed=7')

      await page.evaluate(() => location.assign('#/leader-election?variant=raft&seed=8&nodes=99'))
      await lab.notices.getByRole('button', { name: openReadablePart[language] }).press('Enter')
      await expect.poll(() => page.url()).toContain('seed=8')
      await expect(lab.notices.getByRole('alert')).toHaveText(/“nodes 99”|«\snodes 99\s»/)
      expect(page.url()).not.toContain('nodes')
      await expect(page.getByRole('button', { name: labels.page.otherPatterns })).toHaveCount(0)
    })

    test('rejects a truncated link @exhaustive', async ({ page }) => {
      const lab = labOf(page, language)
      await lab.open(RUN)
      await lab.pause()
      await page.evaluate(() => location.assign('#/leader-election?engine=4&variant=raft&seed=12'))
      await expect(lab.notices.getByRole('alert')).toHaveText(/link is incomplete|lien est incomplet/)
      await expect.poll(() => page.url()).toContain('seed=7')
    })

    test('an invalid intervention line shows its number and the reason, and the valid lines still apply', async ({
      page,
    }) => {
      const lab = labOf(page, language)
      const { labels, dialog, playback } = lab
      await lab.open(RUN)
      await playback.getByRole('button', { name: labels.playback.faultCount(0) }).click()
      const field = dialog.getByRole('textbox', { name: faultTexts[language].addLabel })
      const alert = dialog.getByRole('alert')
      for (const [line, expectedError] of [
        ['crash n1 at 5', { en: /5s/, fr: /crash de n1 à 5\ss/ }],
        ['crahs n1 at 5s', { en: /“crash”|crash n1/, fr: /crash/ }],
        ['restart n1 at 1s', { en: /“n1”/, fr: /«\sn1\s»/ }],
        ['crash n42 at 1s', { en: /no node “n42”/, fr: /pas de nœud «\sn42\s»/ }],
        ['crash n1 at 99s', { en: /ends at 10s/, fr: /s’arrête à 10\ss/ }],
        ['partition n1 | n1,n2 at 1s', { en: /twice/, fr: /deux fois/ }],
      ] as const) {
        await field.fill(line)
        await field.press('Enter')
        await expect(alert).toHaveText(expectedError[language])
        await expect(field).toHaveValue(line)
      }
      await field.fill('planter le noeud n1 a 5 s')
      await field.press('Enter')
      await expect(alert).toHaveCount(0)
      await expect(dialog.getByRole('textbox', { name: faultTexts[language].line(1) })).toHaveValue(
        { en: 'crash n1 at 5s', fr: 'crash de n1 à 5\u202fs' }[language],
      )

      await dialog.getByRole('radio', { name: faultTexts[language].asText }).check({ force: true })
      const script = dialog.getByRole('textbox', { name: faultTexts[language].script })
      await script.fill('crash n1 at 5s\nrestart n2 at 6s\nheal at 7s\nnonsense')
      await dialog.getByRole('button', { name: faultTexts[language].apply }).click()
      await expect(dialog.getByRole('status')).toHaveText(faultTexts[language].applied(2, 2, 0))
      for (const line of [2, 4])
        await expect(dialog.getByRole('listitem').filter({ hasText: faultTexts[language].line(line) })).toHaveText(
          /“|«/,
        )
      await page.keyboard.press('Escape')
      await expect(playback.getByRole('button', { name: labels.playback.faultCount(1) })).toBeVisible()
    })
  })
}

test('never executes HTML from a link', async ({ page }) => {
  const lab = labOf(page)
  await lab.open(RUN)
  await page.evaluate(() => location.assign('#/leader-election?do=%3Cimg+src%3Dx+onerror%3D%22window.pwned%3D1%22%3E'))
  await expect(lab.notices.getByRole('alert')).toContainText('<img')
  expect(await page.evaluate(() => 'pwned' in window)).toBe(false)
})

test('a link of engine 4 has a warning only if its pattern was corrected, and one of 6 if its design shares a cache', async ({
  page,
}) => {
  const lab = labOf(page)
  await lab.open('#/paxos?engine=4&seed=7&until=60s&end')
  await expect(lab.playback.getByRole('button', { name: lab.labels.playback.pause })).toBeVisible()
  await expect(lab.notices.getByRole('alert')).toHaveCount(0)
  await page.evaluate(() => location.assign('#/split-brain?engine=4&seed=7&end'))
  await expect(lab.notices.getByRole('alert')).toContainText(lab.labels.notices.otherEngine('4'))
  await page.evaluate((link) => location.assign(link), JSON.parse(state1_10_0.localStorage['faultline.last']).link)
  await expect(lab.notices.getByRole('alert')).toContainText(lab.labels.notices.otherEngine('6'))
})

test('a run from another engine version opens paused, with a warning that only needs dismissing', async ({ page }) => {
  const lab = labOf(page)
  await lab.open('#/leader-election?engine=0.1&seed=7')
  const alert = lab.notices.getByRole('alert')
  await expect(alert).toContainText(lab.labels.notices.otherEngine('0.1'))
  await expect(lab.playback.getByRole('button', { name: lab.labels.playback.play })).toBeVisible()
  await expect(alert.getByRole('button')).toHaveAccessibleName(lab.labels.notices.dismiss)
  await alert.getByRole('button').click()
  await expect(alert).toHaveCount(0)
})
