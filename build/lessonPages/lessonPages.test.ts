import { describe, expect, test } from 'vitest'
import { LESSON_IDS } from '../../src/runs/links/lessonIds.ts'
import { renderLesson } from '../lesson.ts'
import { printPage } from './frame.ts'
import { listFiles } from './lessonPages.ts'
import { lessonPage } from './pages.ts'

const ADDRESS = 'https://example.edu/~ada/faultline/'

describe('with the site’s address', () => {
  const files = listFiles({ address: ADDRESS, stylesheets: [] }, {})
  const pages = [...files].filter(([path]) => path.endsWith('.html'))

  test('the sitemap lists the app and the canonical address of every page, in both languages', () => {
    const canonicals = pages.map(([, html]) => /rel="canonical" href="(.*?)"/.exec(html)?.[1])

    expect(new Set(canonicals).size).toBe(2 * (LESSON_IDS.length + 2))
    expect(canonicals).toContain(`${ADDRESS}lessons/fr/retry.html`)
    expect(files.get('sitemap.xml')?.match(/(?<=<loc>)[^<]+/g)).toEqual([ADDRESS, ...canonicals])
  })

  test('every link within the site leads to a file, or into the app in the page’s language', () => {
    const broken = pages.flatMap(([path, html]) =>
      [...html.matchAll(/ (?:href|src)="(.*?)"/g)].flatMap(([, href = '']) => {
        const url = new URL(href, ADDRESS + path)
        if (href.startsWith('http') && !href.startsWith(ADDRESS)) return []
        if (href.startsWith('#')) return html.includes(` id="${href.slice(1)}"`) ? [] : `${path}: ${href}`
        const file = url.href
          .replace(ADDRESS, '')
          .replace(/(?<=\.html)#.*/, '')
          .replace(/\/$/, '/index.html')
        const isValid = files.has(file) || file === 'favicon.svg' || file.startsWith(`?lang=${path.split('/')[1]}#/`)
        return isValid ? [] : `${path}: ${href}`
      }),
    )
    expect(broken).toEqual([])
  })

  test('a lesson’s preview has its own picture, and an index has that of the start page', () => {
    const imageOf = (path: string) => /og:image" content="(.*?)"/.exec(files.get(path) ?? '')?.[1]
    expect(imageOf('lessons/fr/retry.html')).toBe(`${ADDRESS}share/fr/lesson/retry.png`)
    expect(imageOf('lessons/en/index.html')).toBe(`${ADDRESS}share/en/home.png`)
  })

  test('the index leads to the textbooks, whose chapters link to plain lessons or say that we do not cover them', () => {
    const html = files.get('lessons/fr/textbooks.html')

    expect(files.get('lessons/fr/index.html')).toContain('<a href="textbooks.html">')
    expect(html).toMatch(/id="ddia-1-5".*Replication<\/h3>\n.*href="leader-follower.html".*#\/leader-follower\?story=/)
    expect(html).toContain('12. Distributed File Systems</h3>\n<p>Chapitre non traité.</p>')
    expect(html).toContain(`${ADDRESS}share/fr/home.png`)
  })

  test('a lesson links to its guide, and to the new place of a section that has moved', () => {
    expect(files.get('lessons/fr/saga.html')).toContain('<a href="choosing-transactions.html">')
    expect(files.get('lessons/fr/cqrs.html')).toContain('id="costs"><a href="event-sourcing.html#costs">')
  })
})

describe('a lesson’s page', () => {
  const card = { id: 'retry', title: { en: '', fr: 'A & <B>' }, summary: { en: '', fr: 'Un "résumé"' } }
  const markdown =
    '# Titre\n\n## Tempête\n\n![La file "déborde"](figure:storm?to=3s&x=1)\n\n[Essayez](try:storm) [Ou](#/retry?seed=2&end)'
  const page = lessonPage(card, 'fr', renderLesson(markdown, ['storm']), { retry: [{ en: '', fr: '<svg/>' }] })
  const html = printPage(page, { address: null, stylesheets: [] })

  test('has its title, description and alternate, and no canonical address unless the site’s is given', () => {
    expect(html.match(/<h1>.*?<\/h1>/g)).toEqual(['<h1>A &amp; &lt;B&gt;</h1>'])
    expect(html).toContain('<meta property="og:description" content="Un &quot;résumé&quot;">')
    expect(html).toContain('hreflang="en" href="../../lessons/en/retry.html"')
    expect(html).not.toMatch(/canonical|og:image/)
  })

  test('shows a figure’s still and links to its section, and links to a situation in the lab', () => {
    expect(html).toContain('<svg/><figcaption>La file &quot;déborde&quot;</figcaption>')
    expect(html).toContain('href="../../?lang=fr#/lesson/retry/storm"')
    expect(html).toContain('href="../../?lang=fr#/retry?situation=storm&amp;end"')
    expect(html).toContain('href="../../?lang=fr#/retry?seed=2&amp;end"')
  })
})
