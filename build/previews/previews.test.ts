// Reads the pages as a crawler does: their text, without running a script.

import { readFileSync } from 'node:fs'
import { decode } from 'fast-png'
import { expect, test } from 'vitest'
import { LESSON_IDS } from '../../src/runs/links/lessonIds.ts'
import { LAB_IDS } from '../../src/runs/links/previewPage.ts'
import { DESIGN_ID } from '../../src/runs/subjects/designOfRun.ts'
import { loadStoryPatterns, storiesOf } from '../../src/runs/walkthroughs/loadStoryPattern.ts'
import { listBarePages } from './barePages.ts'
import { listPreviewFiles } from './previewFiles.ts'
import { toCoverPng } from './previews.ts'

const SITE = 'https://example.edu/~ada/faultline/'

const tagOf = (html: string, name: string) => new RegExp(`property="og:${name}" content="(.*?)"`).exec(html)?.[1] ?? ''

test('every lesson, lab and story has a title, a description and a picture in both languages', {
  tags: 'long',
}, async () => {
  const { pages, covers } = await listPreviewFiles(SITE, readFileSync('src/view/theme.css', 'utf8'))
  const patterns = await Promise.all([...LAB_IDS, DESIGN_ID].map((id) => loadStoryPatterns(id)))
  const names = [
    ...LESSON_IDS.map((id) => `lesson/${id}`),
    ...LAB_IDS.map((id) => `lab/${id}`),
    ...storiesOf(patterns.flat()).map(({ id }) => `story/${id}`),
  ]
  expect(new Set(pages.keys())).toEqual(
    new Set(names.flatMap((name) => [`share/en/${name}.html`, `share/fr/${name}.html`])),
  )
  // A later build without the address must not break a link.
  expect([...(await listBarePages()).keys()]).toEqual([...pages.keys()])

  for (const [path, html] of pages) {
    // No mention, placeholder or Markdown is left.
    expect(tagOf(html, 'title'), path).toMatch(/^[^@{*]{3,}$/)
    expect(tagOf(html, 'description'), path).toMatch(/^[^@{*]{30,}$/)
    const cover = covers.get(tagOf(html, 'image').replace(SITE, ''))
    expect(cover, path).toContain(`>${tagOf(html, 'title')}</text>`)
    expect(cover, path).toContain('<path')
    expect(cover, path).not.toMatch(/var\(|NaN/)
  }

  const lab = pages.get('share/fr/lab/circuit-breaker.html') ?? ''
  expect(tagOf(lab, 'title')).toMatch(/^Labo\s: .*disjoncteur/)
  const { width, height } = decode(await toCoverPng(`${covers.get('share/fr/home.png')}`))
  expect([width, height]).toEqual([Number(tagOf(lab, 'image:width')), Number(tagOf(lab, 'image:height'))])
})
