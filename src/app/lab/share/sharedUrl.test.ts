import { expect, test } from 'vitest'
import { readLink } from '../../../runs/links/link.ts'
import { sharedUrl } from './sharedUrl.ts'

const SITE = 'https://example.edu/~ada/faultline/'
const EDITED_RUN = '#/leader-election?variant=raft&seed=7&do=crash+n2+at+2s&end'

test.each([
  [EDITED_RUN, 'lab/leader-election'],
  ['#/retry?z=abc&end', 'lab/retry'],
  ['#/retry?story=retry-storm&step=rush', 'story/retry-storm'],
  ['#/design?story=slack-2022', 'story/slack-2022'],
  ['#/lesson/retry/the-problem', 'lesson/retry'],
])('on its own site, %s goes through the page of its preview', (hash, page) => {
  expect(sharedUrl(SITE + hash, 'fr', SITE)).toBe(`${SITE}share/fr/${page}.html${hash}`)
  expect(sharedUrl(`${SITE}index.html${hash}`, 'en', SITE)).toBe(`${SITE}share/en/${page}.html${hash}`)
})

test.each([
  [`http://localhost:4173/${EDITED_RUN}`, SITE],
  [`${SITE}last-year/${EDITED_RUN}`, SITE],
  [SITE + EDITED_RUN, ''],
  [`${SITE}#/design?z=abc&end`, SITE],
  [`${SITE}#/blank-page?z=abc&end`, SITE],
])('%s stays as it is when the site is “%s”', (url, site) => {
  expect(sharedUrl(url, 'en', site)).toBe(url)
})

test('a shared link is read as the same run', async () => {
  const read = await readLink(`Ada King: ${sharedUrl(SITE + EDITED_RUN, 'en', SITE)}`)
  expect(read).toMatchObject({ ok: true, run: { seed: 7, interventions: [{ kind: 'crash' }] } })
  expect(read).toEqual(await readLink(EDITED_RUN))
})
