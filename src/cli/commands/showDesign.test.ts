// Shows a design to others: its image and its Markdown report, with names that try not to stay text.

import { decode } from 'fast-png'
import { marked } from 'marked'
import { describe, expect, test } from 'vitest'
import { readLink } from '../../runs/links/link.ts'
import { printIntervention } from '../../sim/interventions/syntax/print.ts'
import { escapeMarkdown } from '../../text/escapeMarkdown.ts'
import { escapeXml } from '../../text/xmlMarkup.ts'
import { runCli } from '../cli.ts'
import { processIo } from '../processIo.ts'
import { runCommand } from '../testing.ts'

const TITLE = '# <script>é</script> & *co* 🛒'
const NAME = 'a|b <img src=x> [c](d) `e` www.f.org \\'

const designOf = (name = NAME, rate = 7) =>
  JSON.stringify({
    faultlineDesign: 1,
    name: TITLE,
    components: [
      { id: 'users', name: '1. Élèves\u2028🎓', kind: 'client', rate },
      { id: 'api', name, kind: 'service', timeMs: 2 },
    ],
    connections: [{ from: 'users', to: 'api', timeoutMs: 200 }],
  })
const files = { 'shop.json': designOf() }

const toHtml = (markdown: string) => marked.parse(markdown, { async: false })
const tagsOf = (markup: string) => [...new Set([...markup.matchAll(/<(\w+)/g)].map(([, tag]) => tag))].sort()

describe('draw', () => {
  test('the SVG needs no other file, and has every name in full, as text', async () => {
    const { code, out } = await runCommand('draw shop.json', files)
    expect(code).toBe(0)
    expect(tagsOf(out)).toEqual(['desc', 'g', 'path', 'rect', 'style', 'svg', 'text', 'title'])
    for (const text of [TITLE, NAME, '100%']) expect(out).toContain(`>${escapeXml(text)}</text>`)
    expect(out).toContain('url(data:font/woff2;base64,d09GMg')
    expect(out).not.toMatch(/var\(|href|url\((?!data:)/)
  })

  test.each([0.5, 7, 30])('it shows the direction of a call, and the rate of %s that the design sets', async (rate) => {
    const { out } = await runCommand('draw a.json', { 'a.json': designOf('API', rate) })
    expect(out).toContain(`>${rate}/s</text>`)
    expect(out.match(/<path [^>]*d="M[^"]*l-9-4.5v9z"/g)).toHaveLength(1)
  })

  test('it follows the language, and leaves out the characters that XML forbids', async () => {
    const { written } = await runCommand('draw a.json --output a.svg', { 'a.json': designOf('A\ud800\uffffB') }, 'fr')
    expect(written['a.svg']).toContain('>AB</text>')
    expect(written['a.svg']).toContain('sans panne')
  })

  test('the PNG is the same picture at twice the size, with its texts', async () => {
    const drawPng = async (name: string) => {
      const chunks: Uint8Array[] = []
      await runCli(['draw', 'a.json', '--output', 'a.png'], {
        ...processIo,
        readFile: () => Buffer.from(designOf(name)),
        async writeFile(_, content) {
          chunks.push(...(content as Uint8Array[]))
          return null
        },
      })
      return decode(Buffer.concat(chunks))
    }
    const [first, second] = [await drawPng('<b>é'), await drawPng('<b>è')]
    const { out } = await runCommand('draw a.json', { 'a.json': designOf('<b>é') })
    expect(out).toContain(`viewBox="0 0 ${first.width / 2} ${first.height / 2}"`)
    expect([...first.data.subarray(-4)]).toEqual([0xfb, 0xfa, 0xf7, 0xff])
    expect(Buffer.from(first.data).equals(Buffer.from(second.data))).toBe(false)
  })

  test.each([
    ['draw shop.json --output shop.pdf', '.svg or .png'],
    ['draw retry', 'one design file'],
    ['draw break.json', 'components[1].name'],
    ['weak-points shop.json --markdown --json', 'either'],
    ['weak-points shop.json --markdown --site example.edu', 'address of Faultline'],
  ])('%s is refused', async (command, why) => {
    const result = await runCommand(command, { ...files, 'break.json': designOf('two\nlines') })
    expect(result).toEqual({ code: 2, out: '', err: expect.stringContaining(why), written: {} })
  })
})

describe('weak-points --markdown', () => {
  test.each(['en', 'fr'] as const)(
    'names stay text, and each cell links to its run (%s)',
    { tags: 'long' },
    async (language) => {
      const site = 'https://example.edu/faultline/'
      const { code, out } = await runCommand(`weak-points shop.json --markdown --site ${site}`, files, language)
      const html = toHtml(out)
      expect(code).toBe(1)
      expect(tagsOf(html).join(' ')).toBe('a code h1 h2 h3 hr li p pre strong table tbody td th thead tr ul')
      expect(html).toContain(`${escapeXml(TITLE)}</h1>`)
      expect(html).toContain(`<td>${escapeXml(NAME)}</td>`)
      expect(html).not.toMatch(/href="(?!https:\/\/example.edu\/faultline\/#\/design)/)

      const faults = [...html.matchAll(/<td><a href="([^"]+)"/g)].map(async ([, href = '']) => {
        const read = await readLink(href.replaceAll('&amp;', '&'))
        return read.ok && read.run.interventions.map(printIntervention)[0]
      })
      expect(await Promise.all(faults)).toEqual([
        'kill api at 2s',
        'crash api at 2s',
        expect.stringMatching(/^slow api/),
      ])
    },
  )

  test.each([
    '- a',
    '+ a',
    '12) a',
    '> a',
    '---',
    '===',
    '~~a~~ _b_',
    '&amp; ![a](b)',
    'http://a.org',
    'a@b.org',
    '```',
  ])('%s stays text', (text) => expect(toHtml(escapeMarkdown(text))).toBe(`<p>${escapeXml(text)}</p>\n`))

  test('a line break does not end a cell', () => expect(escapeMarkdown('    a\r\n\n# b\u2029c')).toBe('a \\# b c'))
})

test('traffic above the limit gets the command that scales it down, whose result runs', async () => {
  const large = { 'big.json': designOf('API', 4000) }
  for (const command of ['run', 'weak-points', 'draw', 'import']) {
    const { code, err } = await runCommand(`${command} big.json`, large)
    expect([code, err]).toEqual([
      2,
      expect.stringMatching(/4,000 requests.*“import big.json --scale-down > scaled.json”/),
    ])
  }
  const { out, err } = await runCommand('import big.json --scale-down', large)
  expect(err).toContain('preserves utilisation')
  expect(JSON.parse(out).components).toMatchObject([{ rate: 1000 }, { workers: 4 }])
  expect(await runCommand('run scaled.json --until 100ms', { 'scaled.json': out })).toMatchObject({ code: 0 })
})
