// The page behind a shared link. The tested build has no address, so it has the bare page, and the test serves the other.
import { printForwardingPage } from '../../../build/previews/forwardingPage.ts'
import { expect, test } from '../support/fixtures.ts'
import { labOf } from '../support/lab.ts'

const PAGE = 'share/en/lab/leader-election.html'

for (const hasPreview of [true, false])
  test(`a shared link opens its run, or without its fragment its subject, ${hasPreview ? 'with' : 'without'} a preview`, async ({
    page,
    baseURL,
  }) => {
    const preview = { language: 'en', title: 'Lab', summary: 'A lab.' } as const
    const body = printForwardingPage(preview, '#/leader-election', `${baseURL}cover.png`)
    if (hasPreview) await page.route(`**/${PAGE}`, (route) => route.fulfill({ contentType: 'text/html', body }))
    const lab = labOf(page)

    await page.goto(`./${PAGE}#/leader-election?variant=raft&until=5s&do=crash+n2+at+1s&at=2s&end`, {
      waitUntil: 'commit',
    })
    await lab.showView('topology')
    await expect(lab.node('n2', 'crashed')).toBeVisible()
    await page.goBack()
    await expect(page).toHaveURL('about:blank')

    await page.goto(`./${PAGE}`, { waitUntil: 'commit' })
    await expect(page).toHaveTitle(/^Leader election/)
  })
