import { expect, test } from 'vitest'
import { anchorOf, GUIDE_PAGES } from './guidePages.ts'

/** The pages that the app's own buttons open, and the guides to which they lead. */
const GUIDES = [...GUIDE_PAGES.keys()].filter((file) =>
  /^(accessibility|command-line|designer|grading|homework.*|hosting|learning|moodle|teaching)\./.test(file),
)

async function findInPage(file: string, pattern: RegExp): Promise<string[]> {
  const html = (await GUIDE_PAGES.get(file)?.()) ?? ''
  return [...html.matchAll(pattern)].map(([, found = '']) => found.replace(/<.*?>|&.*?;/g, ''))
}

test.each(GUIDES)('every link of %s leads to a page and a heading that the app can show', async (guide) => {
  const links = await findInPage(guide, /href="(?!https?:|#\/)(.*?)"/g)
  expect(links).not.toEqual([])
  for (const link of links) {
    const [file, anchor] = decodeURI(link).split('#')
    expect([...GUIDE_PAGES.keys()], link).toContain(file || guide)
    if (anchor) expect((await findInPage(file || guide, /<h[234]>(.*)<\/h/g)).map(anchorOf), link).toContain(anchor)
  }
})
