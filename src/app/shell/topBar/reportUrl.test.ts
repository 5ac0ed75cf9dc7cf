import { expect, test } from 'vitest'
import { reportUrl } from './reportUrl.ts'

const REPOSITORY = 'https://example.org/team/faultline'

test('a report holds the whole link to its run', () => {
  const link = 'https://example.edu/#/retry?do=crash+service+at+2s&note=100%25&end'
  const { origin, pathname, searchParams } = new URL(reportUrl(REPOSITORY, link, 'en'))

  expect(origin + pathname).toBe(`${REPOSITORY}/issues/new`)
  expect(searchParams.get('body')?.split('\n').at(-1)).toBe(link)
})

test('a report asks for the file of a run whose link is too long', () => {
  const { searchParams } = new URL(reportUrl(REPOSITORY, `https://example.edu/#/design?z=${'a'.repeat(9000)}`, 'fr'))

  expect(searchParams.get('body')).toMatch(/joignez le fichier ici\.$/)
})
